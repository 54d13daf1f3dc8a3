package dev.warren.engine.task;

import dev.warren.wire.TaskError;
import dev.warren.wire.TaskStatus;
import java.time.Instant;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * The reply of a worker about a task.
 *
 * @param id the task's id in the store
 * @param generation the {@link GroupPart#generation} that it belongs to; 0 if the task belongs to
 *     no group
 * @param result JSON text: the value of a SUCCESS, {@code {"current":…,"total":…}} of a PROGRESS.
 *     For a chunk's FAILURE: the list of values before the failed item, if the worker sent them.
 *     Otherwise null
 * @param error why, for RETRY, FAILURE and REVOKED; null otherwise
 * @param worker the worker's name, or null
 * @param attempt the number of the execution; 1 is the first, 0 unknown
 * @param startedAt when this attempt began, or null
 * @param doneAt when it ended, or null
 * @param extras the parts that only some replies have
 */
public record TaskUpdate(
    UUID id,
    int generation,
    TaskStatus status,
    @Nullable String result,
    @Nullable TaskError error,
    @Nullable String worker,
    int attempt,
    @Nullable Instant startedAt,
    @Nullable Instant doneAt,
    Extras extras) {

  /**
   * The parts that only some replies have.
   *
   * @param dueAt for a RETRY, when the worker's queue has the task again, or null; no reply arrives
   *     before. For a FAILURE, when the worker wants the next attempt, by its clock
   * @param log JSON text: the lines that the attempt has logged, or null
   * @param isDecided whether a FAILURE is final, unless it has {@code dueAt}; else the store
   *     decides
   * @param ticket the number of the ticket of a claimed task's message, or null
   * @param life the life in the task's message, or null
   * @param lineage see {@link StepState.Run#isDuplicate}
   */
  public record Extras(
      @Nullable Instant dueAt,
      @Nullable String log,
      boolean isDecided,
      @Nullable Long ticket,
      @Nullable Long life,
      @Nullable String lineage) {
    public Extras(@Nullable Instant dueAt, @Nullable String log, boolean isDecided) {
      this(dueAt, log, isDecided, null, null, null);
    }

    public static final Extras NONE = new Extras(null, null, false);

    /** Returns the ticket. A first copy that has not claimed sends only its life, and has 0. */
    public @Nullable Long ticketOfRun() {
      return ticket == null && life != null ? Long.valueOf(0) : ticket;
    }
  }

  /** Creates an end that the engine has decided, and that no automatic retry follows. */
  public static TaskUpdate decided(
      UUID id,
      TaskStatus status,
      @Nullable String result,
      @Nullable TaskError error,
      int attempt,
      @Nullable Instant doneAt) {
    return new TaskUpdate(
        id, 0, status, result, error, null, attempt, null, doneAt, new Extras(null, null, true));
  }

  /**
   * Creates an error that the engine reports in place of a worker. The store may retry the task.
   */
  public static TaskUpdate ofError(
      UUID id,
      int generation,
      TaskStatus status,
      TaskError error,
      int attempt,
      @Nullable Instant doneAt) {
    return new TaskUpdate(
        id, generation, status, null, error, null, attempt, null, doneAt, Extras.NONE);
  }
}
