package dev.warren.engine;

import dev.warren.Progress;
import dev.warren.engine.task.GroupPart;
import dev.warren.engine.task.StepState;
import dev.warren.engine.task.StoreIds;
import dev.warren.engine.task.StoredTask;
import dev.warren.engine.task.TaskOptions;
import dev.warren.engine.task.TaskState;
import dev.warren.wire.TaskError;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/** Tasks at any point of their lives, for tests. */
public final class Tasks {

  public static final Instant NOON = Instant.parse("2026-11-22T12:00:00Z");

  private Tasks() {}

  public static StoredTask queued() {
    return queued("demo.sleep", TaskOptions.NONE, null);
  }

  public static StoredTask queued(String name, TaskOptions options, @Nullable GroupPart part) {
    return StoredTask.submitted(
        StoreIds.next(System.currentTimeMillis()), name, "tasks", options, NOON, part);
  }

  public static StoredTask started(StoredTask task) {
    return with(task, TaskState.STARTED, null, null, null);
  }

  public static StoredTask at(StoredTask task, long current, long total) {
    return with(task, TaskState.STARTED, null, null, new Progress(current, total));
  }

  public static StoredTask succeeded(StoredTask task, String result) {
    return with(task, TaskState.SUCCEEDED, result, null, null);
  }

  public static StoredTask failed(StoredTask task, String message) {
    TaskError error = new TaskError("IllegalStateException", message, null);
    return with(task, TaskState.FAILED, null, error, null);
  }

  public static StoredTask revoked(StoredTask task) {
    TaskError error = new TaskError("TaskRevokedError", "cancelled", null);
    return with(task, TaskState.REVOKED, null, error, null);
  }

  public static StoredTask with(
      StoredTask task,
      TaskState state,
      @Nullable String result,
      @Nullable TaskError error,
      @Nullable Progress progress) {
    boolean begun = state != TaskState.QUEUED && state != TaskState.SCHEDULED;
    return new StoredTask(
        task.id(),
        task.task(),
        task.queue(),
        task.options(),
        state,
        begun ? 1 : 0,
        task.retries(),
        task.dueAt(),
        begun ? "4711@host" : null,
        task.submittedAt(),
        begun ? NOON : null,
        state.isFinished() ? NOON.plusSeconds(1) : null,
        progress,
        result,
        error,
        task.part(),
        StepState.NONE,
        null);
  }
}
