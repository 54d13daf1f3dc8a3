package dev.warren.worker.autoconfigure;

import dev.warren.AsyncResult;
import dev.warren.StoredTasks;
import dev.warren.TaskId;
import dev.warren.WarrenException;
import dev.warren.WarrenException.TaskRevokedException;
import dev.warren.client.result.OpenHandles;
import dev.warren.client.result.StageExecutor;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/**
 * What a call of a stored method returns. Thread-safe.
 *
 * <ol>
 *   <li><b>I1</b> It completes with its task, or with the rollback of the caller's transaction.
 *   <li><b>I2</b> A task runs only after that transaction, so a wait inside it could never end. It
 *       is refused. A wait that this class cannot see, as for {@code allOf}, ends after {@link
 *       #OPEN}.
 *   <li><b>I3</b> Dependent stages may block: they hold up no other future.
 * </ol>
 */
final class StoredFuture<T> extends CompletableFuture<T> {

  private static final Duration OPEN = Duration.ofMinutes(1);
  private static final Logger log = LoggerFactory.getLogger(StoredFuture.class);
  private static final StageExecutor STAGES = new StageExecutor();

  /** What a future shares with its dependent stages. */
  private static final class Origin implements TransactionSynchronization {
    final TaskId<?> id;
    final Thread caller = Thread.currentThread();
    final Executor stages = OpenHandles.propagate(STAGES);
    final CompletableFuture<Integer> transaction = new CompletableFuture<>();
    volatile @Nullable AsyncResult<?> handle; // written by the caller

    Origin(TaskId<?> id) {
      this.id = id;
    }

    @Override
    public void afterCommit() {
      transaction.complete(STATUS_COMMITTED);
      if (transaction.isCompletedExceptionally()) {
        log.warn(
            "Task {} runs, although its future has failed because the transaction stayed open for too long. In such a transaction, enqueue a typed call, and ask for tasks.result(id) after the commit",
            id);
      }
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
    } else {
      origin.afterCommit();
    }
    var unused =
        origin
            .transaction
            .orTimeout(timeLimit.toSeconds(), TimeUnit.SECONDS)
            .whenComplete(
                (status, timeout) -> {
                  if (timeout != null) {
                    future.end(null, origin.stillOpen());
                  } else if (status == TransactionSynchronization.STATUS_ROLLED_BACK) {
                    future.end(
                        null,
                        new TaskRevokedException(id.toString(), "its transaction rolled back"));
                  } else {
                    future.follow(id, tasks);
                  }
                });
    return future;
  }

  private void follow(TaskId<T> id, StoredTasks tasks) {
    try {
      AsyncResult<T> handle = OpenHandles.wrappedBy(this, () -> tasks.result(id));
      origin.handle = handle;
      var unused = handle.toCompletableFuture().whenComplete(this::end);
    } catch (WarrenException | IllegalStateException e) {
      end(null, e);
    }
  }

  private void end(@Nullable T value, @Nullable Throwable failure) {
    origin.stages.execute(
        () -> {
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
  public T get() throws InterruptedException, ExecutionException {
    beforeWaiting();
    return super.get();
  }

  @Override
  public T get(long timeout, TimeUnit unit)
      throws InterruptedException, ExecutionException, TimeoutException {
    beforeWaiting();
    return super.get(timeout, unit);
  }

  @Override
  public T join() {
    beforeWaiting();
    return super.join();
  }

  private void beforeWaiting() {
    if (!isDone() && !origin.transaction.isDone() && origin.caller.equals(Thread.currentThread())) {
      throw origin.stillOpen();
    }
    OpenHandles.awaitsStage(this);
    AsyncResult<?> handle = origin.handle;
    try {
      if (handle != null) {
        var unused = handle.await(Duration.ZERO); // the test kit runs tasks for those who wait
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}
