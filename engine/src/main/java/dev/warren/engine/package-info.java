/**
 * The engine: the store of tasks, and all that acts on it. It knows neither HTTP nor the worker.
 *
 * <h2>The path of a stored task from REST, on RabbitMQ</h2>
 *
 * <pre>{@code
 * 1 TasksApi → StoredSubmissions → Acceptor: row and outbox mark (publish_at) in one transaction, shared with concurrent requests
 * 2 FirstPublish → TaskPublisher ───► <queue>; the broker's answer
 *                                     accepted: 202, and PublishedMarker clears the outbox mark afterwards
 *                                     full, no queue: the row is removed and that is committed, then 429 or 503
 *                                     none, or none within 2 s: 202, because the task is stored
 * 3 OutboxRelay (in every engine): claims tasks that are due, or whose publisher died, with a lease, and publishes them
 * 4 workers as above; replies ───► warren.results.<id of the database>, shared by all engines of the database
 * 5 ResultConsumer → ReplyRecorder: up to 200 replies, one transaction, commit, one ack; Watch notifies the callers that wait here.
 *   EngineNews tells the engines that have waiting callers which tasks have ended; a poll, twice a second, finds all else
 * 6 Reconciler (LostTaskDetector): a task that was sent, but is silent, in no queue and with no worker, returns to the outbox
 * }</pre>
 *
 * <p>Without RabbitMQ, {@code dev.warren.engine.claim} takes the place of steps 2 to 6. One way at
 * a time has a store's tasks ({@code EngineLease}), and all engines of one release count as one
 * holder. A new holder makes each task due again that the last one had handed out.
 *
 * <h2>Why it is built this way</h2>
 *
 * <ul>
 *   <li>The outbox is a column. {@code publish_at} of a task's row is the time of its next publish.
 *       It is null once the broker has the task. So accepting a task needs no row beside the task
 *       and its arguments. Countdowns, retries, a full queue, a crash and a lost queue are the same
 *       case: a row that is due. The publisher of a task holds a lease of 4 s, and renews it while
 *       the broker is slow.
 *   <li>The database delays stored tasks, not the broker. Such delays are durable, exact and of any
 *       length. A change of the row cancels a delay, and no message blocks another.
 *   <li>The result queue has the id of the database in its name. Two engines with separate
 *       databases on one broker must not consume each other's replies.
 *   <li>The id of a part's message contains its generation (UUIDv8), because a reply to an earlier
 *       generation belongs to other items.
 *   <li>Request bodies are bound component by component ({@code RequestBinder}). Spring's
 *       {@code @Valid} reports only the first wrong type, takes {@code null} for absent, and holds
 *       a whole group in memory. {@code answers.txt} in the tests has the answer to each wrong
 *       request.
 *   <li>Counts are summed up for each step of a chart: 5 s, 30 s, 5 minutes, an hour.
 *   <li>The console needs only {@code lit-html}, and draws its charts as SVG. So it has no build
 *       step, and its policy allows no inline script.
 * </ul>
 */
@NullMarked
package dev.warren.engine;

import org.jspecify.annotations.NullMarked;
