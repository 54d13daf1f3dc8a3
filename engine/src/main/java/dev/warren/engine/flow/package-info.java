/** Limits, turns and unique keys. */
@NullMarked
package dev.warren.engine.flow;

import org.jspecify.annotations.NullMarked;
