package dev.warren.wire;

import dev.warren.wire.celery.CustomHeaders;
import dev.warren.wire.celery.Signature;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/**
 * Items of a map in one message: {@code celery.map} or {@code celery.starmap}, which Celery workers
 * also understand. A single item travels as the plain task.
 *
 * @see <a href="https://github.com/celery/celery/blob/main/celery/app/builtins.py">builtins.py</a>
 */
public final class ChunkMessage {

  /**
   * The header of a chunk whose pool wants a {@link ChunkReport}, and sends unfinished items again.
   */
  public static final String REPORTS = CustomHeaders.REPORTS;

  private static final String MAP = "celery.map";
  private static final String STARMAP = "celery.starmap";

  private ChunkMessage() {}

  /** Whether a task is one that runs another task for each of many items. */
  public static boolean is(String task) {
    return MAP.equals(task) || STARMAP.equals(task);
  }

  /** Returns the name of a chunk's task. With {@code star}, each item is a list of arguments. */
  public static String name(boolean star) {
    return star ? STARMAP : MAP;
  }

  /** Returns the name of the task that a message runs; for a chunk, that of its items' task. */
  public static String called(TaskMessage message) {
    if (!is(message.task())) {
      return message.task();
    }
    ChunkItems packed = ChunkItems.in(message);
    if (packed != null) {
      return packed.task();
    }
    Object signature = message.kwargs().get("task");
    if (signature == null && !message.args().isEmpty()) {
      signature = message.args().get(0);
    }
    return signature instanceof JsonNode node ? node.path("task").asString("") : "";
  }

  /** Returns whether a chunk comes from a store, which sends its unfinished items again. */
  public static boolean isStored(TaskMessage chunk) {
    return chunk.wantsPartial() && RetryBudget.of(chunk.headers()) != null;
  }

  /**
   * Returns whether a message is a chunk in which each item has the rules of a task of its own. A
   * chunk from Celery's clients has them as a whole.
   */
  public static boolean isItemized(TaskMessage message) {
    return is(message.task())
        && (ChunkItems.in(message) != null
            || message.headers().containsKey(REPORTS)
            || isStored(message));
  }

  /** Returns the number of items in a message that was read; 1 for any other task. */
  public static int items(TaskMessage message) {
    if (!is(message.task())) {
      return 1;
    }
    ChunkItems packed = ChunkItems.in(message);
    if (packed != null) {
      return packed.size();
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
        id, name(star), List.of(), Map.of("task", Signature.of(task), "it", items));
  }

  /** Returns an item of a {@code starmap} as the arguments of its call. */
  public static List<? extends @Nullable Object> arguments(@Nullable Object item) {
    if (item instanceof List<?> arguments) {
      return arguments;
    }
    if (item instanceof JsonNode array && array.isArray()) {
      return new ArrayList<>(array.values());
    }
    return Arrays.asList(item); // needs an unchecked cast by the caller; the call will not fit
  }
}
