package dev.warren.worker.telemetry;

import dev.warren.wire.TaskIds;
import dev.warren.wire.TaskMessage;
import dev.warren.wire.WireFormat;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** How long a task has waited since it was due. Pure functions. */
public final class WaitTime {

  private WaitTime() {}

  /**
   * Returns the time between a task's due time and its start. The due time is the task's {@code
   * eta}, the time that a producer has set, or the time in the task's id. Producers and Java
   * clients use UUIDs of version 7.
   *
   * @param headers of the task's message
   * @return null if the due time is unknown, as for a task of Celery's without an {@code eta}, and
   *     for a later step of a chain
   */
  public static @Nullable Duration of(
      TaskMessage task, Map<String, ? extends @Nullable Object> headers, Instant startedAt) {
    Instant due = due(task, headers);
    if (due == null) {
      return null;
    }
    Duration wait = Duration.between(due, startedAt);
    return wait.isNegative() ? Duration.ZERO : wait; // clocks differ
  }

  private static @Nullable Instant due(
      TaskMessage task, Map<String, ? extends @Nullable Object> headers) {
    if (task.eta() != null) {
      return task.eta();
    }
    if (headers.get(WireFormat.DUE) instanceof Number millis) {
      return Instant.ofEpochMilli(millis.longValue());
    }
    boolean isLater = task.retries() > 0 || task.canvas().parentId() != null;
    return isLater ? null : TaskIds.createdAt(task.id());
  }
}
