package dev.warren.cli.api;

import dev.warren.cli.exit.CliException;
import dev.warren.cli.exit.ExitCode;
import java.io.IOException;
import java.net.ConnectException;
import java.time.Duration;

/**
 * Decides whether a submission is sent again, and waits before that. The back-off doubles from 0.2
 * s up to 2 s, unless the producer asks for another wait. Not thread-safe.
 */
final class SubmitRetries {

  private static final Duration LONGEST = Duration.ofSeconds(2);

  private final long began = System.nanoTime();
  private final Duration whileUnknown;
  private final Duration whileFull;
  private Duration wait = Duration.ofMillis(200);
  private boolean isUnknown; // whether an earlier request may have been accepted

  SubmitRetries(Duration whileUnknown, Duration whileFull) {
    this.whileUnknown = whileUnknown;
    this.whileFull = whileFull;
  }

  /** Whether an answer asks for a repetition. */
  boolean isDue(int status, String body, int retryAfterSeconds) {
    boolean isNowUnknown =
        switch (status) {
          case 503, 504 -> true;
          case 409 -> body.contains(":in-progress\"");
          default -> false;
        };
    isUnknown |= isNowUnknown;
    Duration asked = Duration.ofSeconds(retryAfterSeconds);
    return isNowUnknown && pause(whileUnknown, asked) || status == 429 && pause(whileFull, asked);
  }

  /**
   * Whether a lost connection asks for a repetition: if this request, or an earlier one, may have
   * been accepted.
   */
  boolean isDue(IOException failure) {
    isUnknown |= !(failure instanceof ConnectException);
    return isUnknown && pause(whileUnknown, Duration.ZERO);
  }

  private boolean pause(Duration limit, Duration asked) {
    Duration next = asked.compareTo(wait) > 0 ? asked : wait;
    if (System.nanoTime() - began + next.toNanos() > limit.toNanos()) {
      return false;
    }
    wait = wait.multipliedBy(2).compareTo(LONGEST) > 0 ? LONGEST : wait.multipliedBy(2);
    try {
      Thread.sleep(next.toMillis());
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new CliException(ExitCode.UNAVAILABLE, "interrupted");
    }
    return true;
  }
}
