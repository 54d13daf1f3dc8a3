package dev.warren.worker.execute;

import dev.warren.schedule.RateText;
import dev.warren.schedule.SlidingWindow;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Limits how many of a task run at a time in one worker, and how many begin in a time. Thread-safe;
 * never blocks.
 *
 * <p>Starts are evenly spaced, and a late one lets the next come sooner. A sliding window keeps
 * that catching up within the rate.
 */
public final class TaskRateLimit {

  /** The wait before a task asks again after too many others were running. */
  private static final Duration ASK_AGAIN = Duration.ofMillis(500);

  /**
   * The longest wait before a task asks again. Meanwhile no worker may hold the task, and its
   * caller is not notified. The caller takes a task for lost if two queries, 5 s apart, find it in
   * no worker.
   */
  public static final Duration LONGEST_WAIT = Duration.ofSeconds(3);

  /** Differences of {@link System#nanoTime} must not overflow. */
  private static final long LONGEST_BETWEEN = Long.MAX_VALUE / 4;

  private final int mostRunning;
  private String rate; // guarded by this; empty without one
  private long nanosBetween; // guarded by this; 0 without a rate
  private @Nullable SlidingWindow window; // guarded by this; null without a rate
  private int running; // guarded by this
  private LongSupplier nanoTime = System::nanoTime; // guarded by this
  private long longestWait = LONGEST_WAIT.toNanos(); // guarded by this
  private long nextAt = System.nanoTime(); // guarded by this

  private TaskRateLimit(int mostRunning, String rate) {
    this.mostRunning = mostRunning;
    this.rate = rate;
    setRate(rate, List.of());
  }

  /**
   * Creates a quota.
   *
   * @param mostRunning how many may run at a time; 0 for no limit
   * @param rate as {@code 10/s}, {@code 100/m} or {@code 5/h}; empty for no limit
   * @return null if there is no limit
   * @throws IllegalArgumentException if the rate is invalid or the number negative
   */
  public static @Nullable TaskRateLimit of(int mostRunning, String rate) {
    if (mostRunning < 0) {
      throw new IllegalArgumentException("maxConcurrent must not be negative");
    }
    return rate.isEmpty() && mostRunning == 0 ? null : new TaskRateLimit(mostRunning, rate);
  }

  /** Creates a quota without limits, whose rate can be changed later. */
  static TaskRateLimit unlimited() {
    return new TaskRateLimit(0, "");
  }

  /**
   * Changes the rate.
   *
   * @param changed as above; empty for no limit
   * @throws IllegalArgumentException if the rate is invalid
   */
  synchronized void changeRate(String changed) {
    long now = nanoTime.getAsLong();
    setRate(changed, window == null ? List.of() : window.entries(now));
    nextAt = now;
  }

  private void setRate(String text, List<SlidingWindow.Entry> starts) {
    RateText given = text.isEmpty() ? null : parse(text);
    rate = text;
    nanosBetween = given == null ? 0 : (long) Math.min(1e9 / given.perSecond(), LONGEST_BETWEEN);
    window = given == null ? null : SlidingWindow.of(given, TimeUnit.NANOSECONDS, starts);
  }

  /** Begins anew with the time of a test, in which no caller takes a silent task for lost. */
  synchronized void follow(Clock clock) {
    Instant start = clock.instant();
    nanoTime = () -> TimeUnit.NANOSECONDS.convert(Duration.between(start, clock.instant()));
    longestWait = Long.MAX_VALUE;
    nextAt = 0;
    setRate(rate, List.of());
  }

  /** The rate as it was set; null for no limit. */
  public synchronized @Nullable String rate() {
    return rate.isEmpty() ? null : rate;
  }

  private static RateText parse(String rate) {
    RateText given = RateText.parse(rate.toLowerCase(Locale.ROOT));
    if (given == null || given.count().signum() == 0) {
      throw new IllegalArgumentException(
          "rateLimit must be above 0, as %s: %s".formatted(RateText.EXAMPLES, rate));
    }
    return given;
  }

  /**
   * Asks to begin a task. After a successful call, the caller must call {@link #end}.
   *
   * @return null if the task may begin; otherwise the wait before the next attempt
   */
  public synchronized @Nullable Duration begin() {
    if (mostRunning > 0 && running >= mostRunning) {
      return ASK_AGAIN;
    }
    long now = nanoTime.getAsLong();
    if (window != null) {
      long wait = Math.max(nextAt - now, window.waitFor(now, 1));
      if (wait > 0) {
        return Duration.ofNanos(Math.min(wait, longestWait));
      }
      long slack = window.capacity() > 1 ? nanosBetween : 0; // a lone start cannot catch up
      nextAt = Math.max(nextAt, now - slack) + nanosBetween;
      window.add(now, 1);
    }
    running++;
    return null;
  }

  /** Records the end of a task. */
  public synchronized void end() {
    running--;
  }

  /** Adds jitter to the wait of a deferred task, so that such tasks spread out. */
  public static Duration spread(Duration wait) {
    long half = Math.min(wait.toMillis(), LONGEST_WAIT.toMillis()) / 2;
    return wait.plusMillis(ThreadLocalRandom.current().nextLong(Math.max(1, half)));
  }
}
