package dev.warren.engine.api;

import dev.warren.engine.accept.Submitted;
import dev.warren.engine.result.TaskWatch;
import dev.warren.engine.result.Watch;
import dev.warren.engine.task.StoredTask;
import dev.warren.time.Deadline;
import java.time.Duration;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * The task of a caller who submits it and waits for its end in one request. The watch begins before
 * the task can run, so no read of the database is needed.
 */
final class AwaitedTask implements Watch.Listener<StoredTask> {

  private final TaskWatch watch;
  private final Duration wait;
  private final Deadline deadline;

  /** The finished task, or what is known of it when the wait is over. */
  private final CompletableFuture<@Nullable StoredTask> latest = new CompletableFuture<>();

  private volatile @Nullable StoredTask changed;
  private volatile Watch<StoredTask>.@Nullable Registration registration;

  AwaitedTask(TaskWatch watch, Duration wait) {
    this.watch = watch;
    this.wait = wait;
    this.deadline = Deadline.in(wait);
  }

  /**
   * Begins to watch the task, unless the caller does not wait.
   *
   * @throws Watch.TooManyWaitersException if no more callers may wait
   */
  void watch(UUID id) {
    if (!wait.isZero()) {
      registration = watch.register(id, wait, this);
    }
  }

  /** The accepted task, once it has finished or the wait is over. */
  CompletableFuture<Submitted> finished(CompletableFuture<Submitted> submitted) {
    if (wait.isZero()) {
      return submitted;
    }
    return submitted
        .whenComplete((done, failure) -> {
          if (done == null || done.repeated()) {
            cancel(); // no task with the watched id will exist
          }
        })
        .thenCompose(this::finished);
  }

  private CompletableFuture<Submitted> finished(Submitted accepted) {
    StoredTask task = accepted.task();
    if (accepted.repeated()) {
      try {
        registration = watch.register(task.id(), deadline.left(), this);
      } catch (Watch.TooManyWaitersException e) {
        return CompletableFuture.completedFuture(accepted);
      }
    }
    Watch<StoredTask>.Registration current = registration;
    if (current != null) {
      current.offer(task);
    }
    return latest.thenApply(
        last -> last == null ? accepted : new Submitted(last, accepted.repeated()));
  }

  /** Ends the watch. Idempotent. */
  void cancel() {
    Watch<StoredTask>.Registration current = registration;
    if (current != null) {
      current.cancel();
    }
  }

  @Override
  public void onChange(StoredTask task, boolean isLast) {
    changed = task;
    if (isLast) {
      latest.complete(task);
    }
  }

  @Override
  public void onEnd() {
    latest.complete(changed);
  }
}
