package dev.warren;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;

/**
 * The handle of a submitted task. The equivalent of Python's {@code
 * multiprocessing.pool.AsyncResult}.
 *
 * <p>A handle always completes, either with the value or with a {@link WarrenException} that gives
 * the reason. The outcome of a ready handle never changes. Thread-safe.
 *
 * @param <R> the result's type
 */
public interface AsyncResult<R> {

  /** Returns the task's id, a UUID. */
  String id();

  /**
   * Waits for the result without a time limit.
   *
   * @return the value; null if the task returned none
   * @throws WarrenException.TaskFailedException if the task failed on the worker
   * @throws WarrenException if there is no result for another reason; see its subclasses
   * @throws InterruptedException if interrupted while waiting; the task continues
   */
  @Nullable R get() throws InterruptedException;

  /**
   * Waits for the result up to a timeout. After a timeout the task continues, and a later call may
   * succeed.
   *
   * @param timeout longest wait; zero or negative does not wait
   * @throws TimeoutException if there is no result in time; the message gives the task's last known
   *     state
   * @throws WarrenException for the same reasons as {@link #get()}
   * @throws InterruptedException if interrupted while waiting; the task continues
   */
  @Nullable R get(Duration timeout) throws InterruptedException, TimeoutException;

  /**
   * Waits until the handle is ready, up to a timeout. Does not throw the task's failure.
   *
   * @param timeout longest wait; zero or negative does not wait
   * @return whether the handle is ready
   * @throws InterruptedException if interrupted while waiting; the task continues
   */
  boolean await(Duration timeout) throws InterruptedException;

  /** Returns whether there is a value or a failure. Never blocks. */
  boolean isReady();

  /**
   * Returns whether the task succeeded. Never blocks.
   *
   * @throws IllegalStateException if the handle is not ready
   */
  boolean isSuccessful();

  /**
   * Returns the latest known progress: what the task reported, or how many items of a map are done.
   * Never blocks.
   */
  Progress progress();

  /**
   * Cancels the task. Never blocks. The handle fails at once with {@link
   * WarrenException.TaskRevokedException}.
   *
   * <p>In the background, the client notifies all workers. A worker does not begin a cancelled
   * task, and interrupts a running one. A disconnected worker reads the cancellation when it
   * reconnects, before it takes tasks. The broker keeps cancellations for 100 days, and at most the
   * latest hundreds of thousands.
   *
   * <p>If the broker is unavailable for two minutes, the client gives up notifying the workers, and
   * the task may run.
   *
   * @return whether this call made the handle fail; false if the handle had already ended
   */
  boolean cancel();

  /**
   * Returns a future that completes when the broker has accepted the task. After that, the task
   * survives this process. If the broker does not accept the task, the future fails, for instance
   * with {@link WarrenException.QueueFullException}. A map sends its items as it goes, so it may be
   * accepted only near its end.
   */
  CompletableFuture<Void> acceptance();

  /**
   * Returns the result as a future. Completing or cancelling the returned future does not affect
   * this handle. Dependent stages may block: other futures then complete on other threads.
   */
  CompletableFuture<R> toCompletableFuture();
}
