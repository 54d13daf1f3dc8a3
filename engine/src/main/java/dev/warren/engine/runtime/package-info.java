/** Assembles the engine, and drains it at a stop. */
@NullMarked
package dev.warren.engine.runtime;

import org.jspecify.annotations.NullMarked;
