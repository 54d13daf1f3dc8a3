/**
 * A broker inside the JVM, with as much of RabbitMQ as Warren uses. It opens no socket and writes
 * no file. Start with {@link dev.warren.rabbit.inprocess.InProcessBroker}.
 *
 * <h2>Why it is built this way</h2>
 *
 * <ul>
 *   <li>A plain program needs no broker. {@code Warren.local()} has its tasks and items in queues
 *       of its own: see that path.
 *   <li>An embedded application's seam is RabbitMQ's own {@code Connection}. Client, worker and
 *       engine run unchanged on {@code InProcessBroker}, so there is no second Warren to drift. It
 *       throws on each method that it lacks. {@code SameAsRabbitTest} sends random operations to
 *       both brokers, and compares.
 *   <li>It differs on purpose in that a quorum queue's bound is exact, its high priority is strict,
 *       a stream keeps one segment, and a dead-letter queue keeps 8 MiB.
 *   <li>One broker at a time has a store's tasks ({@code EngineLease}). All engines of one release
 *       on RabbitMQ count as one holder, so a new release waits for the old one. A new holder makes
 *       each task due again that the last one had handed out.
 *   <li>In one process each run claims its task. So the store knows which runs a crash has ended,
 *       and an instance without the lease begins none.
 *   <li>On PostgreSQL a lone task is published before its insert ({@code EagerStart}). If it
 *       reaches a slot within 2 ms, its claim inserts it as running. So it passes the usual
 *       admission, and needs two commits. The second one completes the caller's handle.
 *   <li>A caller's thread never writes to the store. It may be interrupted, virtual, or in a
 *       transaction.
 * </ul>
 *
 * <p>In one process, while the new version stands by, the old one runs all stored tasks:
 *
 * <ul>
 *   <li>The old version at once runs what the new one enqueues or schedules. A task that the old
 *       one does not know waits for the takeover, for up to {@code warren.worker.unknown-task-ttl}
 *       (10 minutes). A task for a queue that it does not have waits in the store.
 *   <li>A pause or a cancellation through the new instance reaches the old one within a few
 *       seconds.
 *   <li>Workers, queues, dead letters, stacks and live logs in the console are those of the
 *       instance that serves the page.
 * </ul>
 */
@NullMarked
package dev.warren.rabbit.inprocess;

import org.jspecify.annotations.NullMarked;
