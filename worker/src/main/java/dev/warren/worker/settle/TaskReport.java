package dev.warren.worker.settle;

import dev.warren.wire.ReplyExtras;
import dev.warren.wire.TaskError;
import dev.warren.wire.TaskStatus;
import dev.warren.worker.execute.Outcome;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/** The part of a reply that depends on the state of the task. */
public record TaskReport(
    TaskStatus status,
    @Nullable Object result,
    @Nullable TaskError error,
    @Nullable Instant startedAt,
    ReplyExtras extras) {

  public TaskReport(
      TaskStatus status,
      @Nullable Object result,
      @Nullable TaskError error,
      @Nullable Instant startedAt) {
    this(status, result, error, startedAt, ReplyExtras.NONE);
  }

  /** The report of an attempt that has ended. */
  static TaskReport of(TaskStatus status, Outcome outcome, @Nullable Instant startedAt) {
    ReplyExtras extras = new ReplyExtras(null, outcome.log());
    return new TaskReport(status, outcome.value(), outcome.error(), startedAt, extras);
  }

  /** Returns the report of a failure that the worker itself has found. */
  static TaskReport failed(String type, @Nullable String why, @Nullable Instant startedAt) {
    TaskError error = new TaskError(type, String.valueOf(why), null);
    return new TaskReport(TaskStatus.FAILURE, null, error, startedAt);
  }

  /** A copy for a task that runs again at the given time. */
  TaskReport dueAt(Instant timestamp) {
    return new TaskReport(
        status, result, error, startedAt, new ReplyExtras(timestamp, extras.log()));
  }
}
