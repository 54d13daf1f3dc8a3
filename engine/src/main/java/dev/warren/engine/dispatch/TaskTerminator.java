package dev.warren.engine.dispatch;

import dev.warren.engine.task.StoredTask;
import dev.warren.engine.task.TaskUpdate;
import dev.warren.wire.TaskError;
import dev.warren.wire.TaskStatus;
import java.time.Clock;
import java.util.function.Consumer;

/** Ends tasks that cannot run. Blocks for the database. */
public final class TaskTerminator {

  private final Consumer<TaskUpdate> store;
  private final Clock clock;

  public TaskTerminator(Consumer<TaskUpdate> store, Clock clock) {
    this.store = store;

    this.clock = clock;
  }

  /** The task has expired. */
  public void expired(StoredTask task) {
    end(task, TaskStatus.REVOKED, 0, new TaskError(TaskError.REVOKED, "expired", null));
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
    store.accept(end);
  }
}
