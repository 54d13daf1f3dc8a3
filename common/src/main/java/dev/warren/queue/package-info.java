/**
 * Queues of items: both ends of a {@link dev.warren.BoundedQueue} and a {@link
 * dev.warren.JoinableQueue}, on a channel of their own. Knows nothing of tasks. Internal.
 *
 * <ul>
 *   <li>{@code JoinableQueue.join} detects items in other processes through a marker queue. AMQP
 *       reports how many messages are ready, but not how many are held. So each process that holds
 *       items consumes {@code <name>.held}, a queue that never has a message. The number of its
 *       consumers is the number of holders, and the broker removes the consumer of a process that
 *       dies.
 * </ul>
 */
@NullMarked
package dev.warren.queue;

import org.jspecify.annotations.NullMarked;
