package dev.warren.engine.group;

import dev.warren.engine.durable.GroupEnd;
import dev.warren.engine.request.FieldErrors;
import dev.warren.engine.task.Flow;
import dev.warren.engine.task.TaskOptions;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/**
 * Many calls of one task that a caller asks for, without the calls; checked, but not submitted.
 *
 * @param task the name under which workers register it
 * @param queue one of the configured queues
 * @param options how each part is run
 * @param star whether an item is the list of a call's arguments rather than the only one
 * @param chunkSize at most so many items travel in one message
 * @param end what follows the group, or null
 * @param ofItem gives the flow control of an item, by its arguments
 */
public record NewGroup(
    String task,
    String queue,
    TaskOptions options,
    boolean star,
    int chunkSize,
    @Nullable GroupEnd end,
    Function<List<JsonNode>, Flow> ofItem) {
  public static final int MAX_CHUNK = 1_000;
  public static final int DEFAULT_CHUNK = 100;

  /**
   * Returns the chunk size of a group with these options.
   *
   * @param given null for the default
   */
  public static int chunkSize(@Nullable Integer given, TaskOptions options, FieldErrors errors) {
    boolean isByItem =
        !options.flow().limits().isEmpty() || options.flow().order() != Flow.Order.NONE;
    int size = Objects.requireNonNullElse(given, isByItem ? 1 : DEFAULT_CHUNK);
    if (isByItem && size > 1) {
      errors.add("/chunkSize", "must be 1 under a limit or in order, which count single items");
    }
    return size;
  }

  /** Returns this group with parts that belong to a trace, or to none. */
  public NewGroup tracedBy(@Nullable String parent) {
    return new NewGroup(task, queue, options.tracedBy(parent), star, chunkSize, end, ofItem);
  }

  /** Marks the group as a map that a Java program has stored. */
  public NewGroup fromJava() {
    return new NewGroup(task, queue, options.fromJava(), star, chunkSize, end, ofItem);
  }
}
