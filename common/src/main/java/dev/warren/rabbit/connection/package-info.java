/**
 * Connections that recover, and declared queues and exchanges. Internal.
 *
 * <h2>Queues and their arguments</h2>
 *
 * <ul>
 *   <li>{@code <queue>}: type, {@code x-max-length} + {@code x-overflow=reject-publish} if bounded,
 *       {@code x-max-priority} if it has priorities, dead-letters to {@code .due}. Holds: waiting
 *       tasks.
 *   <li>{@code <queue>.due}: as above without the bound; dead-letters to {@code .dead}. Holds:
 *       deferred tasks that are due again; they run before new tasks.
 *   <li>{@code <queue>.wait.<n>ms}: quorum, TTL n ms, dead-letters at least once to {@code
 *       <queue>}; expires after 2 days without use. Holds: deferred tasks of a queue that Celery
 *       workers share.
 *   <li>{@code <queue>.delay}: quorum, TTL 2 s, dead-letters at least once to {@code .due}. Holds:
 *       tasks deferred by a worker that has no permission for the levels below.
 *   <li>{@code warren.delay.1s}, {@code .2s}, {@code .4s} … {@code .4096s}: quorum; no TTL, no
 *       dead-lettering, no binding. Holds: delayed and deferred tasks of all queues; workers move
 *       them.
 *   <li>{@code warren.running.<uuid>}: quorum, TTL 1 s, dead-letters at least once to {@code
 *       <queue>.due}; expires 5 min after its worker. Holds: messages of long-running tasks and
 *       last attempts of one worker.
 *   <li>{@code warren.running.<uuid>.closed}: classic; expires after a day. Holds: nothing. It
 *       tells other workers that the broker closed this worker's connection, and that the worker
 *       lives.
 *   <li>{@code warren.clock.<uuid>}: exclusive, short-lived. Holds: a message that the broker
 *       dead-letters, which reveals the broker's time.
 *   <li>{@code warren.delay.probe.<uuid>}: exclusive. Holds: one message, whose expiry reveals a
 *       policy with {@code message-ttl}.
 *   <li>{@code warren.delay.stranded}: quorum, TTL 7 days. Holds: delayed tasks whose queue was
 *       missing when they were due; sent on when the queue exists again.
 *   <li>{@code warren.replies.deferred}, {@code .retry}: quorum; 100,000 messages, 1 GiB. Holds:
 *       replies whose own queue is unavailable; tried every 10 s for 30 minutes.
 *   <li>{@code warren.paused}: stream, 5 MB. Holds: pauses of queues. A worker reads it on each
 *       connection, before it takes tasks.
 *   <li>{@code warren.revoked}: stream, 100 days, 50 MB. Holds: ids of cancelled tasks, up to
 *       hundreds of thousands.
 *   <li>{@code <queue>.dead}: type. Holds: dead letters: the original message with {@code
 *       x-warren-reason}, {@code -detail}, {@code -queue}, {@code -worker}, {@code -host}, {@code
 *       -time}, and {@code -output} of a lost child.
 *   <li>{@code warren.pool.<uuid>}, and the three beside it: as {@code <queue>}, {@code x-expires}
 *       30 min. Holds: tasks of a pool that owns its processes; deleted with the pool.
 *   <li>{@code warren.workers.<uuid>}: exclusive, bound to the topic exchange {@code celeryev}.
 *       Holds: the events of all workers, for one engine.
 *   <li>{@code warren.workers.commands.<uuid>}: exclusive, bound to {@code celery.pidbox}. Holds:
 *       the commands of clients, from which one engine learns what Celery revokes.
 *   <li>{@code warren.workers.ends.<uuid>}: exclusive, 1,000 messages; bound to the fanout exchange
 *       {@code warren.workers.engines.<id of the database>}. Holds: the ids of tasks whose end
 *       another engine has recorded, while callers wait at this one.
 *   <li>{@code warren.observed.<id of the database>}: classic, single active consumer, 100,000
 *       messages, TTL 30 min, {@code x-expires} 1 h; bound to {@code celeryev}. Holds: the events
 *       of all tasks, if engines observe them.
 *   <li>{@code warren.control.<uuid>}: exclusive, bound to the fanout exchange {@code
 *       celery.pidbox}. Holds: commands to all workers: revoke, query_task, and Celery's other
 *       commands ({@code InspectCommands}, {@code ControlCommands}).
 *   <li>A {@code BoundedQueue}: type, {@code x-max-length} + {@code x-overflow=reject-publish} if
 *       bounded, and then dead-letters to {@code <name>.dead}. Holds: items. {@code <name>.dead}
 *       holds messages that are not items; the consumers of {@code <name>.held} count the processes
 *       that hold items of a {@code JoinableQueue}.
 *   <li>{@code warren.chord.<uuid>}: the pool's type, {@code x-expires} 8 days. Holds: replies to
 *       the tasks of one chord, until its callback has run.
 *   <li>{@code warren.reply.<uuid>}: {@code x-expires} 30 min. Holds: replies to one client;
 *       durable, so they survive a broker restart and a lost connection.
 *   <li>{@code warren.replies.steps.<uuid>}: as above. Holds: the engine's answers to one worker's
 *       claims and steps.
 *   <li>{@code warren.intake}: the type of the result queue; 1,000,000 messages, 1 GiB, {@code
 *       reject-publish}. Holds: new stored tasks from Java and Celery: one Celery task, or many
 *       lines of JSON, in a message.
 *   <li>{@code warren.intake.requests}: the same, TTL 5 s. Holds: requests of Java clients: find,
 *       wait, cancel, retry, signal; and the claims, steps and waits of durable tasks.
 *   <li>{@code warren.intake.owner}: quorum; its dead-letter routing key names the store. Holds:
 *       nothing; the broker refuses to declare it for another store.
 *   <li>{@code warren.results.<id of the database>}: type; {@code x-delivery-limit} 10⁹ if quorum.
 *       Holds: replies to all engines, which share the queue; each reply is acknowledged after its
 *       batch was recorded.
 * </ul>
 *
 * <p>Why a task queue dead-letters to {@code .due}. When a broker restarts, it returns
 * unacknowledged messages to the queue. If the queue then exceeds its bound, the broker drops the
 * oldest messages, although the queue has {@code reject-publish}. A message that reaches {@code
 * .due} for another reason, because it expired or was rejected, is moved on to {@code .dead} by a
 * worker.
 *
 * <ul>
 *   <li>Warren finds out from the dead-letter queue whether a task queue is replicated, which needs
 *       permission to declare that queue. For a client without this permission, set {@code
 *       warren.queues.<name>.type=quorum}.
 *   <li>If you declare a queue seconds before its broker is killed, the queue and its messages may
 *       be gone. For a client's reply queue this means {@code ResultLostException}. A quorum queue
 *       that RabbitMQ 4.2 is creating at that moment may never get a leader. For about two minutes,
 *       it can hold up the other queues of a process. Its direct calls fail at their publish
 *       timeout, and its stored tasks wait. Workers go on without it and report the problem {@code
 *       job-stalled}. Delete it; Warren declares it again. A half-created stream needs the same
 *       remedy, but tasks go on: a worker that connects may begin a cancelled task, or for 2 s the
 *       tasks of a paused queue.
 * </ul>
 */
@NullMarked
package dev.warren.rabbit.connection;

import org.jspecify.annotations.NullMarked;
