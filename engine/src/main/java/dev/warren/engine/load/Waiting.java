package dev.warren.engine.load;

import com.fasterxml.jackson.annotation.JsonProperty;
import org.jspecify.annotations.Nullable;

/**
 * What waits for a slot.
 *
 * @param waiting messages in the queue
 * @param due messages in {@code <queue>.due}, which run first
 * @param outbox REST tasks that are due and not yet published, for instance because the queue is
 *     full; at most 100,000
 * @param dueSoon REST tasks that are due within 60 s
 * @param oldestSeconds since when the oldest waiting REST task is due; null if none waits
 */
public record Waiting(
    long waiting,
    long due,
    long outbox,
    @JsonProperty("dueWithin60s") long dueSoon,
    @Nullable Double oldestSeconds) {

  static final long MOST_COUNTED = 100_000;

  /** All of it. */
  long total() {
    return waiting + due + outbox + dueSoon;
  }
}
