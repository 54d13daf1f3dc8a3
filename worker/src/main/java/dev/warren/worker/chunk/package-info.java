/** Runs the items of a chunk, and keeps their values. */
@NullMarked
package dev.warren.worker.chunk;

import org.jspecify.annotations.NullMarked;
