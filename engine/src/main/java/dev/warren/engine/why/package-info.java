/** Finds out why a task waits. Entry point: {@link dev.warren.engine.why.FactFinder}. */
@NullMarked
package dev.warren.engine.why;

import org.jspecify.annotations.NullMarked;
