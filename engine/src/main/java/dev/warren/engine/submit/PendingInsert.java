package dev.warren.engine.submit;

import dev.warren.engine.task.StoredTask;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Predicate;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.springframework.util.ReflectionUtils;

/**
 * The insert of a task, which the first thread that needs it runs. Thread-safe; the database's
 * timeouts bound each wait.
 */
@NullMarked
final class PendingInsert {

  private final StoredTask task;
  private final Predicate<StoredTask> insert;
  private final AtomicBoolean isTaken = new AtomicBoolean();

  /** Completes with the insert's failure, or with null. */
  private final CompletableFuture<@Nullable Throwable> end = new CompletableFuture<>();

  PendingInsert(StoredTask task, Predicate<StoredTask> insert) {
    this.task = task;
    this.insert = insert;
  }

  StoredTask task() {
    return task;
  }

  /**
   * Inserts the task in this state, or waits for the thread that was first. Returns whether this
   * call has stored it. Never throws.
   */
  boolean run(StoredTask state) {
    if (isTaken.getAndSet(true)) {
      var unused = end.join();
      return false;
    }
    try {
      boolean isNew = insert.test(state);
      end.complete(null);
      return isNew;
    } catch (Throwable e) {
      end.complete(e);
      return false;
    }
  }

  /**
   * Leaves the insert to other threads for a time, and then runs it. Throws its failure.
   *
   * @return whether another thread has taken it
   */
  boolean await(Duration time) {
    try {
      var unused = end.get(time.toNanos(), TimeUnit.NANOSECONDS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } catch (ExecutionException | TimeoutException e) {
      // Either nobody has come, or the commit takes longer.
    }
    boolean wasTaken = !run(task);
    Throwable failure = end.join();
    if (failure != null) {
      ReflectionUtils.rethrowRuntimeException(failure);
    }
    return wasTaken;
  }
}
