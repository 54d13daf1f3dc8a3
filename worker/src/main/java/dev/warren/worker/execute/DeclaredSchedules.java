package dev.warren.worker.execute;

import java.time.Instant;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The schedules that the code of a worker declares. Producers see build and hash in each heartbeat,
 * and ask for the schedules if they do not know the hash.
 *
 * @param application the same for all builds of the code; empty if it is not known
 * @param build when the code was built
 * @param hash changes with the schedules; empty if there is none
 * @param schedules by id; see {@link Declared}
 */
public record DeclaredSchedules(
    String application, Instant build, String hash, Map<String, Declared> schedules) {

  /** No schedule. */
  public static final DeclaredSchedules NONE =
      new DeclaredSchedules("", Instant.EPOCH, "", Map.of());

  /**
   * A schedule in code.
   *
   * @param definition its fields, as in the REST API
   * @param override whether callers must not replace it
   * @param off whether the code switches it off
   * @param initialDelay from the first declaration of an interval to its first tick, or null
   */
  public record Declared(
      Map<String, Object> definition,
      boolean override,
      boolean off,
      @Nullable String initialDelay) {}

  /** What heartbeats contain. Only the store with this intake takes the schedules. */
  public Map<String, String> summary(String intake) {
    return Map.of(
        "intake", intake, "application", application, "build", build.toString(), "hash", hash);
  }

  /** The answer to the command {@code declared_schedules}. */
  public Map<String, Object> answer() {
    return Map.of(
        "application",
        application,
        "build",
        build.toString(),
        "hash",
        hash,
        "schedules",
        schedules);
  }
}
