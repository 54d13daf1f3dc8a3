/** Limits, fairness, order and unique tasks, through every door. */
@NullMarked
package dev.warren.it.flow;

import org.jspecify.annotations.NullMarked;
