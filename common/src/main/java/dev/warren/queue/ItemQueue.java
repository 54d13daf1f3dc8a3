package dev.warren.queue;

import dev.warren.QueueSettings;
import tools.jackson.databind.JavaType;

/**
 * A queue of items.
 *
 * @param name the queue's name on the broker
 * @param settings the type and bound that the caller asks for
 * @param type the type of the items
 */
public record ItemQueue(String name, QueueSettings settings, JavaType type) {

  /** Refuses settings that only task queues can have. */
  public ItemQueue {
    if (settings.maxPriority() != null) {
      throw new IllegalArgumentException(
          "only a task queue has priorities; remove maxPriority from the queue of items '"
              + name
              + "'");
    }
  }

  /** The largest number of waiting items; {@link Integer#MAX_VALUE} if the queue has no bound. */
  int bound() {
    return bound(settings);
  }

  static int bound(QueueSettings settings) {
    Integer maxLength = settings.maxLength();
    return maxLength == null || !settings.isBounded() ? Integer.MAX_VALUE : maxLength;
  }
}
