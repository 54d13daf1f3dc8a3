/**
 * Celery's remote control: commands and questions that are broadcast to all workers.
 *
 * <h2>Commands that read</h2>
 *
 * <p>Every worker answers these commands.
 *
 * <ul>
 *   <li>{@code ping}, {@code clock}, {@code heartbeat}, {@code hello}: as in Celery. {@code hello}
 *       returns the last 10,000 revoked ids, and accepts those of the caller if {@code revoke} is
 *       allowed.
 *   <li>{@code active}, {@code reserved}, {@code query_task}: running tasks, and tasks that wait in
 *       the worker. Arguments are omitted from messages above 10,000 bytes. {@code acknowledged} is
 *       true for a running task, as in Celery, although Warren acknowledges its message at the end.
 *   <li>{@code scheduled}: tasks that are not due yet, if this worker currently moves them; the
 *       broker holds all others.
 *   <li>{@code revoked}: the last 10,000 ids.
 *   <li>{@code registered}: names; on request also {@code name}, {@code rate_limit}, {@code
 *       time_limit}, {@code soft_time_limit}, {@code acks_late}, {@code ignore_result}, {@code
 *       serializer}.
 *   <li>{@code active_queues}: the queues that the worker consumes. Tasks reach them by name,
 *       through the default exchange.
 *   <li>{@code stats}: {@code total} counts the attempts that began here. {@code pool.processes}
 *       lists the children, or the worker itself. {@code rusage} has Python's fields on Linux, and
 *       also heap and threads. It contains no user and no password.
 *   <li>{@code conf}, {@code report}: the worker's settings, without secrets.
 * </ul>
 *
 * <h2>Restricted commands</h2>
 *
 * <p>Commands are not authenticated: anyone who may publish on the virtual host can send them. So a
 * worker obeys only the commands in {@code warren.worker.control.allow} ({@code *} for all). It
 * answers others with {@code {"error": "… is not allowed here: add it to
 * warren.worker.control.allow"}}, and logs them.
 *
 * <ul>
 *   <li>{@code revoke}, {@code terminate}: allowed. Effect: like Warren's own {@code cancel}, which
 *       needs {@code revoke}. The name of a signal is ignored: a thread is interrupted, a child is
 *       killed.
 *   <li>{@code revoke_by_stamped_headers}: as {@code revoke}. Effect: tasks with one of these
 *       stamps do not run. A worker remembers the last 10,000 stamps until it ends.
 *   <li>{@code enable_events}, {@code disable_events}: allowed. Effect: events about tasks. An
 *       engine with {@code warren.producer.observe=tasks} enables them every 5 s.
 *   <li>{@code pause_queue}, {@code resume_queue}: allowed. Effect: no more tasks of a queue begin,
 *       until it is resumed. Engines send them; a worker that does not allow them ignores pauses.
 *   <li>{@code stack}: allowed. Effect: answers which code the task {@code id} executes, {@code
 *       {"runs": [{"thread", "state", "isolation", "frames", "at"}]}}. A child process has a second
 *       to answer. {@code runs} is empty if the task does not run here.
 *   <li>{@code log}: off. Effect: answers what the running task {@code id} has logged since line
 *       {@code after}, {@code {"lines": [{"seq", "at", "level", "logger", "text"}]}}. Only tasks
 *       with the header {@code warren_wants_log} have lines, as all stored tasks do.
 *   <li>{@code rate_limit}: off. Effect: changes the {@code rateLimit} of a task; {@code 0} removes
 *       it.
 *   <li>{@code time_limit}: off. Effect: changes the time limits of a task from its next attempt;
 *       {@code 0} restores the worker's own. Limits of a call take precedence.
 *   <li>{@code pool_grow}, {@code pool_shrink}: off. Effect: more or fewer slots (1 to 1,000 over
 *       all queues), with their consumers and children. A slot with a task ends after that task.
 *   <li>{@code add_consumer}, {@code cancel_consumer}: off. Effect: consumes one more queue, which
 *       the worker declares like any task queue, or one fewer. Running tasks finish. An exchange is
 *       an error, because the worker creates no bindings.
 *   <li>{@code shutdown}: off. Effect: a graceful stop, as after SIGTERM, with exit code 0.
 *   <li>{@code autoscale}, {@code pool_restart}: off. Effect: not supported: the answer is an
 *       error.
 * </ul>
 *
 * <p>All changes last until the worker ends, except pauses. A worker ignores a command whose header
 * {@code expires} passed more than 5 s ago, except a revocation. It answers an unknown command, or
 * one with wrong arguments, with {@code {"error": …}}.
 *
 * <p>Each worker remembers 524,288 revocations.
 */
@NullMarked
package dev.warren.worker.control;

import org.jspecify.annotations.NullMarked;
