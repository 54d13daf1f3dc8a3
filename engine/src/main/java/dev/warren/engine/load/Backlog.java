package dev.warren.engine.load;

import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * The tasks of a queue that the broker does not have yet.
 *
 * @param due tasks that could be published now, for instance because the queue is full
 * @param soon tasks that are due within the next minute
 * @param later tasks that are not due yet, including {@code soon}
 * @param oldest since when the oldest of the due tasks is due; null if there is none
 */
public record Backlog(long due, long soon, long later, @Nullable Instant oldest) {

  /** No tasks. */
  public static final Backlog NONE = new Backlog(0, 0, 0, null);

  /** The tasks of two queues together. */
  public Backlog plus(Backlog other) {
    Instant first =
        oldest == null || other.oldest != null && other.oldest.isBefore(oldest)
            ? other.oldest
            : oldest;
    return new Backlog(due + other.due, soon + other.soon, later + other.later, first);
  }
}
