package dev.warren;

import org.jspecify.annotations.Nullable;

/**
 * A snapshot of a task queue.
 *
 * @param name the queue's name
 * @param size how many tasks wait; tasks held by a worker do not count, as in Python's {@code
 *     Queue.qsize()}
 * @param maxLength the configured bound, or null if this client has none configured
 * @param consumers on RabbitMQ, the broker's count: usually one for each worker, whatever its
 *     slots. Without RabbitMQ, how many slots take tasks from the queue
 * @param due deferred tasks that are due again; workers take them ahead of new tasks
 * @param dead messages in the dead-letter queue
 */
public record QueueStatus(
    String name, long size, @Nullable Integer maxLength, int consumers, long due, long dead) {

  /** Returns whether no task waits. */
  public boolean isEmpty() {
    return size == 0;
  }

  /**
   * Returns whether the queue has reached its bound, so that the next task is rejected. Always
   * false if unbounded.
   */
  public boolean isFull() {
    return maxLength != null && maxLength > 0 && size >= maxLength;
  }
}
