package dev.warren.time;

import java.time.Duration;

/** Limits requests per second, with bursts of the same number. Thread-safe; never blocks. */
public final class TokenBucket {

  private final int perSecond;
  private double tokens; // guarded by this
  private long filledAt; // guarded by this

  /**
   * @param now the time in nanoseconds, of a monotonic clock
   */
  public TokenBucket(int perSecond, long now) {
    this.perSecond = perSecond;
    this.tokens = perSecond;
    this.filledAt = now;
  }

  /** Takes a token. Returns zero if there was one, otherwise the time until the next one. */
  public synchronized Duration take(long now) {
    tokens = Math.min(perSecond, tokens + (now - filledAt) * 1e-9 * perSecond);
    filledAt = now;
    if (tokens >= 1) {
      tokens--;
      return Duration.ZERO;
    }
    return Duration.ofNanos((long) Math.ceil((1 - tokens) / perSecond * 1e9));
  }
}
