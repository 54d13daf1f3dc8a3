package dev.warren.worker.execute;

import java.util.List;

/**
 * The tasks of a worker that consumes nothing, because the test kit runs them.
 *
 * @param queues those that it would consume
 */
public record WorkerTasks(TaskRegistry registry, List<String> queues) {

  /** The value of {@code warren.worker.role} for such a worker. */
  public static final String ROLE = "test";
}
