package dev.warren.wire.step;

import org.jspecify.annotations.Nullable;

/**
 * The code that runs a task. Stores keep this record as JSON.
 *
 * @param build differs between any two builds of an application
 * @param isStrict whether the task has {@code @Durable}, so that only its code can make it fail. Of
 *     any other task, only the build is known
 */
public record CodeVersion(
    String build, @Nullable String application, @Nullable String version, boolean isStrict) {
  /** The member of a heartbeat with the worker's {@code build} and its durable {@code tasks}. */
  public static final String ANNOUNCED = "durable";

  /** The most characters of each text. */
  public static final int LONGEST = 200;
}
