package dev.warren.wire;

import dev.warren.wire.celery.Signature;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/**
 * Items of a map in one message: {@code celery.map} or {@code celery.starmap}, which Celery workers
 * also understand. A single item travels as the plain task.
 *
 * @see <a href="https://github.com/celery/celery/blob/main/celery/app/builtins.py">builtins.py</a>
 */
public final class ChunkMessage {

  private static final Set<String> NAMES = Set.of("celery.map", "celery.starmap");

  private ChunkMessage() {}

  /** Whether a task is one that runs another task for each of many items. */
  public static boolean is(String task) {
    return NAMES.contains(task);
  }

  /** Returns the number of items in a message that was read; 1 for any other task. */
  public static int items(TaskMessage message) {
    if (!is(message.task())) {
      return 1;
    }
    Object items = message.kwargs().get("it");
    if (items == null && message.args().size() > 1) {
      items = message.args().get(1);
    }
    return items instanceof JsonNode node ? Math.max(1, node.size()) : 1;
  }

  /**
   * Returns a new message.
   *
   * @param task the task to call with each item
   * @param star whether each item is a call's list of arguments instead of its only argument
   */
  public static TaskMessage of(
      String id, String task, List<? extends @Nullable Object> items, boolean star) {
    return items.size() == 1
        ? TaskMessage.of(id, task, star ? arguments(items.get(0)) : items, Map.of())
        : ofMany(id, task, items, star);
  }

  /** Like {@link #of}, but always a map, even for a single item. */
  public static TaskMessage ofMany(
      String id, String task, List<? extends @Nullable Object> items, boolean star) {
    return TaskMessage.of(
        id,
        star ? "celery.starmap" : "celery.map",
        List.of(),
        Map.of("task", Signature.of(task), "it", items));
  }

  private static List<? extends @Nullable Object> arguments(@Nullable Object item) {
    if (item instanceof List<?> arguments) {
      return arguments;
    }
    if (item instanceof JsonNode array && array.isArray()) {
      return new ArrayList<>(array.values());
    }
    return Arrays.asList(item); // needs an unchecked cast by the caller; the call will not fit
  }
}
