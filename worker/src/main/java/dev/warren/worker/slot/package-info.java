/**
 * The slots that run tasks, one attempt at a time.
 *
 * <ul>
 *   <li>A task that waits for another task of its worker's queues keeps its slot, and the worker
 *       adds a spare one meanwhile, up to 500 or its concurrency. Tasks go on as soon as their
 *       waits end, so more than {@code concurrency} may run then, and {@code context.slot()} may be
 *       higher. A limit is a hard cap.
 *   <li>The spare slot comes at once if the task's thread blocks in one of Warren's waits, such as
 *       a handle's {@code get} or its future's {@code join}. Any other wait, as on a future of
 *       {@code supplyAsync}, gets one after 10 s without a free slot, with a warning.
 *   <li>A child process that waits for a task, from whichever of its threads, gets a spare child,
 *       for tasks of other names. Each is a JVM, so there are at most {@code concurrency} of them,
 *       or 3. If all children wait, and none has begun a task for 30 s, further tasks return to
 *       their queue.
 * </ul>
 */
@NullMarked
package dev.warren.worker.slot;

import org.jspecify.annotations.NullMarked;
