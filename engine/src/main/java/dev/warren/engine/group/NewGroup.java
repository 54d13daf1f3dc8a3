package dev.warren.engine.group;

import dev.warren.engine.durable.GroupEnd;
import dev.warren.engine.task.TaskOptions;
import org.jspecify.annotations.Nullable;

/**
 * Many calls of one task that a caller asks for, without the calls; checked, but not submitted.
 *
 * @param task the name under which workers register it
 * @param queue one of the configured queues
 * @param options how each part is run
 * @param star whether an item is the list of a call's arguments rather than the only one
 * @param chunkSize at most so many items travel in one message
 * @param end what follows the group, or null
 */
public record NewGroup(
    String task,
    String queue,
    TaskOptions options,
    boolean star,
    int chunkSize,
    @Nullable GroupEnd end) {
  /** A group that nothing follows. */
  public NewGroup(String task, String queue, TaskOptions options, boolean star, int chunkSize) {
    this(task, queue, options, star, chunkSize, null);
  }

  /** Returns this group with parts that belong to a trace, or to none. */
  NewGroup tracedBy(@Nullable String parent) {
    return new NewGroup(task, queue, options.tracedBy(parent), star, chunkSize, end);
  }
}
