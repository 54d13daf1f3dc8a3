/**
 * Events about a worker and its tasks for monitors, in the format of Celery's workers.
 *
 * <p>Workers publish events to the exchange {@code celeryev}. Events are transient and not
 * confirmed. A worker drops them while the broker is unavailable or blocked, or if the user has no
 * permission. Then it logs one line. Events never delay a task.
 *
 * <ul>
 *   <li>{@code worker-online}, {@code worker-heartbeat}, {@code worker-offline}: on each
 *       connection, every 2 s, and at a graceful stop; always sent.
 *   <li>{@code task-received}: a slot has taken the task, or found that it is not due yet; once per
 *       attempt. Not sent for unknown tasks.
 *   <li>{@code task-started}, {@code task-succeeded}, {@code task-failed}: as in Celery.
 *   <li>{@code task-retried}: an attempt has failed, and the broker holds the task until the next
 *       one.
 *   <li>{@code task-revoked}: the task was cancelled or has expired; {@code terminated} is true if
 *       it ran.
 *   <li>{@code task-rejected}: the message is not a task and was dead-lettered ({@code requeue} is
 *       false), or the worker stops and has requeued the task (true).
 * </ul>
 *
 * <p>A Java client with {@code warren.events.sent=true} sends {@code task-sent}. Workers send
 * events about tasks if {@code warren.worker.events=true}, after {@code celery control
 * enable_events}, or if an engine has {@code warren.producer.observe=tasks}. They send them in
 * batches with the routing key {@code task.multi}, every half second or for every 100 events. At
 * most 4,000 events wait.
 *
 * <p>Arguments, results and exceptions appear as Python would print them, cut to 1,000 characters;
 * traces are cut to 2,000. Anyone who may read the exchange sees them.
 *
 * <p>{@code task-received} has the task's queue as {@code routing_key}. It comes later than in
 * Celery. A task that waits in a worker is not reported yet, because it may move to another worker.
 */
@NullMarked
package dev.warren.worker.event;

import org.jspecify.annotations.NullMarked;
