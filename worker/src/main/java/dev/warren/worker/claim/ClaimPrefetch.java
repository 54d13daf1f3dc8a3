package dev.warren.worker.claim;

import java.util.concurrent.TimeUnit;

/**
 * Decides how many tasks are claimed ahead of the slots: as many as end within {@link #COVERED}.
 * One statement then claims many short tasks, and a long task is claimed only for a free slot.
 * Thread-safe.
 */
final class ClaimPrefetch {
  static final int MAX = 512;

  private static final long COVERED = TimeUnit.MILLISECONDS.toNanos(20);
  private static final long SHORT = TimeUnit.MILLISECONDS.toNanos(100);

  /** One long task must not make all look long. */
  private static final long MAX_SAMPLE = 10 * SHORT;

  private static final int SAMPLES = 16;

  // Written by all slots. An update that is lost does no harm.
  private volatile long meanNanos;
  private volatile int runs;

  void ran(long nanos) {
    long mean = meanNanos;
    int count = runs;
    meanNanos = mean + (Math.min(nanos, MAX_SAMPLE) - mean) / Math.min(SAMPLES, count + 1);
    if (count < MAX) {
      runs = count + 1;
    }
  }

  /** Begins anew, because claimed tasks have waited for too long. */
  void reset() {
    runs = 0;
  }

  int size(int slots) {
    long mean = Math.max(1, meanNanos);
    int seen = runs;
    return seen < SAMPLES || mean > SHORT ? 0 : (int) Math.min(seen, slots * COVERED / mean);
  }
}
