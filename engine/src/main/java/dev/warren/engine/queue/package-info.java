/** The queues of tasks, and their pauses. */
@NullMarked
package dev.warren.engine.queue;

import org.jspecify.annotations.NullMarked;
