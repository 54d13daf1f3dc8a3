package dev.warren.test.memory;

import dev.warren.AsyncResult;
import dev.warren.Callbacks;
import dev.warren.Progress;
import dev.warren.WarrenException;
import dev.warren.WarrenException.TaskRevokedException;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeoutException;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** A handle that runs what is due when somebody waits for it, because nothing else would. */
final class MemoryResult<R> implements AsyncResult<R> {

  private final String id;
  private final CompletableFuture<R> result;
  private final CompletableFuture<Void> accepted = new CompletableFuture<>();
  private final Consumer<BooleanSupplier> drainUntil;
  private final Runnable revoke;
  private volatile Supplier<Progress> progress = () -> Progress.UNKNOWN;

  MemoryResult(
      String id,
      CompletableFuture<R> result,
      Consumer<BooleanSupplier> drainUntil,
      Runnable revoke) {
    this.id = id;
    this.result = result;
    this.drainUntil = drainUntil;
    this.revoke = revoke;
    WarrenException refusal =
        result.isCompletedExceptionally()
            ? result.handle((value, failure) -> cause(failure)).join()
            : null;
    if (refusal == null) {
      accepted.complete(null);
    } else {
      accepted.completeExceptionally(refusal);
    }
  }

  static WarrenException cause(Throwable failure) {
    Throwable cause =
        failure instanceof CompletionException
            ? Objects.requireNonNull(failure.getCause())
            : failure;
    return cause instanceof WarrenException known
        ? known
        : new WarrenException("the handle failed", cause);
  }

  MemoryResult<R> reporting(Supplier<Progress> latest) {
    progress = latest;
    return this;
  }

  MemoryResult<R> calling(Callbacks<? super R> callbacks) {
    var unused =
        result.whenComplete(
            (value, failure) -> {
              if (failure == null && callbacks.onSuccess() != null) {
                callbacks.onSuccess().accept(value);
              } else if (failure != null && callbacks.onFailure() != null) {
                callbacks.onFailure().accept(cause(failure));
              }
            });
    return this;
  }

  @Override
  public String id() {
    return id;
  }

  @Override
  public @Nullable R get() {
    if (!await(Duration.ZERO)) {
      throw new AssertionError(waiting());
    }
    try {
      return result.join();
    } catch (CompletionException e) {
      throw cause(e);
    }
  }

  @Override
  public @Nullable R get(Duration timeout) throws TimeoutException {
    if (!await(timeout)) {
      throw new TimeoutException(waiting());
    }
    return get();
  }

  private String waiting() {
    return "task %s has no result, and nothing is due: it waits for a later time (advance the probe), or in a queue that this application does not consume"
        .formatted(id);
  }

  @Override
  public boolean await(Duration timeout) {
    drainUntil.accept(result::isDone);
    return result.isDone();
  }

  @Override
  public boolean isReady() {
    return result.isDone();
  }

  @Override
  public boolean isSuccessful() {
    if (!result.isDone()) {
      throw new IllegalStateException("not ready: task " + id);
    }
    return !result.isCompletedExceptionally();
  }

  @Override
  public Progress progress() {
    return progress.get();
  }

  @Override
  public boolean cancel() {
    boolean isFirst =
        result.completeExceptionally(new TaskRevokedException(id, "cancelled by its caller"));
    if (isFirst) {
      revoke.run();
    }
    return isFirst;
  }

  @Override
  public CompletableFuture<Void> acceptance() {
    return accepted.copy();
  }

  @Override
  public CompletableFuture<R> toCompletableFuture() {
    return result.copy();
  }
}
