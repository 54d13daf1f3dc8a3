/** Publishes stored tasks that the broker has not confirmed, and marks those that it has. */
@NullMarked
package dev.warren.engine.outbox;

import org.jspecify.annotations.NullMarked;
