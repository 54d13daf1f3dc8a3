package dev.warren.worker.autoconfigure;

import dev.warren.AsyncResult;
import dev.warren.StoredTasks;
import dev.warren.TaskId;
import dev.warren.WarrenException;
import dev.warren.WarrenException.TaskRevokedException;
import dev.warren.client.result.AwaitedFuture;
import dev.warren.client.result.StageExecutor;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/**
 * What a call of a stored method returns. Thread-safe.
 *
 * <ol>
 *   <li><b>I1</b> It completes with its task, or with the rollback of the caller's transaction.
 *   <li><b>I2</b> A task runs only after that transaction, so a wait inside it could never end. It
 *       is refused. A wait through another future, as of {@code allOf}, ends once the caller has
 *       been blocked in it for {@link #OPEN}. The transaction then cannot commit, so the task never
 *       runs.
 *   <li><b>I3</b> Dependent stages may block: they hold up no other future.
 * </ol>
 */
final class StoredFuture<T> extends AwaitedFuture<T> {

  private static final Duration OPEN = Duration.ofMinutes(1);

  private static final StageExecutor STAGES = new StageExecutor();

  /** What a future shares with its dependent stages. */
  private static final class Origin implements TransactionSynchronization {
    final TaskId<?> id;
    final Thread caller = Thread.currentThread();
    final CompletableFuture<Integer> transaction = new CompletableFuture<>();
    volatile @Nullable AsyncResult<?> handle; // written by the caller

    Origin(TaskId<?> id) {
      this.id = id;
    }

    @Override
    public void beforeCommit(boolean isReadOnly) {
      if (transaction.isCompletedExceptionally()) {
        throw stillOpen();
      }
    }

    @Override
    public void afterCommit() {
      transaction.complete(STATUS_COMMITTED);
    }

    @Override
    public void afterCompletion(int status) {
      transaction.complete(status);
    }

    /** After the outbox has heard of the commit, and before the application's callbacks. */
    @Override
    public int getOrder() {
      return HIGHEST_PRECEDENCE + 1;
    }

    IllegalStateException stillOpen() {
      return new IllegalStateException(
          "task %s runs only after its caller's transaction, which is still open; wait for its result after the commit"
              .formatted(id));
    }
  }

  private final Origin origin;

  private StoredFuture(Origin origin) {
    super(() -> queuesOf(origin.handle));
    this.origin = origin;
  }

  /**
   * Returns the future of a task that this thread has just enqueued.
   *
   * @param waitsForCommit whether the task is part of this thread's transaction
   */
  static <T> CompletableFuture<T> of(TaskId<T> id, StoredTasks tasks, boolean waitsForCommit) {
    return of(id, tasks, waitsForCommit, OPEN);
  }

  static <T> CompletableFuture<T> of(
      TaskId<T> id, StoredTasks tasks, boolean waitsForCommit, Duration timeLimit) {
    Origin origin = new Origin(id);
    StoredFuture<T> future = new StoredFuture<>(origin);
    if (waitsForCommit) {
      TransactionSynchronizationManager.registerSynchronization(origin);
      future.watchCaller(timeLimit, null);
    } else {
      origin.afterCommit();
    }
    var _ =
        origin.transaction.whenComplete((status, timeout) -> {
          if (timeout != null) {
            future.end(null, origin.stillOpen());
          } else if (status == TransactionSynchronization.STATUS_ROLLED_BACK) {
            future.end(
                null, new TaskRevokedException(id.toString(), "its transaction rolled back"));
          } else {
            future.follow(id, tasks);
          }
        });
    return future;
  }

  /**
   * Looks at the caller at each interval, until its transaction ends (I2).
   *
   * @param before the wait for a future that the caller was in at the last look, or null
   */
  private void watchCaller(Duration interval, @Nullable Object before) {
    var _ =
        origin
            .transaction
            .copy()
            .orTimeout(interval.toMillis(), TimeUnit.MILLISECONDS)
            .whenComplete((status, timeout) -> {
              if (origin.transaction.isDone()) {
                return;
              }
              Object wait =
                  getNumberOfDependents() > 0
                          && LockSupport.getBlocker(origin.caller)
                              instanceof AsynchronousCompletionTask waiting
                      ? waiting
                      : null;
              if (wait != null && wait.equals(before)) {
                origin.transaction.completeExceptionally(origin.stillOpen());
              } else {
                watchCaller(interval, wait);
              }
            });
  }

  private void follow(TaskId<T> id, StoredTasks tasks) {
    try {
      AsyncResult<T> handle = tasks.result(id);
      origin.handle = handle;
      var _ = handle.toCompletableFuture().whenComplete(this::end);
    } catch (WarrenException | IllegalStateException e) {
      end(null, e);
    }
  }

  private void end(@Nullable T value, @Nullable Throwable failure) {
    STAGES.execute(() -> {
      if (failure == null) {
        complete(value);
      } else {
        completeExceptionally(failure);
      }
    });
  }

  @Override
  public <U> CompletableFuture<U> newIncompleteFuture() {
    return new StoredFuture<>(origin);
  }

  @Override
  protected void beforeWaiting() {
    if (!isDone() && !origin.transaction.isDone() && origin.caller.equals(Thread.currentThread())) {
      throw origin.stillOpen();
    }

    AsyncResult<?> handle = origin.handle;
    try {
      if (handle != null) {
        var _ = handle.await(Duration.ZERO); // the test kit runs tasks for those who wait
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}
