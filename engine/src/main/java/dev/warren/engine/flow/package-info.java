/**
 * Limits, turns and unique keys.
 *
 * <h2>The path of a task that takes turns</h2>
 *
 * <pre>{@code
 * 1 any door → TaskInserts: UniqueKeys drops a duplicate; the task's row has no outbox mark; TurnRequests adds a request; commit
 * 2 Admission, one thread in each engine → AdmissionRound: one transaction, under one lock in the database
 * 3 TurnChanges: frees the permits of tasks that have ended or back off, and puts the requests into the lanes of their keys
 * 4 Choice: the lanes whose turn it is, whose Gates are open, and whose queue has room; their first tasks get the outbox mark; commit
 * 5 OutboxRelay, and on as above. With an order or a limit, the worker claims the run as that of a durable task
 * 6 the transaction that records the reply wakes Admission
 * }</pre>
 *
 * <h2>Why it is built this way</h2>
 *
 * <ul>
 *   <li>A round costs by the number of slots, not by the backlog. It reads only the tasks that are
 *       admitted, and those that it admits. Submissions and replies never take its lock, so the end
 *       of a task only wakes a round.
 *   <li>A permit has no counter and no timer. It is a row that counts while its task is on its way
 *       or runs. So a task may run for days, and no crash or repeated reply leaks or doubles a
 *       permit.
 *   <li>A queue that is paused or has no worker gets no permits, and gives back those of its tasks
 *       that do not run ({@code StoppedQueues}).
 *   <li>The broker's queue knows no fairness, so it gets only twice as many tasks as it has slots,
 *       plus one for each task that has just finished.
 *   <li>An admitted task keeps its place in the burst until it starts. So workers that return do
 *       not start a pile of tasks at once. With a {@code burst} of 1, the rate stays a little below
 *       its limit.
 *   <li>A token bucket spreads the starts, but lets a window hold a full bucket and its refill. So
 *       a rate without a burst also has a sliding window log ({@code RateWindows}). A bucket of one
 *       token would not do: it waits for each start, and lets costly tasks exceed the rate.
 *   <li>A limit's number is a ceiling. After a refusal, {@link
 *       dev.warren.engine.flow.AdaptiveLimit} learns both permits and a pace, because one slot can
 *       exceed a small quota. It steers by refusals only: latency misleads when tasks differ in
 *       length. Its state is in the gate's row, so all engines share it and it outlasts a restart.
 * </ul>
 */
@NullMarked
package dev.warren.engine.flow;

import org.jspecify.annotations.NullMarked;
