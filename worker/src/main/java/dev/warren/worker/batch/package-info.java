/** The calls of a batched task as one message, and the rules that gather them. */
@NullMarked
package dev.warren.worker.batch;

import org.jspecify.annotations.NullMarked;
