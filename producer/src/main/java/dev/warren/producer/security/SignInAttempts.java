package dev.warren.producer.security;

import dev.warren.producer.web.Problem;
import dev.warren.producer.web.ProblemException;
import dev.warren.time.TokenBucket;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;

/**
 * Admits {@value #MOST} failed attempts of one address within any minute. A {@link TokenBucket}
 * would admit twice as many, because it fills meanwhile. Thread-safe; never blocks.
 */
final class SignInAttempts {

  private static final int MOST = 5;
  private static final long MINUTE = Duration.ofMinutes(1).toNanos();

  private final Deque<Long> failures = new ArrayDeque<>(MOST); // oldest first; guarded by this

  /**
   * Counts an attempt as a failure, until it succeeds. So attempts at the same time count, too.
   *
   * @param now the time in nanoseconds, of a monotonic clock
   * @throws ProblemException {@code rate-limited} if too many attempts have failed
   */
  synchronized void begin(long now) {
    failures.removeIf(at -> now - at >= MINUTE);
    if (failures.size() == MOST) {
      throw new ProblemException(
              Problem.RATE_LIMITED,
              "%d attempts to sign in from your address have failed within a minute"
                  .formatted(MOST))
          .retryAfter(Duration.ofNanos(failures.getFirst() + MINUTE - now));
    }
    failures.addLast(now);
  }

  synchronized void succeeded() {
    failures.pollLast();
  }
}
