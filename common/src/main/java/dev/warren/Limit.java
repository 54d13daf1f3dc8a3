package dev.warren;

import org.jspecify.annotations.Nullable;

/**
 * How many tasks may run at a time, and how many may start in a time. Immutable.
 *
 * <pre>{@code
 * Limit.concurrent(50).withRate("100/s")
 * }</pre>
 *
 * @param concurrent 0 pauses; null for any number
 * @param rate such as {@code 100/s}, {@code 5/min} or {@code 10/30s}; null for any rate
 * @param burst how many may start at once after an idle time, on top of the rate. With null, no
 *     window of the rate's period has more starts than the rate
 */
public record Limit(@Nullable Integer concurrent, @Nullable String rate, @Nullable Integer burst) {
  /** Lets any number of tasks run. */
  public static final Limit NONE = new Limit(null, null, null);

  /** Returns a limit on the tasks that run at a time. */
  public static Limit concurrent(int most) {
    return new Limit(most, null, null);
  }

  /** Returns a limit on the tasks that start in a time. */
  public static Limit rate(String rate) {
    return NONE.withRate(rate);
  }

  /** Returns this limit with a rate. */
  public Limit withRate(String other) {
    return new Limit(concurrent, other, burst);
  }

  /** Returns this limit with a burst, which needs a rate. */
  public Limit withBurst(int other) {
    return new Limit(concurrent, rate, other);
  }
}
