package dev.warren.worker.telemetry;

import dev.warren.wire.TaskMessage;
import dev.warren.worker.outcome.Outcome;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * Receives what happens to the tasks of a worker. Called on the slots' threads: implementations
 * must be thread-safe, and must neither block nor throw.
 */
public interface WorkerTelemetry {

  /** Records nothing. */
  WorkerTelemetry NONE = new WorkerTelemetry() {};

  /**
   * A task begins to run.
   *
   * @param waited how long it has waited since it was due; null if that is unknown
   */
  default void started(String queue, TaskMessage task, @Nullable Duration waited) {}

  /**
   * An attempt has ended, or a task will not begin.
   *
   * @param ran how long the attempt ran; null if it did not begin
   */
  default void ended(String queue, TaskMessage task, Outcome outcome, @Nullable Duration ran) {}

  /**
   * A task runs again, because its worker or its process was lost. Called once per loss.
   *
   * @param task its name; null if the message is no task
   */
  default void redelivered(String queue, @Nullable String task, String reason) {}

  /**
   * A message became a dead letter.
   *
   * @param task the name of its task; null if the message is no task
   */
  default void deadLettered(String queue, @Nullable String task, String reason) {}
}
