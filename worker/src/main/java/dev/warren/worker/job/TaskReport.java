package dev.warren.worker.job;

import dev.warren.Progress;
import dev.warren.wire.ReplyExtras;
import dev.warren.wire.ReplyMessage;
import dev.warren.wire.RetryBudget;
import dev.warren.wire.TaskError;
import dev.warren.wire.TaskMessage;
import dev.warren.wire.TaskStatus;
import dev.warren.wire.step.Life;
import dev.warren.worker.outcome.Outcome;
import java.time.Instant;
import java.util.Map;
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
    Object result =
        switch (outcome) {
          case Outcome.Succeeded it -> it.result();
          case Outcome.Unsuccessful it -> it.failure().details();
          default -> null;
        };
    return new TaskReport(status, result, outcome.error(), startedAt, extras);
  }

  /** Returns the report of a failure that the worker itself has found. */
  public static TaskReport failed(String type, @Nullable String why, @Nullable Instant startedAt) {
    TaskError error = new TaskError(type, String.valueOf(why), null);
    return new TaskReport(TaskStatus.FAILURE, null, error, startedAt);
  }

  /** A copy for a task that runs again at the given time. */
  public TaskReport dueAt(Instant timestamp) {
    return new TaskReport(
        status, result, error, startedAt, new ReplyExtras(timestamp, extras.log()));
  }

  public static TaskReport progress(Progress reached, @Nullable Instant startedAt) {
    Map<String, Long> fields = Map.of("current", reached.current(), "total", reached.total());
    return new TaskReport(TaskStatus.PROGRESS, fields, null, startedAt);
  }

  /** Returns this report with the result in the form that its source carries. */
  public TaskReport with(@Nullable Object carried) {
    return new TaskReport(status, carried, error, startedAt, extras);
  }

  /**
   * Returns the reply of a task.
   *
   * @param doneAt null unless this is the last reply
   * @param ticket names the run to its store, as does the lineage; null if the store needs none
   */
  public ReplyMessage reply(
      TaskMessage task,
      String worker,
      @Nullable Instant doneAt,
      @Nullable Long ticket,
      @Nullable String lineage) {
    boolean isDecided = status == TaskStatus.FAILURE && RetryBudget.of(task.headers()) != null;
    ReplyExtras more = isDecided ? new ReplyExtras(extras.dueAt(), extras.log(), true) : extras;
    return new ReplyMessage(
        task.id(),
        status,
        result,
        error,
        worker,
        task.attempt(),
        startedAt,
        doneAt,
        more.about(ticket, Life.of(task.headers()), lineage));
  }
}
