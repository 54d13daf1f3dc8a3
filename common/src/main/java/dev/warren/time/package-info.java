/** Deadlines, back-off, rates and clocks. Internal. */
@NullMarked
package dev.warren.time;

import org.jspecify.annotations.NullMarked;
