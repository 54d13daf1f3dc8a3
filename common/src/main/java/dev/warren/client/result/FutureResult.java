package dev.warren.client.result;

import dev.warren.AsyncResult;
import dev.warren.Callbacks;
import dev.warren.WarrenException;
import dev.warren.WarrenException.TaskFailedException;
import dev.warren.concurrent.TaskWaits;
import dev.warren.logging.ErrorText;
import dev.warren.wire.codec.Causes;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The base class of all handles. The first value or failure ends a handle. The handle then calls
 * its callback, and only after that becomes ready.
 */
public abstract class FutureResult<R> implements AsyncResult<R> {

  private final String id;
  private final Callbacks<? super R> callbacks;
  private final CallbackRunner runner;
  private final CompletableFuture<Void> accepted = new CompletableFuture<>();
  private final CompletableFuture<R> result = new CompletableFuture<>();
  private final AtomicBoolean ended = new AtomicBoolean();

  protected FutureResult(String id, Callbacks<? super R> callbacks, CallbackRunner runner) {
    this.id = id;
    this.callbacks = callbacks;
    this.runner = runner;
  }

  /** Describes the handle and its state, for the message of a timeout. */
  protected abstract String whereabouts();

  /** Returns the queues of the tasks that the handle waits for, as far as they are known. */
  protected abstract Set<String> awaitedQueues();

  // --- ending ----------------------------------------------------------------------------------

  protected final void accepted() {
    accepted.complete(null);
  }

  final boolean isAccepted() {
    return accepted.isDone();
  }

  /** Ends the handle with a value. Returns whether this was the first end. */
  public final boolean succeed(@Nullable R value) {
    if (!ended.compareAndSet(false, true)) {
      return false;
    }
    accepted.complete(null);
    Consumer<? super R> callback = callbacks.onSuccess();
    if (callback == null) {
      result.complete(value);
    } else {
      runner.run(
          () -> callback.accept(value),
          () -> result.complete(value),
          why ->
              result.completeExceptionally(
                  new WarrenException(
                      "task %s has succeeded, but its callback was not called: %s"
                          .formatted(id, why))));
    }
    return true;
  }

  /** Ends the handle with a failure. Returns whether this was the first end. */
  public final boolean fail(WarrenException failure) {
    if (!ended.compareAndSet(false, true)) {
      return false;
    }
    accepted.completeExceptionally(failure);
    Consumer<? super WarrenException> callback = callbacks.onFailure();
    if (callback == null) {
      result.completeExceptionally(failure);
    } else {
      runner.run(
          () -> callback.accept(failure),
          () -> result.completeExceptionally(failure),
          why -> result.completeExceptionally(failure));
    }
    return true;
  }

  /**
   * Returns whether the outcome is known. The handle becomes ready once its callback has returned.
   */
  public final boolean hasEnded() {
    return ended.get();
  }

  /**
   * Returns a future that completes when the handle is ready. Only this class may complete the
   * future.
   */
  public final CompletableFuture<R> future() {
    return result;
  }

  // --- AsyncResult -----------------------------------------------------------------------------

  @Override
  public final String id() {
    return id;
  }

  @Override
  public final @Nullable R get() throws InterruptedException {

    try {
      return result.isDone() ? result.get() : await(Long.MAX_VALUE);
    } catch (TimeoutException e) {
      throw new IllegalStateException("a wait without a limit has ended", e);
    } catch (ExecutionException e) {
      throw unwrapped(e);
    }
  }

  @Override
  public final @Nullable R get(Duration timeout) throws InterruptedException, TimeoutException {

    try {
      return await(Math.max(0, TimeUnit.NANOSECONDS.convert(timeout)));
    } catch (ExecutionException e) {
      throw unwrapped(e);
    } catch (TimeoutException e) {
      throw new TimeoutException("no result after %s: %s".formatted(timeout, whereabouts()));
    }
  }

  @Override
  public final boolean await(Duration timeout) throws InterruptedException {

    try {
      await(Math.max(0, TimeUnit.NANOSECONDS.convert(timeout)));
      return true;
    } catch (ExecutionException e) {
      return true;
    } catch (TimeoutException e) {
      return false;
    }
  }

  @SuppressWarnings("try") // the wait is only closed
  private @Nullable R await(long nanos)
      throws InterruptedException, ExecutionException, TimeoutException {
    try (TaskWaits.Wait waiting = TaskWaits.awaiting(this::awaitedQueues)) {
      return nanos == Long.MAX_VALUE ? result.get() : result.get(nanos, TimeUnit.NANOSECONDS);
    }
  }

  @Override
  public final boolean isReady() {
    return result.isDone();
  }

  @Override
  public final boolean isSuccessful() {
    if (!result.isDone()) {
      throw new IllegalStateException("not ready: " + whereabouts());
    }
    return !result.isCompletedExceptionally();
  }

  @Override
  public final CompletableFuture<Void> acceptance() {
    return accepted.copy();
  }

  /** As {@link #acceptance}, without a copy: the caller must not complete it. */
  public final CompletableFuture<Void> acceptedFuture() {
    return accepted;
  }

  @Override
  public final CompletableFuture<R> toCompletableFuture() {

    if (result.isDone()) {
      return result.copy();
    }
    CompletableFuture<R> future = new AwaitedFuture<>(() -> AwaitedFuture.queuesOf(this));
    var unused =
        result.whenCompleteAsync(
            (value, failure) -> {
              if (failure == null) {
                future.complete(value);
              } else {
                future.completeExceptionally(new CompletionException(failure));
              }
            },
            runner::runStages);
    return future;
  }

  /** Returns what a future of a handle has failed with, or what a sender has thrown. */
  public static WarrenException failureOf(Throwable thrown) {
    Throwable cause = Causes.unwrap(thrown);
    return cause instanceof WarrenException known
        ? known
        : new WarrenException("the task could not be submitted: " + ErrorText.of(cause), cause);
  }

  private static WarrenException unwrapped(ExecutionException e) {
    return e.getCause() instanceof WarrenException failure
        ? askedForHere(failure)
        : new WarrenException("the handle failed", e.getCause());
  }

  /**
   * Gives a failure from a worker the stack trace of the caller that asks for the result. The
   * worker's own trace remains the cause.
   */
  static WarrenException askedForHere(WarrenException failure) {
    if (failure instanceof TaskFailedException) {
      failure.setStackTrace(new Throwable().getStackTrace());
    }
    return failure;
  }
}
