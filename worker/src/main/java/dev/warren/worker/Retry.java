package dev.warren.worker;

import dev.warren.schedule.DurationText;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * The tries of one step. Immutable. A time is a text such as {@code 30s} or {@code 500ms}.
 *
 * <pre>{@code
 * c.step("charge", Retry.times(8).backoff("1m").timeLimit("20s"), () -> pay.charge(order));
 * }</pre>
 *
 * <p>A wait of half a second or more frees the slot, as a sleep does. {@link DoNotRetry} ends the
 * tries, and {@link RetryLater} chooses the wait. After the last try, the step throws its
 * exception.
 */
public final class Retry {
  private final int tries;
  private final Duration backoff;
  private final Duration maxBackoff;
  private final @Nullable Duration timeLimit;
  private final List<Class<? extends Throwable>> notOn;

  private Retry(
      int tries,
      Duration backoff,
      Duration maxBackoff,
      @Nullable Duration timeLimit,
      List<Class<? extends Throwable>> notOn) {
    this.tries = tries;
    this.backoff = backoff;
    this.maxBackoff = maxBackoff;
    this.timeLimit = timeLimit;
    this.notOn = notOn;
  }

  /**
   * Returns rules with so many tries in all, a back-off from 1 s up to an hour, and no time limit.
   *
   * @throws IllegalArgumentException for fewer than one
   */
  public static Retry times(int tries) {
    if (tries < 1) {
      throw new IllegalArgumentException("a step has at least 1 try, and not " + tries);
    }
    return new Retry(tries, Duration.ofSeconds(1), Duration.ofHours(1), null, List.of());
  }

  /**
   * Returns these rules with the wait before the second try. Each further wait is twice as long.
   */
  public Retry backoff(String first) {
    return new Retry(tries, time(first), maxBackoff, timeLimit, notOn);
  }

  /** Returns these rules with a longest wait. No wait is shorter than the first. */
  public Retry maxBackoff(String longest) {
    return new Retry(tries, backoff, time(longest), timeLimit, notOn);
  }

  /**
   * Returns these rules with a time after which a try is interrupted. If it then throws, that
   * counts as a {@link StepTimeoutException}.
   */
  public Retry timeLimit(String limit) {
    return new Retry(tries, backoff, maxBackoff, time(limit), notOn);
  }

  /** Returns these rules with one more exception after which the step is not tried again. */
  public Retry notOn(Class<? extends Throwable> type) {
    List<Class<? extends Throwable>> more = new ArrayList<>(notOn);
    more.add(type);
    return new Retry(tries, backoff, maxBackoff, timeLimit, List.copyOf(more));
  }

  private static Duration time(String text) {
    Duration time = DurationText.parse(text.toLowerCase(Locale.ROOT));
    if (time == null || time.isNegative() || time.isZero() || time.toDays() > 366) {
      throw new IllegalArgumentException(
          "'%s' is not a duration above zero and up to 366 days, such as 30s or 500ms"
              .formatted(text));
    }
    return time;
  }

  /** Returns how often the step is tried in all. */
  public int tries() {
    return tries;
  }

  /** Returns the wait before the second try. */
  public Duration backoff() {
    return backoff;
  }

  /** Returns the longest wait, without its random share of a fifth. */
  public Duration maxBackoff() {
    return maxBackoff.compareTo(backoff) < 0 ? backoff : maxBackoff;
  }

  /** Returns how long a try may take, or null. */
  public @Nullable Duration timeLimit() {
    return timeLimit;
  }

  /** Returns the exceptions after which the step is not tried again. */
  public List<Class<? extends Throwable>> notOn() {
    return notOn;
  }
}
