package dev.warren.engine.task;

import dev.warren.time.Backoff;
import java.time.Duration;

/** The back-off between the attempts of a task. */
final class RetryBackoff {

  private static final Backoff BACKOFF = new Backoff(Duration.ofSeconds(1), Duration.ofMinutes(10));
  private static final double JITTER = 0.2;

  private RetryBackoff() {}

  /**
   * The delay before a retry: 1 s, doubled with each retry, at most 10 min. It varies by ±20 %, so
   * that tasks that failed together are not retried together.
   *
   * @param retry 1 is the first
   * @param jitter from 0, the shortest delay, to 1, the longest
   */
  static Duration before(int retry, double jitter) {
    long whole = BACKOFF.after(Math.max(1, retry)).toMillis();
    return Duration.ofMillis(Math.round(whole * (1 + JITTER * (2 * jitter - 1))));
  }
}
