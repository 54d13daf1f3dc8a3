package dev.warren.worker;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Lets a {@link Task} method run many single calls at once, in one slot. Callers do not know of it:
 * each sends its own arguments, and keeps its own id, result, error and retries.
 *
 * <pre>{@code
 * @Task("text.embed")
 * @Batch(size = 64, maxWait = "20ms")
 * public List<float[]> embed(String model, List<String> texts) { ... }
 *
 * pool.applyAsync(EMBED, "small", "one text"); // gets one vector
 * }</pre>
 *
 * <p>A parameter of type {@code List} has one argument of each call, and is unmodifiable. Any other
 * parameter splits batches: calls run together only if they have the same value for it. The method
 * returns one result for each call, in their order, or nothing.
 *
 * <p>Calls run together only if they have the same context, such as the tenant. All headers count,
 * except those of a trace and those that {@code warren.context.ignore-in-keys} names.
 *
 * <p>{@link BatchContext#fail} fails one call. If the method throws or exceeds its time limit, all
 * its calls fail, and each follows its own retries; see {@link #halveOnFailure}. {@link
 * RetryLater}, {@link Snooze} and {@link DoNotRetry} hold for all its calls.
 *
 * <ul>
 *   <li>All calls of a batch have the same time limits. A list of another length as the result
 *       fails them all.
 *   <li>A child that crashes loses its calls, as it would lose a single one. They run again in
 *       halves, so that only the call at fault fails.
 *   <li>A call whose arguments do not fit fails alone, before the batch runs.
 *   <li>A call that is cancelled before its batch begins never runs. Later it gets the batch's
 *       outcome. The batch is interrupted once all its calls are cancelled.
 *   <li>A time limit counts from the start of the batch.
 *   <li>{@code limits}, {@code rateLimit} and {@code maxConcurrent} count calls. So a limit of 10
 *       allows no batch of more than 10. A {@code maxConcurrent} below the size stops the start.
 *   <li>Interceptors run once around the batch. They and its {@code TaskContext} see the headers
 *       that all its calls have. {@code batch.calls()} has the headers of each.
 *   <li>A batch cannot be durable or have {@code once}. Its calls cannot report progress, publish
 *       values or be replaced. Logs are kept only for a call that runs alone.
 *   <li>A call that has expired when its batch, or its half of one, gets a slot does not run, and
 *       ends then.
 *   <li>While a batched task is in use, its worker prefetches a batch for each slot and one more,
 *       at most 1,000 tasks of each queue. They no longer count for the queue's bound or
 *       priorities, and may be of other names. So give batched tasks a queue of their own. Each
 *       waiting call has a thread.
 *   <li>While retries or delayed calls of a batched task arrive, the worker prefetches as many of
 *       those, too.
 *   <li>A call on its last attempt runs alone. In a child process, so does any call that has lost a
 *       worker.
 *   <li>A worker that stops runs its open batches. The test kit batches the calls that are due, and
 *       ignores {@code maxWait}.
 * </ul>
 */
@Documented
@Target(ElementType.METHOD)
@Retention(RetentionPolicy.RUNTIME)
public @interface Batch {

  /** The most calls in a batch: 1 to 500. */
  int size() default 64;

  /** How long the first call waits for others, as {@code 20ms}; at most a minute. */
  String maxWait() default "20ms";

  /** The most bytes that the messages of a batch have together. A larger call runs alone. */
  int maxBytes() default 4_000_000;

  /**
   * Whether a batch that throws or exceeds its time limit runs again in halves, until the call at
   * fault is alone. The other calls then succeed, but may run several times. So choose this only if
   * a failed batch leaves no effect, as with a computation or a transaction that rolls back.
   *
   * <p>The halves after an exception share the time limit of their batch. If a thread ignores the
   * interrupt at its limit, all calls fail, because they would otherwise run twice at once.
   */
  boolean halveOnFailure() default false;

  /**
   * An interface with {@link dev.warren.TaskApi} whose method of the same name declares the single
   * call. The task has its name and queue from there, and the start checks that the types fit.
   */
  Class<?> api() default void.class;
}
