package dev.warren.worker.process;

import dev.warren.time.Backoff;
import java.time.Duration;

/**
 * Counts the failed starts of children, and decides the pause before the next start. Not
 * thread-safe: the lock of {@link ChildPool} guards it.
 *
 * <p><b>P4</b> After failed starts, the pool backs off, up to {@link #LONGEST_PAUSE}. A child that
 * was killed from outside during its start did not fail by itself. Only {@value
 * #KILLS_OF_A_FAILURE} such kills in a row count as one failure.
 */
final class StartFailures {

  /** The number of failed starts in a row after which the worker is not ready. */
  private static final int NOT_READY = 5;

  private static final int KILLS_OF_A_FAILURE = 5;
  private static final Duration FIRST_PAUSE = Duration.ofMillis(200);
  private static final Duration LONGEST_PAUSE = Duration.ofSeconds(30);

  private final Backoff backoff = new Backoff(FIRST_PAUSE, LONGEST_PAUSE);
  private int inARow;
  private int total;
  private int killed; // while they started, in a row
  private String last = "";

  /** Counts a failed start. */
  void add(String why) {
    inARow++;
    total++;
    last = why;
  }

  /**
   * Counts a child that was killed during its start.
   *
   * @return false if the caller must {@link #add} this kill as a failure
   */
  boolean tolerateKill() {
    killed++;
    return killed % KILLS_OF_A_FAILURE != 0;
  }

  /** Ends the back-off, because a child has started. */
  void reset() {
    inARow = 0;
    killed = 0;
  }

  /** The pause before the next start. */
  long pauseMillis() {
    if (inARow == 0) {
      return killed == 0 ? 0 : FIRST_PAUSE.toMillis();
    }
    return backoff.after(inARow).toMillis();
  }

  /** Whether children can be started, judging by the last starts. */
  boolean isReady() {
    return inARow < NOT_READY;
  }

  int inARow() {
    return inARow;
  }

  /** The number of failed starts; {@link #reset} does not change it. */
  int total() {
    return total;
  }

  /** The reason for the last failed start. */
  String last() {
    return last;
  }
}
