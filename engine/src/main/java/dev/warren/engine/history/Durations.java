package dev.warren.engine.history;

import java.time.Duration;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * How long tasks took, as a histogram. The first bucket ends at 1 ms, and each next one is √2 times
 * as wide, up to 3 hours. So a percentile is within 20 %. Not thread-safe.
 */
public final class Durations {

  private static final int BUCKETS = 48;
  private static final double MILLIS = 1_000;
  private static final double NANOS_PER_MILLI = 1e6;
  private static final double PERCENT = 100;

  private final long[] counts = new long[BUCKETS];

  /** Adds a duration. A negative one, which clocks that differ can cause, counts as 0. */
  public void add(Duration duration) {
    double millis = duration.getSeconds() * MILLIS + duration.getNano() / NANOS_PER_MILLI;
    counts[millis <= 1 ? 0 : Math.min(BUCKETS - 1, (int) Math.ceil(steps(millis)))]++;
  }

  /** How many times a bucket of 1 ms grows by √2 to this length. */
  private static double steps(double millis) {
    return 2 * Math.log(millis) / Math.log(2);
  }

  /**
   * Adds what {@link #toText} returned, also several of them, some empty, with spaces between them.
   */
  public void add(String text) {
    for (String entry : text.split(" ")) {
      int colon = entry.indexOf(':');
      if (colon > 0) { // an empty histogram has no entry, but may have a space on each side
        counts[Integer.parseInt(entry, 0, colon, 10)] +=
            Long.parseLong(entry, colon + 1, entry.length(), 10);
      }
    }
  }

  /** Adds all durations of another histogram. */
  public void add(Durations other) {
    for (int i = 0; i < BUCKETS; i++) {
      counts[i] += other.counts[i];
    }
  }

  /** The buckets that have an entry, as {@code 0:12 7:1}; empty if none has. */
  public String toText() {
    StringBuilder text = new StringBuilder();
    for (int i = 0; i < BUCKETS; i++) {
      if (counts[i] > 0) {
        text.append(text.isEmpty() ? "" : " ").append(i).append(':').append(counts[i]);
      }
    }
    return text.toString();
  }

  /** The seconds within which so many percent have ended; null without any duration. */
  public @Nullable Double percentile(int percent) {
    long all = Arrays.stream(counts).sum();
    long rank = Math.max(1, (long) Math.ceil(all * percent / PERCENT));
    long seen = 0;
    for (int i = 0; i < BUCKETS; i++) {
      seen += counts[i];
      if (seen >= rank) {
        return Math.pow(2, (i - 0.5) / 2) / MILLIS; // the middle of the bucket
      }
    }
    return null;
  }
}
