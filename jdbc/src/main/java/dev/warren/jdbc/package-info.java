/**
 * Tasks that commit with the application's transaction, and effects that happen once. Without
 * Spring, start with {@link dev.warren.jdbc.Outbox}.
 *
 * <h2>The outbox</h2>
 *
 * <p>The engine never joins your transaction, and may have another database. Any instance sends a
 * row that is older than {@code warren.jdbc.take-over-after}. The store still has the task once.
 *
 * <ul>
 *   <li>A rollback, also to a savepoint: no task.
 *   <li>{@code REQUIRES_NEW}: the task follows the inner transaction.
 *   <li>The engine refuses the task, for an unknown queue or limit, or {@code inOrder()} where
 *       neither call nor task names a key: the task is FAILED with the reason. It keeps its labels,
 *       headers and key, so you can find and retry it.
 *   <li>{@code find} for a task that is still in the outbox: QUEUED, or SCHEDULED if it has a later
 *       start.
 *   <li>{@code result}, {@code cancel}, {@code signal} or {@code retry} for a task of the open
 *       transaction: {@code IllegalStateException}.
 *   <li>A read-only transaction, or one of another data source: {@code IllegalStateException}.
 *   <li>No transaction: the task is stored at once, unless it has to follow a row with its key.
 *   <li>The application has a reactive transaction manager: {@code IllegalStateException} outside a
 *       thread's transaction; use {@code atOnce()}.
 * </ul>
 *
 * <p>Warren is not told of a commit on a plain JDBC connection. It looks for the row every 20 ms
 * for a second, and then once a second, or every 2 s while the outbox is empty.
 *
 * <p>The health indicator {@code warrenOutbox} is {@code DOWN} once a row has waited for six times
 * {@code take-over-after}. Each instance reads the table for it every 5 s, and knows only its own
 * errors. A row's age comes from the task's id. For an id without a time, it counts from when the
 * instance first saw the row.
 *
 * <h2>Order in the outbox</h2>
 *
 * <ul>
 *   <li>Calls with the same ordered key, debounce key or unique key leave the outbox in order.
 *       While such a row waits, a call with that key goes through the outbox even outside a
 *       transaction.
 *   <li>A call that has {@code inOrder} beside {@code debounce} or {@code unique} keeps its order
 *       by its ordered key.
 *   <li>An ordered call that leaves its key to {@code @Task(key = …)} keeps its place among all
 *       ordered calls of its queue. Such rows leave one at a time, so name the key where speed
 *       matters.
 *   <li>Only ordered and debounced calls wait for a frozen engine.
 *   <li>Of two calls with one idempotency key, the first wins. If their ordered keys differ, the
 *       second may wait in the outbox for {@code take-over-after}.
 *   <li>{@code cancel}, {@code signal} and {@code retry} wait for the task's row to leave the
 *       outbox: up to 5 s, or {@code warren.publish-timeout} while the broker is away.
 *   <li>While your own database is away, calls that read the outbox wait for your pool's connection
 *       timeout, and then throw. These are the calls that name a task, such as {@code find}, {@code
 *       result} and {@code cancel}, and an {@code enqueue} with an id, an idempotency key or an
 *       order.
 *   <li>A query waits only for the rows that its own thread has committed within the last minute. A
 *       search waits for at most 300 ms. Other threads see the task a moment after the commit.
 * </ul>
 *
 * <h2>Failover</h2>
 *
 * <p>Warren waits 10 s for the answer to each of its statements, or less if the connection has a
 * shorter network timeout. It restores that timeout afterwards. The server ends Warren's own short
 * transactions once they have been idle for 8 s.
 *
 * <p>When Warren finds the server silent or read-only, it has HikariCP replace the pool's
 * connections, each when it is not in use. In another pool it aborts the one connection.
 *
 * <h2>Once</h2>
 *
 * <ul>
 *   <li>The marker has the task's id and name. A second copy of the task waits for it for 2 s, then
 *       frees its slot and comes again. The run that owns a stored task ends the transaction of a
 *       superseded run once that has been idle for 5 s. Any copy ends a transaction whose process
 *       has sent no heartbeat for 20 s; a heartbeat briefly borrows a second connection. Both runs
 *       need the same database user, and on MySQL a server that allows {@code GET_LOCK}.
 *   <li>A flush that fails at the commit rolls back like any exception. A retry then runs the
 *       method again.
 *   <li>After a deadlock, a serialization failure or a lost connection, the worker repeats the
 *       transaction, which uses up no retry. The attempt fails only if that goes on for a minute
 *       while the database accepts the marker.
 *   <li>While the database is unreachable or read-only, the worker defers the task, for any worker
 *       and for as long as that lasts.
 *   <li>{@code @Transactional} on the method may set the isolation, the timeout and the transaction
 *       manager. One that is read-only or leaves the transaction, such as {@code REQUIRES_NEW},
 *       stops the start.
 *   <li>{@code once} works for direct tasks, for each item of a map, and in child processes. It
 *       does not work with {@code replaceWith}.
 *   <li>A run that was given up commits nothing. Before the commit, the worker checks the time
 *       limit, and asks the engine whether a stored task was cancelled or went to another worker.
 *       So a stored task with {@code once} waits while no engine answers. A time limit waits up to
 *       10 s for a commit that has begun.
 * </ul>
 *
 * <p>{@code management.health.warren-outbox.enabled=false} removes the health indicator. Without
 * Spring, call {@code Outbox.backlog()}.
 */
@NullMarked
package dev.warren.jdbc;

import org.jspecify.annotations.NullMarked;
