package dev.warren.time;

import java.time.Duration;

/**
 * Exponential back-off: the pause doubles with each failure in a row, up to a maximum. Not
 * thread-safe.
 */
public final class Backoff {

  private static final int MOST_DOUBLINGS = 30;

  private final Duration first;
  private final Duration longest;
  private int failures;

  /**
   * A back-off that has seen no failure.
   *
   * @param first the pause after the first failure
   * @param longest the maximum pause
   */
  public Backoff(Duration first, Duration longest) {
    this.first = first;
    this.longest = longest;
  }

  /** Counts one more failure and returns the pause after it. */
  public Duration next() {
    failures = Math.min(failures + 1, MOST_DOUBLINGS);
    return after(failures);
  }

  /** Forgets the failures, because an attempt succeeded. */
  public void reset() {
    failures = 0;
  }

  /**
   * The pause after this many failures in a row; zero after none. Counts no failure, and may be
   * called by any thread.
   */
  public Duration after(long failuresInARow) {
    if (failuresInARow <= 0) {
      return Duration.ZERO;
    }
    Duration pause = first.multipliedBy(1L << Math.min(failuresInARow - 1, MOST_DOUBLINGS));
    return pause.compareTo(longest) < 0 ? pause : longest;
  }
}
