/**
 * The door from the broker: new tasks from Java and Celery clients, and their requests. Entry
 * point: {@link dev.warren.engine.intake.IntakeConsumers}.
 *
 * <h2>The path of a stored task from Java</h2>
 *
 * <pre>{@code
 * 1 ClientStoredTasks → IntakeSender: calls that are ready together share a message ───► warren.intake
 * 2 IntakeWriter → OfferRules → TaskReader, the rules of all doors → Acceptor: many messages, one transaction
 * 3 OutboxRelay publishes the tasks under this engine's lease; the answer ───► the client's reply queue; then the ack
 * 4 as above, from step 3. ReplyForwarder sends the final reply to a Celery client
 * 5 any other operation ───► warren.intake.requests → ClientRequests → the API; for an unknown id, first IntakeBarrier
 * }</pre>
 *
 * <p>A client in the engine's JVM calls {@code LocalCalls} with its requests and new tasks, also
 * those of the outbox. Without RabbitMQ that is its only way, and {@code LocalWatches} completes
 * its handles. With RabbitMQ, ordered and debounced calls take the intake, and so does all else
 * while this engine fails or lacks its database ({@code GivingWay}). The application's worker gives
 * its claims, steps and replies to {@code OwnDoor}. The task itself still takes RabbitMQ, because a
 * redelivery reveals a dead worker.
 *
 * <p>While the intake is silent, a client without an engine also sends its calls without an order
 * as requests ({@code IntakeBypass}), which any engine takes.
 *
 * <h2>Why it is built this way</h2>
 *
 * <ul>
 *   <li>Only tasks and replies always reach the broker's disk. A lone persistent message costs the
 *       broker about four transient ones. Requests and answers are transient: they expire within
 *       seconds, and their senders ask again. A message to the intake is transient while engines
 *       answer, because their commit makes it safe. Without an answer, {@code IntakeSender} sends a
 *       persistent copy before {@code enqueue} returns. Tasks and replies stay persistent, or a
 *       restart of the broker would delay a backlog and run finished tasks again.
 *   <li>Senders wait briefly for a batch ({@code Gathering}), because each message to an engine
 *       costs a transaction: up to 5 ms for calls and requests, and 2 ms for replies. A lone item
 *       does not wait, nor does a step beside its engine. Tasks over REST wait up to 50 ms while
 *       the processors are busy ({@code ProcessorLoad}).
 *   <li>The change of a schedule is an entry of the intake, so it joins a transaction and keeps its
 *       order as a task does. {@code IntakeWriter} applies it and stores no row: each change may be
 *       repeated, and the last one wins.
 *   <li>A short task sends no STARTED ({@code StartNotices}), and its reply arrives before the mark
 *       that the broker has it. So its row is written twice.
 *   <li>On PostgreSQL an insert, a claim, a step or an end is one statement ({@code
 *       OptimisticWrite}). The usual rules run on the cached row, and the statement checks its
 *       version. A changed row, any other read, or a pooler means a transaction. A claim or a step
 *       reads a missing row first.
 * </ul>
 *
 * <h2>Celery's clients</h2>
 *
 * <ul>
 *   <li>The engine sends the final reply, and none before it. The result is plain JSON: a date
 *       arrives as text.
 *   <li>{@code revoke()} cancels a task that waits, and with {@code terminate=True} also one that
 *       runs. If no engine hears it, only the workers that are connected know of it. {@code
 *       revoke_by_stamped_headers} reaches only workers.
 *   <li>An engine must have run once, because it declares the intake.
 *   <li>With {@code expires}, Celery lets the broker delete the message. If that time passes while
 *       no engine runs, the task leaves no record.
 *   <li>If the task's id is no UUID, the store and the worker know it by a UUID that is made from
 *       it.
 *   <li>The caller of a duplicate gets the result of the existing task.
 * </ul>
 */
@NullMarked
package dev.warren.engine.intake;

import org.jspecify.annotations.NullMarked;
