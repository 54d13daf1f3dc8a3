package dev.warren.engine.queue;

import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * The last change of a queue by an operator: paused or resumed.
 *
 * @param since when it was paused, or resumed
 * @param until when a pause ends by itself; null if it does not
 * @param version grows with each change of the queue
 * @param isAnnounced whether the broker has this change for the workers
 */
public record QueuePause(
    String queue,
    boolean paused,
    @Nullable String reason,
    @Nullable String by,
    Instant since,
    @Nullable Instant until,
    long version,
    boolean isAnnounced) {

  /** Stands for the caller in the pauses that an engine makes at its start. */
  static final String REVIEW = "warren.producer.hold-for-review";

  /** Whether an engine has made this pause at its start. */
  public boolean isForReview() {
    return paused && REVIEW.equals(by);
  }

  /** Whether no task of the queue may begin at this time. */
  public boolean pausesAt(Instant now) {
    return paused && (until == null || now.isBefore(until));
  }
}
