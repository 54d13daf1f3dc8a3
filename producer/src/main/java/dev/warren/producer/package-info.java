/**
 * The producer accepts tasks over REST, publishes them to a bounded queue, and answers with their
 * results. {@code web} has the shared HTTP code, {@code outbox} publishes, and {@code store} is the
 * database.
 */
@NullMarked
package dev.warren.producer;

import org.jspecify.annotations.NullMarked;
