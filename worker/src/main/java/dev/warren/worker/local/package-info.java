/**
 * Task queues in memory, their workers, and the calls that children make.
 *
 * <pre>{@code
 * 1 PoolTasks packs the arguments, and gives the task to a TaskPort; in a child, that is the ParentLink to the parent's ChildServer
 * 2 TaskQueues → MemorySource: a slot takes a task, or a run of short calls of one name (CallRun)
 * 3 JobLifecycle runs it, as it does any job
 * 4 MemoryJob → LocalReplies → PendingResult
 * }</pre>
 */
@NullMarked
package dev.warren.worker.local;

import org.jspecify.annotations.NullMarked;
