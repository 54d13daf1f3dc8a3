package dev.warren.concurrent;

import dev.warren.time.Deadline;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.DoubleSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Decides when the items that wait for a shared message or commit are enough. Items that have
 * travelled together tend to return together, within moments. Sending the first of them at once
 * would split the group at each hop, and each part costs a message and a commit. So the sender
 * waits briefly for as many items as there were the last time. An item that was alone then does not
 * wait.
 *
 * <p>Not thread-safe: the sender's lock guards it, or its only thread.
 */
public final class Gathering {

  /** The longest wait where callers wait for the outcome, and nothing else does. */
  public static final Duration FOR_CALLERS = Duration.ofMillis(5);

  private static final Duration FOR_EACH = Duration.ofNanos(500_000);
  private static final int MOST = 100;

  private final Duration longest;
  private final DoubleSupplier factor;

  private int expected = 1;
  private @Nullable ScheduledFuture<?> wait;

  /** Begins without a wait. */
  public Gathering(Duration longest) {
    this(longest, () -> 1);
  }

  /**
   * @param factor stretches each wait, also the longest one
   */
  public Gathering(Duration longest, DoubleSupplier factor) {
    this.longest = longest;
    this.factor = factor;
  }

  /** Notes how many items a batch had that has just ended, and how many wait behind it. */
  public void ended(int items, int waiting) {
    expected = Math.min(MOST, items + waiting);
  }

  private long patienceNanos(int waiting) {
    long usual = Math.min(longest.toNanos(), FOR_EACH.toNanos() * (expected - waiting));
    return usual <= 0 ? 0 : (long) (usual * factor.getAsDouble());
  }

  /** Whether to send the items that wait now. If not, the timer will run {@code askAgain}. */
  public boolean isEnough(int waiting, ScheduledExecutorService timer, Runnable askAgain) {
    if (wait != null) {
      if (waiting < expected && wait.getDelay(TimeUnit.NANOSECONDS) > 0) {
        return false;
      }
      wait.cancel(false);
      wait = null;
    } else if (waiting < expected) {
      try {
        wait = timer.schedule(askAgain, patienceNanos(waiting), TimeUnit.NANOSECONDS);
        return false;
      } catch (RejectedExecutionException e) {
        return true; // the process stops
      }
    }
    return true;
  }

  /** Blocks until a batch has enough items from a queue. An interrupt ends that, and stays set. */
  public <T> void fill(List<T> batch, BlockingQueue<T> waiting) {
    Deadline end = Deadline.inNanos(patienceNanos(batch.size()));
    try {
      while (batch.size() < expected) {
        T next = waiting.poll(end.leftNanos(), TimeUnit.NANOSECONDS);
        if (next == null) {
          return;
        }
        batch.add(next);
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}
