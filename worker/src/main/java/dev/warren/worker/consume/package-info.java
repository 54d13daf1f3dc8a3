/**
 * Consumes the task queues: consumers, prefetch, and renewals of the ownership of long tasks.
 *
 * <h2>Prefetch</h2>
 *
 * <p>{@code AdaptivePrefetch} measures how long tasks run. Slots would wait about 5 ms for the next
 * task. So while tasks are short, the worker prefetches as many tasks as its slots run in 5 ms.
 * While tasks take less than half a millisecond, the worker prefetches as many as its slots run in
 * 25 ms. The limit is 500 per queue. A separate consumer fetches these tasks. For batches it
 * fetches more, and also from {@code <queue>.due} unless lost tasks come from there.
 *
 * <p>When a task runs for 0.1 s, the worker stops prefetching ahead. It then offers waiting tasks
 * to other workers. The prefetch of a consumer never changes, and a consumer is cancelled only
 * while no message is on its way to it ({@code ConsumerChannel}).
 *
 * <ul>
 *   <li>A worker has one consumer for {@code <queue>} and one for {@code <queue>.due}, on one
 *       channel for each queue. Each has a prefetch of 1 for each of the first 64 slots. If the
 *       worker has several queues, that of {@code <queue>} is 2 to 10 for each slot, depending on
 *       the queue's weight. For a queue that Celery declared, it is 5. One acknowledgement covers
 *       all settled deliveries before the oldest unsettled one. Workers prefetch ahead of short
 *       tasks only from {@code <queue>}. So ready and held tasks together stay within {@code
 *       max-length} plus 2 for each slot (several queues: up to 11). While tasks are short, add 500
 *       per queue and worker. Tasks with a countdown, and retries, are outside the bound until they
 *       are due. So is the next step of a chain.
 *   <li>Prefetched messages take at most a sixteenth of the heap, judged by the largest recent one.
 *       Batches of large calls are then smaller. Messages that are already on their way still
 *       arrive, so give large tasks another queue than very short ones.
 *   <li>When a delivery is renewed, or the number of slots changes, another consumer takes over
 *       with the prefetch that is left ({@code PrefetchWindow}). If none is left, the queue has no
 *       consumer until a task ends. While tasks take less than 2 s, the new consumer does not wait
 *       for those of the old one, so the worker briefly holds up to twice its prefetch.
 *   <li>Slots beyond the first 64 share further consumers, up to 500 for each, with a channel of
 *       its own. They go to the queues that have a backlog, by their weights. Such a worker holds
 *       about 3 % more tasks than it has slots, and more for a moment if a second queue gets a
 *       burst.
 *   <li>If the queue is empty, a busy worker offers its waiting tasks to other workers after half a
 *       second. Each further offer waits twice as long, up to 8 s. If the queue has messages, no
 *       worker is idle, and the task would only lose its place. After {@code renew-after} the task
 *       moves to {@code <queue>.due}, and its consumer pauses, so that no other task takes its
 *       place. This does not count as an attempt.
 *   <li>A message may reach an empty quorum queue in the milliseconds in which a worker cancels its
 *       consumer. The broker then redelivers it, which counts as a lost attempt.
 * </ul>
 *
 * <h2>Long-running tasks</h2>
 *
 * <p>If a message is unacknowledged for longer than the broker's {@code consumer_timeout} (30 min
 * by default), the broker closes its channel. It then delivers the message to another worker,
 * although the first one still runs the task.
 *
 * <p>A Warren worker prevents this. When a task has run for {@code renew-after} (10m), the worker
 * renews its delivery through its own queue ({@code warren.running.<uuid>}), and again after each
 * further {@code renew-after}. If the worker is lost, the message moves to {@code <queue>.due} a
 * second later. If your {@code consumer_timeout} is shorter, set {@code renew-after} to less than
 * half of it.
 *
 * <h2>Weights and priorities</h2>
 *
 * <p>The weights count tasks, not time. For tasks of a few milliseconds, the real ratio is more
 * even than the weights, because the broker waits for acknowledgements before it sends more. If all
 * slots run tasks of one queue, the worker offers the tasks that it holds of another queue to idle
 * workers.
 *
 * <p>Within a queue, deferred tasks (retries, delays) run first, then tasks with a higher priority
 * ({@code TaskCall.priority}, Celery's {@code priority}, REST's {@code options.priority}), then
 * older tasks:
 *
 * <ul>
 *   <li>Classic with {@code warren.queues.<name>.max-priority}: 0 to that number; all tasks of a
 *       higher priority run first.
 *   <li>Quorum, RabbitMQ 4.3: 0 to 31; all tasks of a higher priority run first. Warren sends a
 *       task without a priority with 0, which {@code TaskContext.priority()} then shows; the broker
 *       would count it as 4.
 *   <li>Quorum, RabbitMQ 4.0 to 4.2: two levels: 5 and more, and less; two tasks of the high level
 *       run for each of the other.
 *   <li>Others: none, except among the few tasks that wait in a worker.
 * </ul>
 */
@NullMarked
package dev.warren.worker.consume;

import org.jspecify.annotations.NullMarked;
