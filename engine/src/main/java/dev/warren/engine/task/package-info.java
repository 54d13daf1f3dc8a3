/** The task: its record, options, state machine and rows, and what an id means. */
@NullMarked
package dev.warren.engine.task;

import org.jspecify.annotations.NullMarked;
