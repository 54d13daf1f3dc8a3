package dev.warren.test.rig;

import dev.warren.AsyncResult;
import dev.warren.Progress;
import dev.warren.client.stored.GuardedHandle;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/** A handle that runs what is due when somebody waits for it, because nothing else would. */
final class ProbeResult<R> implements AsyncResult<R>, GuardedHandle {
  private final AsyncResult<R> handle;
  private final Drain drain;
  private final BooleanSupplier needsNoTask;
  private final BooleanSupplier hasFinished;

  /**
   * @param needsNoTask whether the handle will end by itself; is asked while all is quiet
   * @param hasFinished whether its task has finished, although the handle may not know yet
   */
  ProbeResult(
      AsyncResult<R> handle,
      Drain drain,
      BooleanSupplier needsNoTask,
      BooleanSupplier hasFinished) {
    this.handle = handle;
    this.drain = drain;
    this.needsNoTask = needsNoTask;
    this.hasFinished = hasFinished;
  }

  static void awaitEnd(AsyncResult<?> handle) {
    Patience.await("the result of task " + handle.id() + " arrives", handle::isReady);
  }

  @Override
  public String id() {
    return handle.id();
  }

  @Override
  public @Nullable R get() throws InterruptedException {
    if (!await(Duration.ZERO)) {
      throw new AssertionError(waiting());
    }
    return handle.get();
  }

  @Override
  public @Nullable R get(Duration timeout) throws InterruptedException, TimeoutException {
    if (!await(timeout)) {
      throw new TimeoutException(waiting());
    }
    return handle.get();
  }

  private String waiting() {
    return "task %s has no result, and nothing is due: it waits for a later time (advance the probe), or in a queue that this application does not consume"
        .formatted(id());
  }

  @Override
  public boolean await(Duration timeout) {
    AtomicBoolean ends = new AtomicBoolean(handle.isReady());
    if (!ends.get()) {
      drain.until(() -> {
        ends.set(handle.isReady() || needsNoTask.getAsBoolean());
        return ends.get();
      });
    }
    if (ends.get()) {
      awaitEnd(handle);
    }
    return handle.isReady();
  }

  @Override
  public boolean isReady() {
    if (!handle.isReady() && hasFinished.getAsBoolean()) {
      awaitEnd(handle);
    }
    return handle.isReady();
  }

  @Override
  public boolean isSuccessful() {
    var _ = isReady();
    return handle.isSuccessful();
  }

  @Override
  public Progress progress() {
    return handle.progress();
  }

  @Override
  public void beforeCancel(Runnable guard) {
    if (handle instanceof GuardedHandle stored) {
      stored.beforeCancel(guard);
    }
  }

  @Override
  public boolean cancel() {
    return handle.cancel();
  }

  @Override
  public CompletableFuture<Void> acceptance() {
    return handle.acceptance();
  }

  @Override
  public CompletableFuture<R> toCompletableFuture() {
    return handle.toCompletableFuture();
  }
}
