package dev.warren.worker.execute;

import dev.warren.wire.TaskMessage;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The queue among the properties of a delivery, by Celery's names. */
public final class DeliveryInfo {
  private DeliveryInfo() {}

  /** Returns the properties of a task from a queue in memory. */
  public static Map<String, @Nullable Object> of(String queue) {
    return Map.of("delivery_info", Map.of("exchange", "", "routing_key", queue));
  }

  /** Returns the queue that a task has come from; empty if that is unknown. */
  public static String queue(TaskMessage task) {
    return task.delivery().get("delivery_info") instanceof Map<?, ?> how
        ? String.valueOf(how.get("routing_key"))
        : "";
  }
}
