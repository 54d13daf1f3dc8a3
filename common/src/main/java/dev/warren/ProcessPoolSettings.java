package dev.warren;

import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Settings for a pool with its own worker processes; Python passes the equivalent to {@code
 * Pool(...)}.
 *
 * <p>A pool that owns its worker processes; what Python's {@code Pool(...)} is given.
 *
 * <pre>{@code
 * WorkerPool pool = warren.pool(ProcessPoolSettings.of(4).running(TextTasks.class));
 * }</pre>
 *
 * Immutable: every method returns other settings. A null value gets its default here.
 *
 * @param processes the maximum number of processes; each runs one task at a time. Default: the
 *     number of processors available to this JVM
 * @param taskClasses Spring components or configurations that define the {@link TaskRef tasks} of
 *     the processes. They must be on this JVM's class path. Default: the tasks of the demo worker,
 *     if its classes are on the class path
 * @param maxTasksPerChild how many calls a process handles before it is replaced. On RabbitMQ, a
 *     chunk of a map counts as one. Default: null, which means no limit
 * @param initializer a task that every process runs once, before it takes other tasks; positional
 *     arguments only. Default: null, which means none
 * @param jvmArgs options for the JVMs of the processes, after those that they inherit from this
 *     JVM: all but agents, a debugger, logs, and the heap with its collector. Everybody on the
 *     machine can read them. Default: the serial collector
 * @param startTimeout how long a process may take to start, including its initializer. Default: 60s
 */
public record ProcessPoolSettings(
    Integer processes,
    List<Class<?>> taskClasses,
    @Nullable Integer maxTasksPerChild,
    @Nullable TaskCall<?> initializer,
    List<String> jvmArgs,
    Duration startTimeout) {

  private static final List<String> LEAN = List.of("-XX:+UseSerialGC");
  private static final Duration START_TIMEOUT = Duration.ofSeconds(60);

  /** Sets defaults for null values and checks the others. */
  public ProcessPoolSettings(
      @Nullable Integer processes,
      @Nullable List<Class<?>> taskClasses,
      @Nullable Integer maxTasksPerChild,
      @Nullable TaskCall<?> initializer,
      @Nullable List<String> jvmArgs,
      @Nullable Duration startTimeout) {
    this.processes = processes == null ? Runtime.getRuntime().availableProcessors() : processes;
    if (this.processes < 1) {
      throw new IllegalArgumentException("Number of processes must be at least 1");
    }
    this.taskClasses = taskClasses == null ? List.of() : List.copyOf(taskClasses);
    if (maxTasksPerChild != null && maxTasksPerChild < 1) {
      throw new IllegalArgumentException(
          "maxTasksPerChild must be at least 1, or null for no limit: " + maxTasksPerChild);
    }
    this.maxTasksPerChild = maxTasksPerChild;
    if (initializer != null && !initializer.kwargs().isEmpty()) {
      throw new IllegalArgumentException(
          "an initializer takes positional arguments only: " + initializer);
    }
    this.initializer = initializer;
    this.jvmArgs = jvmArgs == null ? LEAN : List.copyOf(jvmArgs);
    this.startTimeout = startTimeout == null ? START_TIMEOUT : startTimeout;
    if (this.startTimeout.isNegative() || this.startTimeout.isZero()) {
      throw new IllegalArgumentException("startTimeout must be longer than 0: " + startTimeout);
    }
  }

  /** Returns settings for as many processes as there are processors. */
  public static ProcessPoolSettings defaults() {
    return new ProcessPoolSettings(null, null, null, null, null, null);
  }

  /**
   * Returns settings for a maximum number of processes.
   *
   * @throws IllegalArgumentException if {@code processes} is less than 1
   */
  public static ProcessPoolSettings of(int processes) {
    return new ProcessPoolSettings(processes, null, null, null, null, null);
  }

  /** Returns these settings for processes that know only the tasks of the given classes. */
  public ProcessPoolSettings running(Class<?>... classes) {
    return new ProcessPoolSettings(
        processes, List.of(classes), maxTasksPerChild, initializer, jvmArgs, startTimeout);
  }

  /** Returns these settings with processes that are replaced after a number of messages. */
  public ProcessPoolSettings withMaxTasksPerChild(int messages) {
    return new ProcessPoolSettings(
        processes, taskClasses, messages, initializer, jvmArgs, startTimeout);
  }

  /**
   * Returns these settings with a task that every process runs once, before it takes other tasks.
   */
  public ProcessPoolSettings initializedBy(TaskRef<?> task, @Nullable Object... args) {
    return new ProcessPoolSettings(
        processes, taskClasses, maxTasksPerChild, task.with(args), jvmArgs, startTimeout);
  }

  /**
   * Returns these settings with additional JVM options for the processes, for instance {@code
   * -Xmx256m}.
   */
  public ProcessPoolSettings withJvmArgs(String... more) {
    List<String> all = Stream.concat(jvmArgs.stream(), Stream.of(more)).toList();
    return new ProcessPoolSettings(
        processes, taskClasses, maxTasksPerChild, initializer, all, startTimeout);
  }

  /** Returns these settings with another timeout for the start of a process. */
  public ProcessPoolSettings withStartTimeout(Duration timeout) {
    return new ProcessPoolSettings(
        processes, taskClasses, maxTasksPerChild, initializer, jvmArgs, timeout);
  }
}
