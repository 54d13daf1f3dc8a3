package dev.warren.engine.observe;

import dev.warren.engine.db.ParameterBinder;
import dev.warren.engine.db.SqlValues;
import dev.warren.engine.task.ErrorFingerprint;
import dev.warren.engine.task.ObservedTask;
import dev.warren.engine.task.ObservedTask.Call;
import dev.warren.engine.task.ObservedTask.Step;
import dev.warren.engine.task.StepState;
import dev.warren.engine.task.StoredTask;
import dev.warren.engine.task.TaskOptions;
import dev.warren.engine.task.TaskRows;
import dev.warren.engine.task.TaskState;
import dev.warren.wire.TaskError;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.json.JsonMapper;

/** Maps observed tasks to rows of the table {@code observed_task}. */
final class ObservedRows {

  private static final JsonMapper JSON = JsonMapper.shared();

  /** The columns that {@link #asStored} reads, without those that may be long. */
  static final String BRIEF =
      "id, task, queue, state, attempts, retries, due_at, worker, submitted_at, started_at,"
          + " finished_at, error_type, error_message, {asText null} as error_trace,"
          + " {asText null} as result";

  static final String INSERT =
      """
      insert into observed_task (task, queue, args, kwargs, root_id, parent_id, due_at, state,
        state_at, state_clock, worker, result, error_type, error_message, error_trace,
        error_fingerprint, attempts, retries, submitted_at, started_at, finished_at, message_id, id)
      values (?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?)
      """;

  static final String UPDATE =
      """
      update observed_task {index primary} set task = ?, queue = ?, args = ?, kwargs = ?, root_id = ?,
        parent_id = ?, due_at = ?, state = ?, state_at = ?, state_clock = ?, worker = ?, result = ?,
        error_type = ?, error_message = ?, error_trace = ?, error_fingerprint = ?, attempts = ?,
        retries = ?, submitted_at = ?, started_at = ?, finished_at = ?, message_id = ?
      where id = ?
      """;

  private ObservedRows() {}

  /** Sets the parameters of {@link #INSERT} or {@link #UPDATE}. */
  static void bind(ParameterBinder to, ObservedTask task) throws SQLException {
    Call call = task.call();
    to.text(call.task()).text(call.queue()).text(call.args()).text(call.kwargs());
    to.id(call.root()).id(call.parent()).timestamp(call.dueAt());
    Step step = task.step();
    to.text(step.state().name()).timestamp(step.at()).number(step.clock());
    to.text(step.worker()).text(step.result());
    TaskError error = step.error();
    TaskRows.bindError(to, error).text(error == null ? null : error.trace());
    to.text(
        error == null || step.state() != TaskState.FAILED ? null : ErrorFingerprint.of(error).id());
    to.count(task.attempts()).count(task.retries());
    to.timestamp(task.submittedAt()).timestamp(task.startedAt()).timestamp(task.finishedAt());
    to.text(call.messageId()).id(task.id());
  }

  static ObservedTask task(ResultSet row, int index) throws SQLException {
    return new ObservedTask(
        TaskRows.uuid(row, "id"),
        new Call(
            row.getString("task"),
            row.getString("queue"),
            row.getString("args"),
            row.getString("kwargs"),
            SqlValues.id(row, "root_id"),
            SqlValues.id(row, "parent_id"),
            TaskRows.timestamp(row, "due_at"),
            row.getString("message_id")),
        new Step(
            TaskState.valueOf(TaskRows.text(row, "state")),
            TaskRows.instant(row, "state_at"),
            row.getLong("state_clock"),
            row.getString("worker"),
            row.getString("result"),
            TaskRows.error(row)),
        row.getInt("retries"),
        TaskRows.instant(row, "submitted_at"),
        TaskRows.timestamp(row, "started_at"));
  }

  /** The row as callers see it. The result, a text of Python's, becomes a JSON string. */
  static StoredTask asStored(ResultSet row, int index) throws SQLException {
    TaskState state = TaskState.valueOf(TaskRows.text(row, "state"));
    String result = row.getString("result");
    Instant finishedAt = TaskRows.timestamp(row, "finished_at");
    boolean isLater = state == TaskState.SCHEDULED || state == TaskState.RETRYING;
    return new StoredTask(
        TaskRows.uuid(row, "id"),
        Objects.requireNonNullElse(row.getString("task"), ""),
        Objects.requireNonNullElse(row.getString("queue"), ""),
        TaskOptions.NONE,
        state,
        row.getInt("attempts"),
        row.getInt("retries"),
        isLater ? TaskRows.timestamp(row, "due_at") : null,
        row.getString("worker"),
        TaskRows.instant(row, "submitted_at"),
        startedAt(row, finishedAt),
        finishedAt,
        null,
        result == null ? null : JSON.writeValueAsString(result),
        TaskRows.error(row),
        null,
        StepState.NONE,
        null);
  }

  /** A task that was redelivered may begin once more after its end. */
  private static @Nullable Instant startedAt(ResultSet row, @Nullable Instant finishedAt)
      throws SQLException {
    Instant startedAt = TaskRows.timestamp(row, "started_at");
    boolean isAgain = startedAt != null && finishedAt != null && startedAt.isAfter(finishedAt);
    return isAgain ? null : startedAt;
  }
}
