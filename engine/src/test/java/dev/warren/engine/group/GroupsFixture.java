package dev.warren.engine.group;

import dev.warren.engine.TaskStore;
import dev.warren.engine.task.TaskOptions;
import dev.warren.wire.WireFormat;
import java.time.Clock;

/** Makes what takes groups, for tests of other packages. */
public final class GroupsFixture {

  private GroupsFixture() {}

  /**
   * Takes groups into a store.
   *
   * @param maxTasks unfinished tasks that it may hold
   */
  public static Groups on(TaskStore store, int maxMessageBytes, int maxTasks) {
    return on(store, maxMessageBytes, maxTasks, store.groups);
  }

  static Groups on(TaskStore store, int maxMessageBytes, int maxTasks, GroupLifecycle groups) {
    return new Groups(
        groups,
        store,
        store.capacity(maxTasks),
        new WireFormat(maxMessageBytes),
        maxMessageBytes,
        Clock.systemUTC(),
        () -> null);
  }

  /** A group of {@code a.task} that nothing follows. */
  public static NewGroup group(TaskOptions options, boolean star, int chunkSize) {
    return new NewGroup("a.task", "tasks", options, star, chunkSize, null, _ -> options.flow());
  }
}
