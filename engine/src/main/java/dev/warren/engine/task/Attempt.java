package dev.warren.engine.task;

import dev.warren.wire.TaskError;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * One execution of a task.
 *
 * @param number 1 is the first
 * @param worker the worker's name, or null if it is unknown
 * @param startedAt when it began, by the worker's clock; null if that is unknown
 * @param endedAt when it ended; null if it is running or its end is unknown
 * @param errorType why it failed; null if it has not failed
 * @param errorMessage as errorType
 * @param application the name of the application that ran a durable task; else null
 * @param version as application
 */
public record Attempt(
    int number,
    @Nullable String worker,
    @Nullable Instant startedAt,
    @Nullable Instant endedAt,
    @Nullable String errorType,
    @Nullable String errorMessage,
    @Nullable String application,
    @Nullable String version) {

  /** Describes the latest attempt of a task. */
  public static Attempt of(StoredTask task, @Nullable Instant endedAt, @Nullable TaskError error) {
    return new Attempt(
        task.attempts(),
        task.worker(),
        task.startedAt(),
        endedAt,
        error == null ? null : error.type(),
        error == null ? null : error.message(),
        task.steps().durable().application(),
        task.steps().durable().version());
  }
}
