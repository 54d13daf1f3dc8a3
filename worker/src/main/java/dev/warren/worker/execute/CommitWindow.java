package dev.warren.worker.execute;

import dev.warren.time.Deadline;
import java.time.Duration;

/**
 * Decides between a run's commit and the end of its time: whichever comes first holds. So a run
 * that was given up commits nothing, and one that commits is not given up meanwhile. Thread-safe.
 */
public final class CommitWindow {
  /** How long a commit that has begun puts a time limit off. */
  private static final Duration LONGEST = Duration.ofSeconds(10);

  private Deadline commitEnds = Deadline.in(Duration.ZERO); // guarded by this, as is the next
  private boolean isOver;

  /** Returns whether a commit may begin. */
  public synchronized boolean open() {
    if (!isOver) {
      commitEnds = Deadline.in(LONGEST);
    }
    return !isOver;
  }

  /** Lets no further commit begin. Returns until when one that has begun may go on. */
  public synchronized Deadline close() {
    isOver = true;
    return commitEnds;
  }
}
