package dev.warren.queue;

import dev.warren.WarrenException;
import dev.warren.time.Deadline;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;

/** Ways to wait for an answer from another thread. */
final class Waits {

  private Waits() {}

  /** A wait that can be started again after an interrupt, and then continues. */
  @FunctionalInterface
  interface Wait<R extends @Nullable Object> {
    R run() throws InterruptedException;
  }

  /** Waits in spite of interrupts, and restores the flag at the end. */
  static <R extends @Nullable Object> R uninterruptibly(Wait<R> wait) {
    boolean interrupted = false;
    try {
      while (true) {
        try {
          return wait.run();
        } catch (InterruptedException e) {
          interrupted = true;
        }
      }
    } finally {
      if (interrupted) {
        Thread.currentThread().interrupt();
      }
    }
  }

  /** Returns the answer, or throws the {@link WarrenException} that came in its place. */
  static <R extends @Nullable Object> R get(CompletableFuture<R> answer, Deadline limit)
      throws InterruptedException, TimeoutException {
    try {
      return answer.get(limit.leftNanos(), TimeUnit.NANOSECONDS);
    } catch (ExecutionException e) {
      throw e.getCause() instanceof WarrenException known
          ? known
          : new WarrenException("the call failed: " + e.getCause(), e.getCause());
    }
  }

  /** As above, without a limit. */
  static <R extends @Nullable Object> R get(CompletableFuture<R> answer)
      throws InterruptedException {
    try {
      return get(answer, Deadline.NEVER);
    } catch (TimeoutException e) {
      throw new AssertionError("a wait without a limit has timed out", e);
    }
  }
}
