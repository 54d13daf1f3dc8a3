package dev.warren.engine.task;

/** What is counted of tasks. */
public enum TaskOutcome {
  /** A task was accepted. */
  SUBMITTED,
  SUCCEEDED,
  /** It failed for good. */
  FAILED,
  REVOKED,
  EXPIRED,
  /** An attempt failed or could not start, and another one follows. */
  RETRIED,
  /** The broker lost its message, and it is published again. */
  LOST;

  /** Whether the task has finished. */
  public boolean isEnd() {
    return this == SUCCEEDED || this == FAILED || this == REVOKED || this == EXPIRED;
  }
}
