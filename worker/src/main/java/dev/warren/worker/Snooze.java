package dev.warren.worker;

import dev.warren.schedule.DurationText;
import java.time.Duration;
import java.time.temporal.ChronoUnit;

/**
 * A task throws this to run again later, without using up a retry: for an answer that says "not
 * now". Unlike {@link RetryLater} it never fails the task, so give a task that must end an expiry.
 * In a step, it uses up none of the step's tries.
 *
 * <pre>{@code
 * throw Snooze.of(retryAfter).closingKey("ocr");
 * }</pre>
 */
public final class Snooze extends RuntimeException {
  private static final long serialVersionUID = 1L;

  private static final Duration SHORTEST = Duration.ofMillis(100);

  private final RetryLater later;

  private Snooze(RetryLater later) {
    super("for " + DurationText.of(later.after()), null, false, false);
    this.later = later;
  }

  /** Returns a snooze. The wait is limited to 100 ms to 100 years. */
  public static Snooze of(Duration wait) {
    return new Snooze(
        RetryLater.after(
            wait.compareTo(SHORTEST) < 0 ? SHORTEST : wait.truncatedTo(ChronoUnit.MILLIS)));
  }

  /** As {@link RetryLater#closing}. */
  public Snooze closing(String limit) {
    return new Snooze(later.closing(limit));
  }

  /** As {@link RetryLater#closingKey}. */
  public Snooze closingKey(String limit) {
    return new Snooze(later.closingKey(limit));
  }

  /** Returns the wait, and the limit that it closes. */
  public RetryLater later() {
    return later;
  }
}
