package dev.warren.worker;

import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * A task throws this exception to run again after a time of its choice, for instance because a
 * resource is not available yet. This counts as one of the task's {@link Task#maxRetries retries}.
 * If none is left, the task fails.
 */
public final class RetryLater extends RuntimeException {
  private static final long serialVersionUID = 1L;

  private static final Duration LONGEST = Duration.ofDays(36_525);

  private final transient Duration after;
  private final @Nullable String closedLimit;
  private final boolean keyOnly;

  /** Creates the exception with a wait and a reason. The wait is limited to 0 to 100 years. */
  public RetryLater(Duration after, String message) {
    this(after, message, null, false);
  }

  private RetryLater(
      Duration after, String message, @Nullable String closedLimit, boolean keyOnly) {
    super(message);
    this.closedLimit = closedLimit;
    this.keyOnly = keyOnly;
    this.after =
        after.isNegative() ? Duration.ZERO : after.compareTo(LONGEST) > 0 ? LONGEST : after;
  }

  /** As above, without a reason. */
  public RetryLater(Duration after) {
    this(after, "not yet");
  }

  /** The wait before the task runs again. */
  public Duration after() {
    return after;
  }

  /** As the constructor, for {@code throw RetryLater.after(wait).closing("crm")}. */
  public static RetryLater after(Duration wait) {
    return new RetryLater(wait);
  }

  /**
   * Returns this exception as one that also closes a limit of the task for the wait, so that no
   * other task under it starts. That holds even if no retry is left. The limit then lowers itself
   * to what its partner takes, reopens gradually, and climbs back to its number.
   */
  public RetryLater closing(String limit) {
    return new RetryLater(after, String.valueOf(getMessage()), limit, false);
  }

  /** As {@link #closing}, for the task's own key only. */
  public RetryLater closingKey(String limit) {
    return new RetryLater(after, String.valueOf(getMessage()), limit, true);
  }

  /** The limit that it closes, or null. */
  public @Nullable String closedLimit() {
    return closedLimit;
  }

  /** Whether it closes that limit only for the task's key. */
  public boolean closesKeyOnly() {
    return keyOnly;
  }
}
