/**
 * A broker inside the JVM, with as much of RabbitMQ as Warren uses. It opens no socket and writes
 * no file. Start with {@link dev.warren.rabbit.inprocess.InProcessBroker}.
 *
 * <h2>Why it is built this way</h2>
 *
 * <ul>
 *   <li>It serves the test kit, and in an embedded application the direct tasks, bounded queues,
 *       commands and events. Stored tasks do not pass it there, and {@code Warren.local()} has
 *       queues of its own.
 *   <li>The seam is RabbitMQ's own {@code Connection}, so there is no second Warren to drift. It
 *       throws on each method that it lacks. {@code SameAsRabbitTest} sends random operations to
 *       both brokers, and compares.
 *   <li>It differs on purpose in that a quorum queue's bound is exact, its high priority is strict,
 *       a stream keeps one segment, and a dead-letter queue keeps 8 MiB.
 * </ul>
 */
@NullMarked
package dev.warren.rabbit.inprocess;

import org.jspecify.annotations.NullMarked;
