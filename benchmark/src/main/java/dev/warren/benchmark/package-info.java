/** Measures Warren from outside, for {@code docs/explanation/performance.md}. */
@NullMarked
package dev.warren.benchmark;

import org.jspecify.annotations.NullMarked;
