/**
 * The workers that a client starts on a broker in its own process.
 *
 * <h2>The path of a task without a broker</h2>
 *
 * <pre>{@code
 * 1 PoolTasks packs the arguments, and gives the task to a TaskPort; in a child, that is the ParentLink to the parent's ChildServer
 * 2 TaskQueues → MemoryWorker: a slot takes a task, or a run of short calls of one name (CallRun)
 * 3 JobRunner runs it, as it does a delivery from RabbitMQ. So retries, limits, batches and interceptors exist once
 * 4 LocalSettlement → LocalReplies → PendingResult
 * }</pre>
 */
@NullMarked
package dev.warren.worker.local;

import org.jspecify.annotations.NullMarked;
