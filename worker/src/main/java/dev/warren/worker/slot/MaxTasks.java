package dev.warren.worker.slot;

import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/**
 * Limits how many tasks a worker may begin. A message counts as one task, whatever its content.
 * Thread-safe.
 *
 * <p>Exactly {@code most} calls of {@link #begin} return true.
 */
public final class MaxTasks {

  private final @Nullable Integer most;
  private final Runnable beforeLast;
  private final AtomicInteger begun = new AtomicInteger();

  /**
   * @param most the limit; null for none
   * @param beforeLast runs once, in the call of {@link #begin} that admits the last task
   */
  public MaxTasks(@Nullable Integer most, Runnable beforeLast) {
    this.most = most;
    this.beforeLast = beforeLast;
  }

  /** Whether one more task may begin. */
  public boolean begin() {
    if (most == null) {
      return true;
    }
    int number = begun.updateAndGet(n -> Math.min(n, most) + 1);
    if (number == most) {
      beforeLast.run();
    }
    return number <= most;
  }
}
