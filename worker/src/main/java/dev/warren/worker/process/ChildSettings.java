package dev.warren.worker.process;

import dev.warren.worker.WorkerProperties;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The settings for starting and replacing children.
 *
 * @param most the maximum number of children
 * @param maxTasks the number of tasks after which a child is replaced; null for never
 * @param maxAge the age at which a child is replaced; null for never
 * @param maxMemory the resident memory in bytes above which a child is replaced, checked after each
 *     task; null for no limit
 * @param startTimeout the timeout for the start of a child
 * @param silence the time without a sign of life after which a child is killed
 * @param jvmArgs arguments of a child's JVM
 * @param environment names of the environment variables that a child inherits
 * @param maxMessageBytes the largest message
 * @param cache a folder that outlives the worker, for files that make children start faster; or
 *     null
 * @param exposesOutput whether the caller of a task gets the last output of a lost child
 */
public record ChildSettings(
    int most,
    @Nullable Integer maxTasks,
    @Nullable Duration maxAge,
    @Nullable Long maxMemory,
    Duration startTimeout,
    Duration silence,
    List<String> jvmArgs,
    List<String> environment,
    int maxMessageBytes,
    @Nullable Path cache,
    boolean exposesOutput) {

  /** Copies the lists. */
  public ChildSettings {
    jvmArgs = List.copyOf(jvmArgs);
    environment = List.copyOf(environment);
  }

  /**
   * Returns the settings for a worker's children.
   *
   * @param inherited the variables that a child inherits beside those that the properties name
   */
  public static ChildSettings of(
      WorkerProperties worker, List<String> inherited, int maxMessageBytes) {
    WorkerProperties.ChildProperties child = worker.child();
    var maxMemory = child.maxMemory();
    return new ChildSettings(
        worker.concurrency(),
        child.maxTasks(),
        child.maxAge(),
        maxMemory == null ? null : maxMemory.toBytes(),
        child.startTimeout(),
        child.silence(),
        child.jvmArgs(),
        Stream.concat(inherited.stream(), child.environment().stream()).toList(),
        maxMessageBytes,
        child.cache(),
        child.exposeOutput());
  }
}
