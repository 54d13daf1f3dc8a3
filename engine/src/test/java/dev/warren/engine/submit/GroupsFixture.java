package dev.warren.engine.submit;

import dev.warren.engine.capacity.TaskCapacity;
import dev.warren.engine.store.TaskStore;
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
    return on(store, maxMessageBytes, maxTasks, () -> {});
  }

  static Groups on(TaskStore store, int maxMessageBytes, int maxTasks, Runnable relay) {
    return new Groups(
        store,
        store,
        new TaskCapacity(store, maxTasks),
        new WireFormat(maxMessageBytes),
        maxMessageBytes,
        relay,
        Clock.systemUTC(),
        () -> null);
  }
}
