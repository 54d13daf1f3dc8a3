package dev.warren.client.result;

import dev.warren.AsyncResult;
import dev.warren.Callbacks;
import dev.warren.WarrenException;
import dev.warren.WarrenException.TaskFailedException;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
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
  private volatile BooleanSupplier hasWaiter = () -> true; // written once, by the caller
  private volatile boolean isAskedFor; // written by callers; the feeder of a chord adds stages, too

  protected FutureResult(String id, Callbacks<? super R> callbacks, CallbackRunner runner) {
    this.id = id;
    this.callbacks = callbacks;
    this.runner = runner;
  }

  /** Describes the handle and its state, for the message of a timeout. */
  protected abstract String whereabouts();

  /**
   * Notes that only the caller adds waiters and stages from now on. Without one, and without a
   * callback, nobody waits for the result.
   *
   * @param isPoolRunning once it is not, the caller may wait in the pool's join
   */
  public final void passesToCaller(BooleanSupplier isPoolRunning) {
    if (callbacks.isEmpty()) {
      int own = result.getNumberOfDependents();
      hasWaiter =
          () ->
              (isAskedFor && result.getNumberOfDependents() > own)
                  || (!accepted.isDone() && accepted.getNumberOfDependents() > 0)
                  || !isPoolRunning.getAsBoolean();
    }
  }

  final boolean mayBeAwaited() {
    return hasWaiter.getAsBoolean();
  }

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
      runner.run(() -> callback.accept(value), () -> result.complete(value));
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
      runner.run(() -> callback.accept(failure), () -> result.completeExceptionally(failure));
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
    isAskedFor = true;
    try {
      return result.get();
    } catch (ExecutionException e) {
      throw unwrapped(e);
    }
  }

  @Override
  public final @Nullable R get(Duration timeout) throws InterruptedException, TimeoutException {
    isAskedFor = true;
    try {
      return result.get(Math.max(0, TimeUnit.NANOSECONDS.convert(timeout)), TimeUnit.NANOSECONDS);
    } catch (ExecutionException e) {
      throw unwrapped(e);
    } catch (TimeoutException e) {
      throw new TimeoutException("no result after %s: %s".formatted(timeout, whereabouts()));
    }
  }

  @Override
  public final boolean await(Duration timeout) throws InterruptedException {
    isAskedFor = true;
    try {
      result.get(Math.max(0, TimeUnit.NANOSECONDS.convert(timeout)), TimeUnit.NANOSECONDS);
      return true;
    } catch (ExecutionException e) {
      return true;
    } catch (TimeoutException e) {
      return false;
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
    isAskedFor = true;
    return result.isDone()
        ? result.copy()
        : result.whenCompleteAsync(
            (value, failure) -> {}, OpenHandles.propagate(runner::runStages));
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
