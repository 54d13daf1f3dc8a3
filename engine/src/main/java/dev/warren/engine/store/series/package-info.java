/** Counts of tasks over time, for charts. */
@NullMarked
package dev.warren.engine.store.series;

import org.jspecify.annotations.NullMarked;
