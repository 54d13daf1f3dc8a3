package dev.warren.worker.step;

import dev.warren.concurrent.DeferredInterrupts;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Interrupts the thread that has created it, at the time limit of a step's try. Thread-safe. No
 * interrupt comes after {@link #end}.
 */
final class StepTimer {
  private final Thread thread = Thread.currentThread();
  private final CompletableFuture<Boolean> ended = new CompletableFuture<>();
  private boolean hasPassed; // guarded by this, as is the next
  private boolean isOver;

  /**
   * @param limit null for none
   */
  StepTimer(@Nullable Duration limit) {
    if (limit != null) {
      var _ =
          ended.completeOnTimeout(false, limit.toNanos(), TimeUnit.NANOSECONDS).thenRun(this::pass);
    }
  }

  private synchronized void pass() {
    if (!isOver) {
      hasPassed = true;
      DeferredInterrupts.send(thread);
    }
  }

  /**
   * Returns whether the limit has passed, and clears its interrupt unless that is also meant for
   * the task.
   */
  synchronized boolean end(StepHost task) {
    if (!isOver && hasPassed && Thread.interrupted() && task.isAskedToEnd()) {
      thread.interrupt();
    }
    isOver = true;
    ended.complete(true);
    return hasPassed;
  }
}
