package dev.warren.wire.step;

import org.jspecify.annotations.Nullable;

/**
 * The code that runs a durable task.
 *
 * @param build differs between any two builds of an application
 */
public record CodeVersion(String build, @Nullable String application, @Nullable String version) {
  /** The member of a heartbeat with the worker's {@code build} and its durable {@code tasks}. */
  public static final String ANNOUNCED = "durable";

  /** The most characters of each text. */
  public static final int LONGEST = 200;
}
