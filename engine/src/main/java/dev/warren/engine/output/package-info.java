/** The values and streams of tasks. */
@NullMarked
package dev.warren.engine.output;

import org.jspecify.annotations.NullMarked;
