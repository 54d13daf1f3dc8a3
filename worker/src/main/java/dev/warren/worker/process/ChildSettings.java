package dev.warren.worker.process;

import dev.warren.worker.Isolation;
import dev.warren.worker.WorkerProperties;
import dev.warren.worker.WorkerProperties.ChildProperties;
import java.util.List;
import java.util.stream.Stream;

/**
 * The settings for starting and replacing children.
 *
 * @param most the maximum number of children
 * @param child the worker's properties, whose environment names all variables that a child inherits
 * @param maxMessageBytes the largest message
 */
public record ChildSettings(int most, ChildProperties child, int maxMessageBytes) {

  /** Beyond so many slots, a worker whose tasks run in threads has one child for each processor. */
  static final int MAX_SLOTS_WITH_OWN_CHILD = 256;

  /**
   * Returns the settings for a worker's children.
   *
   * @param inherited the variables that a child inherits beside those that the properties name
   */
  public static ChildSettings of(
      WorkerProperties worker, List<String> inherited, int maxMessageBytes) {
    ChildProperties child = worker.child();
    List<String> all = Stream.concat(inherited.stream(), child.environment().stream()).toList();
    int most = worker.concurrency();
    if (worker.isolation() != Isolation.PROCESS) {
      // Thousands of slots are for tasks that wait. As many JVMs would take the machine down.
      most = most > MAX_SLOTS_WITH_OWN_CHILD ? Runtime.getRuntime().availableProcessors() : most;
      most = Math.min(most, ChildHeap.of(child.jvmArgs()).maxChildren());
    }
    return new ChildSettings(most, child.withEnvironment(all), maxMessageBytes);
  }
}
