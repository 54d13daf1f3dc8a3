package dev.warren.engine.result;

import dev.warren.engine.store.ResultStore;
import dev.warren.engine.store.StoredTask;
import dev.warren.engine.store.TaskUpdate;
import dev.warren.wire.TaskError;
import dev.warren.wire.TaskStatus;
import java.time.Clock;
import java.util.List;

/** Ends tasks that cannot run, and notifies waiting callers. Blocks for the database. */
public final class TaskTerminator {

  private final ResultStore store;
  private final TaskWatch taskWatch;
  private final Clock clock;

  public TaskTerminator(ResultStore store, TaskWatch taskWatch, Clock clock) {
    this.store = store;
    this.taskWatch = taskWatch;
    this.clock = clock;
  }

  /** The task has expired. */
  public void expired(StoredTask task) {
    end(task, TaskStatus.REVOKED, 0, new TaskError("TaskRevokedError", "expired", null));
  }

  /** The task cannot be published. */
  public void failed(StoredTask task, TaskError why) {
    end(task, TaskStatus.FAILURE, task.attempts() + 1, why); // counts as a new attempt
  }

  private void end(StoredTask task, TaskStatus status, int attempt, TaskError why) {
    TaskUpdate end =
        new TaskUpdate(
            task.id(),
            task.generation(),
            status,
            null,
            why,
            null,
            attempt,
            null,
            clock.instant(),
            TaskUpdate.Extras.NONE);
    store.apply(List.of(end), clock.instant()).tasks().forEach(taskWatch::changed);
  }
}
