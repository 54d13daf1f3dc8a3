/** Finds the tasks that annotations declare, and registers them. */
@NullMarked
package dev.warren.worker.declare;

import org.jspecify.annotations.NullMarked;
