/** Writes the counts of tasks for charts. */
@NullMarked
package dev.warren.engine.series;

import org.jspecify.annotations.NullMarked;
