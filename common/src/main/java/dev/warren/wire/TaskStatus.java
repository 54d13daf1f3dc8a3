package dev.warren.wire;

/** The status of a reply, with Celery's names. */
public enum TaskStatus {
  /** A worker has begun the task. Sent only on request. */
  STARTED,
  /** The task reports its progress. Celery knows this name as a custom state. */
  PROGRESS,
  /** An attempt failed or could not start. The task waits for another attempt. */
  RETRY,
  /** The task returned a value. */
  SUCCESS,
  /** The task failed for good. */
  FAILURE,
  /** The task was revoked or expired: it did not start, or was stopped. */
  REVOKED;

  /** Returns whether this is the last status of a task. */
  public boolean isTerminal() {
    return this == SUCCESS || this == FAILURE || this == REVOKED;
  }
}
