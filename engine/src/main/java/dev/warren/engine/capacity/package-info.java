/** Bounds on unfinished and finished tasks, and the removal of old ones. */
@NullMarked
package dev.warren.engine.capacity;

import org.jspecify.annotations.NullMarked;
