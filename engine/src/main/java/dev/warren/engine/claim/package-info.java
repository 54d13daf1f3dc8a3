/**
 * Runs stored tasks without a broker. Each instance claims rows for its free slots, and holds one
 * lease for all of them.
 *
 * <pre>{@code
 * 1 ClaimLoop → DueTasks: one statement gives due rows an owner, and begins their first attempts.
 *   A new task that finds a free slot is inserted as begun instead (EagerClaims)
 * 2 the worker's slot runs the task. Any later attempt first asks RunClaims, as on RabbitMQ
 * 3 OwnedTasks → ReplyRecorder: many ends in one statement. Each names its attempt by a ticket
 * 4 InstanceLease renews the lease every second. Orphans makes the rows of a lapsed one due again
 * }</pre>
 *
 * <h2>Why it is built this way</h2>
 *
 * <ul>
 *   <li>Instances poll. {@code NOTIFY} takes a global lock at each commit, and {@code LISTEN} does
 *       not pass PgBouncer.
 *   <li>Limits, order and fairness are decided before a task is due, by the admission. So a claim
 *       only has to respect queues, pauses, priorities and the names that its worker has.
 *   <li>A name that no instance has is claimed by any. The task then waits for a new build, and
 *       fails after {@code warren.worker.unknown-task-ttl}.
 * </ul>
 */
@NullMarked
package dev.warren.engine.claim;

import org.jspecify.annotations.NullMarked;
