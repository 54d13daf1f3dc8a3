package dev.warren.logging;

import dev.warren.collection.BoundedMaps;
import dev.warren.time.Deadline;
import java.time.Duration;
import java.util.Map;
import java.util.function.LongSupplier;

/**
 * Decides which causes a log reports now: each one at most once a minute. It remembers the latest
 * 1,000 causes. Thread-safe.
 */
public final class OncePerMinute {

  private static final Duration QUIET = Duration.ofMinutes(1);
  private static final int MOST_CAUSES = 1_000;

  private final LongSupplier nanoTime;

  /** The end of the silence about each cause, in the order of the reports. Guarded by this. */
  private final Map<String, Deadline> quiet = BoundedMaps.fifo(MOST_CAUSES);

  public OncePerMinute() {
    this(System::nanoTime);
  }

  /**
   * @param nanoTime a clock that behaves like {@link System#nanoTime}
   */
  public OncePerMinute(LongSupplier nanoTime) {
    this.nanoTime = nanoTime;
  }

  /** Whether the cause was not reported within the last minute; true counts as a report. */
  public synchronized boolean tryAcquire(String cause) {
    if (isMuted(cause)) {
      return false;
    }
    quiet.remove(cause); // to the end of the order
    quiet.put(cause, Deadline.in(QUIET, nanoTime));
    return true;
  }

  /** Returns whether the cause was reported within the last minute. */
  public synchronized boolean isMuted(String cause) {
    Deadline end = quiet.get(cause);
    return end != null && !end.hasPassed();
  }
}
