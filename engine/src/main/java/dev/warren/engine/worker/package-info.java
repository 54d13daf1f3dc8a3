/** What the engine knows of workers. */
@NullMarked
package dev.warren.engine.worker;

import org.jspecify.annotations.NullMarked;
