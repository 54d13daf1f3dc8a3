package dev.warren.rabbit.connection;

import java.time.Duration;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Decides when the items that wait for a shared message are enough. Items that have travelled
 * together tend to return together, within moments. Sending the first of them at once would split
 * the group at each hop, and each part costs a message and a commit. So the sender waits briefly
 * for as many items as there were the last time. An item that was alone then does not wait.
 *
 * <p>Not thread-safe: the sender's lock guards it.
 */
public final class Gathering {

  private static final Duration FOR_EACH = Duration.ofNanos(500_000);
  private static final int MOST = 100;

  private final Duration longest;
  private final Supplier<ScheduledExecutorService> timer;
  private final Runnable askAgain;

  private int expected = 1;
  private @Nullable ScheduledFuture<?> wait;

  /**
   * Begins without a wait.
   *
   * @param askAgain runs on the timer when a wait is over
   */
  public Gathering(Duration longest, Supplier<ScheduledExecutorService> timer, Runnable askAgain) {
    this.longest = longest;
    this.timer = timer;
    this.askAgain = askAgain;
  }

  /** Notes how many items a message had that has just ended, and how many wait behind it. */
  public void ended(int items, int waiting) {
    expected = Math.min(MOST, items + waiting);
  }

  /** Whether to send the items that wait now. If not, {@code askAgain} will run. */
  public boolean isEnough(int waiting) {
    if (waiting < expected && wait == null) {
      long nanos = Math.min(longest.toNanos(), FOR_EACH.toNanos() * (expected - waiting));
      try {
        wait = timer.get().schedule(askAgain, nanos, TimeUnit.NANOSECONDS);
        return false;
      } catch (RejectedExecutionException e) {
        return true; // the process stops
      }
    }
    if (wait != null) {
      if (waiting < expected && wait.getDelay(TimeUnit.NANOSECONDS) > 0) {
        return false;
      }
      wait.cancel(false);
      wait = null;
    }
    return true;
  }
}
