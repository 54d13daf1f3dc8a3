package dev.warren.worker.outcome;

import dev.warren.time.Backoff;
import dev.warren.worker.DoNotRetry;
import dev.warren.worker.RetryLater;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;
import org.jspecify.annotations.Nullable;

/**
 * The rules for whether and when a failed task is retried. Immutable.
 *
 * @param most the maximum number of retries
 * @param backoff the wait before the first retry, and twice as long before each further one
 * @param maxBackoff the longest wait, without jitter
 * @param jitter the share by which a wait is randomly longer or shorter; 0 to 1
 * @param on the exceptions that are retried
 * @param notOn the exceptions that are not retried, although {@code on} includes them
 */
public record RetryPolicy(
    int most,
    Duration backoff,
    Duration maxBackoff,
    double jitter,
    List<Class<? extends Throwable>> on,
    List<Class<? extends Throwable>> notOn) {

  /** No retries. */
  public static final RetryPolicy NONE =
      new RetryPolicy(0, Duration.ZERO, Duration.ZERO, 0, List.of(), List.of());

  /** The default of {@code retryOn}. */
  private static final List<Class<? extends Throwable>> EXCEPTIONS = List.of(Exception.class);

  /** What a task without rules of its own does with a caller's retries. */
  private static final RetryPolicy ANY =
      new RetryPolicy(0, Duration.ofSeconds(1), Duration.ofMinutes(10), 0.2, EXCEPTIONS, List.of());

  /** Copies the lists. */
  public RetryPolicy {
    on = List.copyOf(on);
    notOn = List.copyOf(notOn);
  }

  /** These rules with another number of retries. */
  public RetryPolicy atMost(int retries) {
    RetryPolicy rules = equals(NONE) ? ANY : this;
    return new RetryPolicy(
        retries, rules.backoff, rules.maxBackoff, rules.jitter, rules.on, rules.notOn);
  }

  /**
   * These rules with the retries that a caller asks for. If the task has no retries and names no
   * exceptions, it leaves the choice to its caller, who means any failure.
   */
  RetryPolicy withCallers(int retries) {
    RetryPolicy rules = atMost(Math.max(most, retries));
    return exist() || !rules.on.equals(EXCEPTIONS)
        ? rules
        : new RetryPolicy(
            retries,
            rules.backoff,
            rules.maxBackoff,
            rules.jitter,
            List.of(Throwable.class),
            rules.notOn);
  }

  /** Whether there are any retries. */
  boolean exist() {
    return most > 0;
  }

  /**
   * How long to wait before the next attempt. Arguments and results that do not fit are never
   * retried.
   *
   * @param retries how often the task was retried already
   * @return null if the task has failed for good
   */
  public @Nullable Duration before(Throwable thrown, int retries) {
    if (retries >= most
        || thrown instanceof DoNotRetry
        || thrown instanceof TaskArgumentException
        || thrown instanceof ResultNotEncodable) {
      return null;
    }
    if (thrown instanceof RetryLater later) {
      return later.after();
    }
    return isAny(on, thrown) && !isAny(notOn, thrown) ? wait(retries) : null;
  }

  private static boolean isAny(List<Class<? extends Throwable>> types, Throwable thrown) {
    return types.stream().anyMatch(type -> type.isInstance(thrown));
  }

  private Duration wait(int retries) {
    double factor = 1 + jitter * (2 * ThreadLocalRandom.current().nextDouble() - 1);
    Duration pause = new Backoff(backoff, maxBackoff).after(retries + 1L);
    return Duration.ofNanos((long) (pause.toNanos() * factor));
  }
}
