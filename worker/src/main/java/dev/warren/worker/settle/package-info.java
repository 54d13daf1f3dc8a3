/**
 * How a delivery ends on RabbitMQ: replies, republished tasks, continuations, chords and
 * acknowledgements.
 *
 * <ul>
 *   <li>The message counts its redeliveries. The broker reports only whether a message was
 *       delivered before, and a classic queue does not count how often. So a worker does not run a
 *       redelivered message. It republishes the message to {@code <queue>.due} with the count in a
 *       header, and the copy runs. A task that has not begun is also requeued as a copy, which does
 *       not count as a lost attempt. Only a last attempt pays for a record of its start; {@code
 *       LostAttempts} has the rules.
 *   <li>A follow-up task never waits for room while its delivery is held, or two full queues that
 *       feed each other would stop. It goes to the target's {@code .due}, or through the delay
 *       levels if Celery declared the target.
 * </ul>
 *
 * <h2>Lost workers</h2>
 *
 * <ul>
 *   <li>If a worker is lost, every task that it held counts a lost attempt, because the broker does
 *       not tell which had begun. But only a run that has begun counts the last loss: the worker
 *       first moves its message to {@code warren.running.*}. After three failed moves, 2 s apart,
 *       any redelivery counts. After the fourth, the task runs without that queue, with a warning.
 *   <li>A worker runs one last attempt at a time, beside its other tasks. So a task that keeps
 *       crashing workers fails alone. A harmless task can still fail, if a different task crashes
 *       its worker during that last attempt. A task reaches its last attempt 10 s after the loss
 *       before it.
 *   <li>A broker that crashes marks every waiting task of a classic queue as redelivered. A worker
 *       that has lived through the outage counts no loss for that. A worker that has started since
 *       then counts one for each marked task.
 *   <li>When the broker closes connections, as in a rolling restart, a worker whose own connection
 *       was closed counts no loss either. Other workers count one, but the last loss does not count
 *       if the closed worker reconnects within 10 s. So a task fails as lost 10 s after its last
 *       loss. A durable task waits 10 s at each loss from number {@code max-lost-attempts} − 1 on,
 *       even if new steps have reset its count. A cancel ends that wait.
 *   <li>A run goes on when its connection is lost, and another worker may begin the task again. If
 *       the same worker gets the redelivery during that run, or within a minute while it tries to
 *       reply, it lets it wait. It drops it if the run finishes the task. A direct task's attempt
 *       that is followed by a retry may run again, beside that retry.
 *   <li>A worker needs two connections. If it can open only the consuming one, it goes on for 20 s.
 *       Then it gives back all its tasks, which counts as a loss, and takes no more. With only the
 *       other one, it reports the problem {@code job-stalled}.
 *   <li>A broker that crashes also forgets its latest acknowledgements. Such a direct task runs
 *       again, once for each copy: crashes in a row can leave several.
 *   <li>The copy of a stored task claims it first, so it runs only if its attempt has not ended.
 *       The earlier run then records nothing, and is interrupted. A copy whose claim no engine
 *       answers in 2 s is deferred.
 *   <li>A message can be as large as the broker allows (16 MiB, 128 MiB before 4.0). The worker
 *       holds such a message in memory, once for each slot, before it refuses it as too large.
 *       Lower the broker's {@code max_message_size} where that matters.
 *   <li>A task whose headers fill a frame (128 KiB unless the broker is configured otherwise, less
 *       1 KiB) cannot be copied. So a worker can neither retry nor delay it, and dead-letters it as
 *       {@code headers-too-large}. On a classic queue, it ends at its first lost worker.
 * </ul>
 */
@NullMarked
package dev.warren.worker.settle;

import org.jspecify.annotations.NullMarked;
