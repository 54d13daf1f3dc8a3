/**
 * The public API of Warren: a process pool and a bounded queue that span machines, over RabbitMQ.
 *
 * <p>{@link dev.warren.Warren#connect(String)} opens a connection. {@link dev.warren.WorkerPool}
 * submits tasks, and {@link dev.warren.AsyncResult} returns their results. All other packages of
 * this module are internal.
 *
 * <h2>Stored calls: the edge cases</h2>
 *
 * <p>On RabbitMQ, {@code enqueue} returns after an engine's commit. If no engine answers within 2
 * s, it returns with a warning once the broker has the task, and later calls do not wait until one
 * answers again. In one process, it throws {@code OutcomeUnknownException} after 12 s without the
 * database. The engine stops before your beans, so in {@code @PreDestroy} it works there only
 * through the outbox.
 *
 * <p>An embedded engine takes its own application's calls without the broker, so those return even
 * while the broker is away. Enqueued signals, and calls that are ordered, unique or debounced,
 * still take the broker; calls in a transaction may. The application's first {@code enqueue} takes
 * it too, and so does each one for 30 s after that engine has failed to store one within 2 s.
 * {@code find}, {@code cancel} and {@code signal} ask that engine, unless it has left its work to
 * the others.
 *
 * <p>If one call of {@code enqueueAll} fails, the method throws, and {@code
 * PartlyStoredException.of(e)} says which calls are stored. With an {@code idempotencyKey} on each,
 * you can repeat them all.
 *
 * <p>A caller sends no more calls than {@code max-tasks} has room for, but callers that send at the
 * same time can exceed it together. Calls that were already sent wait until the store has room. In
 * one process, their caller gets an {@code OutcomeUnknownException} after 12 s.
 *
 * <p>The engine keeps a refused call as a failed task with the error {@code TaskRefused}, because
 * its caller may have returned by then. A later call with the same id replaces it. A retry of it
 * leaves out the options that were wrong, and is refused while the queue or a limit is unknown.
 *
 * <p>Once a task is deleted, its idempotency key makes a new task, which inherits no result, step,
 * child or {@code once} marker. If the deleted task was cancelled, Celery's workers skip the new
 * one for three hours, because it has the same id.
 *
 * <p>{@code find}, {@code cancel} and {@code retry} throw {@code EngineUnavailableException} if no
 * engine answers within 5 s. The outcome of {@code cancel} is then unknown: call it again. An
 * engine says "no such task" only after it has stored all calls in the intake. If that takes more
 * than 2 s, the call throws the same exception, and REST answers {@code 503 overloaded}. A handle
 * from {@code result} waits for an engine for {@code warren.publish-timeout}. For an unknown id it
 * fails only after 2 to 4 s, because the task may just be leaving an outbox.
 *
 * <ul>
 *   <li>An engine learns up to 500 queues from workers, and forgets one after 35 days without a
 *       worker and without a task. A refused call creates no queue. With restricted accounts, the
 *       engine's user needs its permissions on each queue.
 *   <li>One engine at a time consumes the intake, which keeps the order of calls. If it dies, the
 *       next one takes over at once. If its machine dies or freezes, calls wait on the broker for
 *       two missed heartbeats.
 * </ul>
 *
 * <h2>Values: the edge cases</h2>
 *
 * <ul>
 *   <li>A {@code TaskRef} does not know the types of its parameters, so each object must come back
 *       as its own class. Use a typed call to check against the declared types.
 *   <li>A result is checked against the method's return type if a Java program has made the call.
 *       REST and Celery take it as JSON. A refused result fails its task as {@code
 *       ResultNotEncodable}, and a refused step holds it. Neither is retried.
 *   <li>Numbers, strings, enums and records of these are checked once for each class. Any other
 *       value is written and read one more time.
 *   <li>A final field arrives if it is public or has a getter, and holds plain data: scalars,
 *       times, collections, records or beans.
 *   <li>An {@code Object} keeps the JDK's numbers, times, zones, {@code Character}, {@code UUID},
 *       {@code URI}, {@code URL}, {@code File}, {@code Path}, {@code Locale} and {@code Currency},
 *       arrays of primitives or strings, and lists, sets, maps and optionals of these. The reader
 *       refuses any other class there, if the sender could not know that it declares {@code
 *       Object}.
 *   <li>A map that ignores the case of its keys does so on arrival. Any other map or set with its
 *       own way to find entries is refused.
 *   <li>An enum travels by {@code toString} if it has a {@code @JsonCreator}, or if one constant's
 *       {@code toString} is another's name.
 *   <li>A number that is too large for its parameter is refused. {@code NaN} and the infinities
 *       travel as in Python's {@code json}; over REST they are the strings {@code "NaN"}, {@code
 *       "Infinity"} and {@code "-Infinity"}.
 *   <li>A message of another program that exceeds a limit becomes a dead letter: {@code too-large},
 *       {@code too-deep} or {@code headers-too-large}.
 * </ul>
 */
@NullMarked
package dev.warren;

import org.jspecify.annotations.NullMarked;
