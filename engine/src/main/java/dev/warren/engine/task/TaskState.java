package dev.warren.engine.task;

/** The state of a task. A final state never changes. */
public enum TaskState {
  /** Waits for its eta. */
  SCHEDULED(false),
  /** Waits in the queue, or in the store until the queue has room. No worker has started it. */
  QUEUED(false),
  /** Runs on a worker. */
  STARTED(false),
  /** An attempt failed or could not start; another one follows. */
  RETRYING(false),
  /** Has a result. */
  SUCCEEDED(true),
  /** Has failed, and has no retries left. */
  FAILED(true),
  /** Was cancelled. */
  REVOKED(true),
  /** Did not start before its {@code expires}. */
  EXPIRED(true);

  private final boolean finished;

  TaskState(boolean finished) {
    this.finished = finished;
  }

  /** Whether the state is final. */
  public boolean isFinished() {
    return finished;
  }
}
