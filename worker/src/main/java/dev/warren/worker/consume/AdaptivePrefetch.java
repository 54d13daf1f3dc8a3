package dev.warren.worker.consume;

import java.time.Duration;

/**
 * Measures how long tasks take, and derives how many tasks to prefetch for all slots. Slots then do
 * not wait for their next task. Thread-safe.
 *
 * <p>Without this, a slot is idle for some milliseconds after each task: until the reply is
 * confirmed, the task acknowledged and the next task here. So the worker prefetches as many tasks
 * as all slots run in that time. No task waits here for much longer, while another worker may be
 * idle. With the shortest tasks the broker itself is busy, and the next tasks take longer to
 * arrive.
 */
public final class AdaptivePrefetch {

  /** How long a slot waits for a task that was not prefetched. */
  private static final long WAIT = Duration.ofMillis(5).toNanos();

  /** The same while the broker is busy with very short tasks. */
  private static final long LONG_WAIT = Duration.ofMillis(25).toNanos();

  /** Tasks that take less time keep the broker busy. */
  private static final long FAST = Duration.ofNanos(500_000).toNanos();

  /**
   * Tasks that take more time do not keep the broker busy. In between, the previous state remains.
   */
  private static final long SLOW = Duration.ofMillis(2).toNanos();

  /** A task that runs for at least this time delays the tasks that were prefetched. */
  public static final Duration LONG = Duration.ofMillis(100);

  /**
   * Added before rounding: one task is prefetched if it waits no longer than four times {@link
   * #WAIT}.
   */
  private static final double ROUNDING = 0.25;

  /** The maximum number of tasks to prefetch for all slots. */
  static final int MOST_AHEAD = 500;

  /** The number of tasks in the moving mean, and the minimum number before the mean is used. */
  private static final int WEIGHT = 64;

  private long mean; // nanoseconds; guarded by this, like the fields below
  private int tasks; // the number of tasks in the mean
  private boolean fast;
  private int fewest;

  /** Records the duration of a task. */
  public synchronized void ran(long nanos) {
    tasks = Math.min(WEIGHT, tasks + 1);
    mean += (nanos - mean) / tasks;
    fast = tasks == WEIGHT && (fast ? mean < SLOW : mean < FAST);
  }

  /** Discards the measurements, because a long-running task makes them invalid. */
  public synchronized void isSlow() {
    tasks = 0;
    mean = 0;
    fast = false;
  }

  /**
   * The number of tasks to prefetch for all slots.
   *
   * @param now the current number; small changes are not worth their calls to the broker
   */
  synchronized int ahead(int slots, int now) {
    return Math.max(fewest, byPace(slots, now));
  }

  /** Sets how many calls the batches need, whatever the pace is. */
  public synchronized void atLeast(int calls) {
    fewest = calls;
  }

  private int byPace(int slots, int now) {
    if (tasks < WEIGHT) {
      return 0;
    }
    double each = (double) (fast ? LONG_WAIT : WAIT) / Math.max(1, mean);
    double wanted = Math.min(MOST_AHEAD, slots * each);
    double rounded = wanted + ROUNDING;
    double fewer = fast ? 0.125 : 0.4; // one pause moves the mean of very short tasks far
    return rounded >= fewer * now && wanted <= 2.0 * now ? now : (int) Math.round(rounded);
  }
}
