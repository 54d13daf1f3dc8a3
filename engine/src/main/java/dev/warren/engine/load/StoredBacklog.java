package dev.warren.engine.load;

import dev.warren.QueueStatus;
import dev.warren.engine.task.StoredTask;
import java.time.Instant;
import java.util.Map;
import java.util.function.BiConsumer;

/**
 * Counts the stored tasks that wait: beside a broker's queues, or as the queues themselves.
 * Thread-safe; blocks.
 */
public interface StoredBacklog {

  /**
   * Returns the tasks that are not in their queues' status, by queue.
   *
   * @param oldest receives since when the oldest task in each queue is due
   */
  Map<String, Backlog> outside(Instant now, BiConsumer<String, Instant> oldest);

  /** Returns how many of those count as waiting in their queue. */
  default long inQueue(Backlog outside) {
    return 0;
  }

  /**
   * Returns the place of a task that is due, as one in its queue.
   *
   * @param row what {@link Backlogs#place} says
   */
  default TaskPlace place(StoredTask task, TaskPlace row, QueueStatus queue) {
    return row;
  }
}
