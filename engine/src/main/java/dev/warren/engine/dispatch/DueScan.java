package dev.warren.engine.dispatch;

import java.time.Duration;
import java.time.Instant;

/**
 * Where a search for due tasks begins that leaves out some queues. Without it, each poll reads the
 * whole backlog of a queue that is full or paused. Thread-safe.
 */
final class DueScan {

  /** A transaction commits later than its timestamps say. */
  private static final Duration MARGIN = Duration.ofSeconds(10);

  /** Finds tasks whose transaction took longer, or was rolled back while another search ran. */
  private static final Duration FULL_EVERY = Duration.ofSeconds(30);

  private Instant from = Instant.EPOCH;
  private Instant fullAt = Instant.EPOCH;

  /** No due task has an earlier {@code publish_at}, apart from what {@link #FULL_EVERY} finds. */
  synchronized Instant from(Instant now) {
    if (!now.isBefore(fullAt)) {
      fullAt = now.plus(FULL_EVERY);
      from = Instant.EPOCH;
    }
    return from;
  }

  /** All due tasks up to this {@code publish_at} are claimed. */
  synchronized void reached(Instant publishAt) {
    Instant next = publishAt.minus(MARGIN);
    if (next.isAfter(from)) {
      from = next;
    }
  }
}
