/** The steps, values and streams of a stored task, and their way to its store. */
@NullMarked
package dev.warren.worker.step;

import org.jspecify.annotations.NullMarked;
