/**
 * The spans that Warren reports to tracing systems. Only this package knows Micrometer, which an
 * application may lack: {@code WarrenTelemetry} does not need it.
 *
 * <h2>Spans</h2>
 *
 * <ul>
 *   <li>{@code send <queue>}: producer. What it covers: a task is published, until the broker has
 *       answered. Parent: the caller's span; for a task that follows another one, that task's
 *       {@code process}.
 *   <li>{@code process <queue>}: consumer. What it covers: one attempt in a worker. Parent: {@code
 *       send}.
 *   <li>{@code <task>: step <name>}: internal. What it covers: one try of a step of a durable task;
 *       a replayed step has none. Parent: {@code process}.
 *   <li>{@code <task>: sleep <name>}, {@code <task>: await <name>}: internal. What it covers: the
 *       moment at which a durable task begins to wait. Parent: {@code process}.
 *   <li>{@code <task>: start <name>}: internal. What it covers: the moment at which it starts a
 *       child. The child's {@code send} hangs below it. Parent: {@code process}.
 * </ul>
 *
 * <p>A durable task has one {@code process} for each run between two waits, all below one {@code
 * send}.
 *
 * <ul>
 *   <li>Spans of the task's own code are children of {@code process} or of their step, also if the
 *       task runs in a child process.
 *   <li>A retry is another {@code process} below the same {@code send}, with a link to the attempt
 *       before. After a lost worker there is no link, because the lost span was never sent.
 *   <li>The steps of a chain and the tasks of a chord are in the trace of their caller. A chunk of
 *       a map is one {@code process}.
 *   <li>The trace of a stored task waits in the database with it. If the task is sent more than an
 *       hour after it was accepted, {@code send} begins a new trace with a link to the request.
 * </ul>
 *
 * <p>The attributes:
 *
 * <ul>
 *   <li>{@code messaging.system}: {@code rabbitmq}.
 *   <li>{@code messaging.operation.name}, {@code messaging.operation.type}: {@code send} or {@code
 *       process}.
 *   <li>{@code messaging.destination.name}, {@code messaging.rabbitmq.destination.routing_key}: the
 *       queue.
 *   <li>{@code messaging.message.id}: the task's id.
 *   <li>{@code messaging.message.conversation_id}: the id of the first task of a chain; otherwise
 *       the task's own.
 *   <li>{@code messaging.message.body.size}: bytes.
 *   <li>{@code messaging.batch.message_count}: items of a chunk; {@code process} only.
 *   <li>{@code messaging.rabbitmq.message.delivery_tag}: {@code process} only.
 *   <li>{@code server.address}, {@code server.port}: the broker's node.
 *   <li>{@code error.type}: the exception, or the broker's answer: {@code full}, {@code
 *       unroutable}, {@code unknown}.
 *   <li>{@code warren.task}: the task's name.
 *   <li>{@code warren.attempt}, {@code warren.lost_attempts}: the number of the attempt, and how
 *       many earlier ones lost their worker.
 *   <li>{@code warren.outcome}: as in the metrics: {@code succeeded}, {@code failed}, {@code
 *       timed-out}, {@code lost}, {@code revoked}, {@code expired}.
 *   <li>{@code warren.isolation}: {@code thread} or {@code process}.
 *   <li>{@code warren.schedule}: the schedule that has sent the task.
 * </ul>
 *
 * <p>The span of a step has {@code warren.task}, and after a failure {@code warren.outcome} and
 * {@code error.type}.
 *
 * <p>To change names or attributes of {@code send} and {@code process}, define a bean that extends
 * {@code DefaultSendObservationConvention} or {@code DefaultProcessObservationConvention}.
 *
 * <h2>On the wire</h2>
 *
 * <p>{@code traceparent} and {@code tracestate} (W3C) are headers of the message, where Celery's
 * OpenTelemetry instrumentation writes and reads them. All copies of a message keep them. Processes
 * that do not trace pass them on. Warren ignores an invalid {@code traceparent}, and a {@code
 * tracestate} of more than 512 characters.
 *
 * <p>A worker records an attempt only if the sender's span was sampled, or if there was none. Spans
 * that are not sampled have no observation in Micrometer's {@code ObservationRegistry}. Sampled
 * ones are the observations {@code warren.send} and {@code warren.process}, which create no meters.
 */
@NullMarked
package dev.warren.telemetry;

import org.jspecify.annotations.NullMarked;
