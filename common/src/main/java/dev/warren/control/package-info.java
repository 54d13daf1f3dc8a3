/**
 * Commands to all workers, and the search for lost tasks, which uses the workers' answers. Entry
 * points: {@link dev.warren.control.ControlSender} and {@link dev.warren.control.LostTaskDetector}.
 * Internal.
 *
 * <ul>
 *   <li>A search finds lost tasks; tasks send no heartbeats. The search costs nothing while tasks
 *       are answered within 10 s.
 *   <li>Celery's own remote control ({@code celery.pidbox}) carries {@code revoke} and {@code
 *       query_task}. So Warren clients reach Celery workers and vice versa, and no second protocol
 *       is needed.
 *   <li>The search for lost tasks draws no conclusion while {@code <queue>.due} or {@code .delay}
 *       has messages, or while a consumer of the queue does not answer. Such a consumer is a
 *       foreign program, or a worker without permissions for {@code celery.pidbox} and {@code
 *       warren.control.*}. Each probe of the search takes a place in a bounded queue. If no worker
 *       takes it, the next follows after 30 s, and then at doubling intervals up to 10 minutes.
 *   <li>After a partition, a replica of a quorum queue may stall for minutes. RabbitMQ still
 *       assigns messages to the consumers on its node, and AMQP shows them nowhere. The search
 *       takes such a task for lost, and the task runs when the replica has caught up.
 *   <li>For a delayed task, the search also draws no conclusion while the delay levels have
 *       messages. The same holds while a worker that moves them does not answer. The exception is a
 *       task that has been due for 15 minutes while workers move the levels.
 * </ul>
 */
@NullMarked
package dev.warren.control;

import org.jspecify.annotations.NullMarked;
