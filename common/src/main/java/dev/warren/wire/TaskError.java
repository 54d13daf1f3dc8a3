package dev.warren.wire;

import org.jspecify.annotations.Nullable;

/**
 * Why a task has no result. All fields are data from another process, and are never converted back
 * to an exception of the given type.
 *
 * @param type simple name of the exception, for instance {@code IllegalStateException}
 * @param message the exception's message; may be empty
 * @param trace the stack trace as text, or null
 * @param python the exception for Python callers; null for an exception of the same name
 */
public record TaskError(
    String type, String message, @Nullable String trace, @Nullable PythonError python) {

  /** The type of the error of a task that a worker does not know; the name is Celery's. */
  public static final String NOT_REGISTERED = "NotRegistered";

  /** Celery's type for a task whose worker or child process was lost. */
  public static final String WORKER_LOST = "WorkerLostError";

  /** Warren itself holds a durable task, as when its code does not fit its steps. */
  public static final String CODE_DOES_NOT_FIT = "CodeDoesNotFit";

  /** In the message of a cancelled durable task whose replay for undo calls has not succeeded. */
  public static final String UNDO_REPLAY = "its undo replay";

  /** The type if a local Warren has dropped the task while it closed. */
  public static final String WARREN_CLOSED = "WarrenClosed";

  /** The type for a run that the stop of its worker has interrupted. */
  public static final String WORKER_SHUTDOWN = "WorkerShutdown";

  /** Celery's type for a task that has passed its hard time limit. */
  public static final String TIME_LIMIT_EXCEEDED = "TimeLimitExceeded";

  /** Celery's type for a task that its soft time limit has ended. */
  public static final String SOFT_TIME_LIMIT_EXCEEDED = "SoftTimeLimitExceeded";

  /** Celery's type for a task that was revoked or has expired. */
  public static final String REVOKED = "TaskRevokedError";

  /** The type of what a task shows while it snoozes. */
  public static final String SNOOZE = "Snooze";

  /** The type of the error of a stored chunk that has ended early, with no item at fault. */
  public static final String CHUNK_FULL = "ChunkFull";

  /** As {@link #CHUNK_FULL}, but the remaining items go on as chunks of one. */
  public static final String CHUNK_APART = "SuspectItem";

  /** The type of the error of a task whose arguments a payload codec cannot decode. */
  public static final String NOT_DECODABLE = "PayloadNotDecodable";

  /** Creates an error with the same name in Python. */
  public TaskError(String type, String message, @Nullable String trace) {
    this(type, message, trace, null);
  }

  /** The type in the notice that a worker has put a task off, without running it. */
  public static final String DEFERRED = "Deferred";

  /** Returns whether a soft or a hard time limit has ended the run. */
  public boolean exceedsTimeLimit() {
    return type.equals(TIME_LIMIT_EXCEEDED) || type.equals(SOFT_TIME_LIMIT_EXCEEDED);
  }

  /** Returns whether this error only asks a store to send the remaining items of a chunk. */
  public boolean continuesChunk() {
    return type.equals(CHUNK_FULL) || type.equals(CHUNK_APART);
  }
}
