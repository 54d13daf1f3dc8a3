package dev.warren.engine.task;

import dev.warren.Progress;
import dev.warren.engine.db.Database;
import dev.warren.engine.db.PagedIndex;
import dev.warren.engine.db.ParameterBinder;
import dev.warren.engine.db.SqlValues;
import dev.warren.engine.flow.TurnRequests;
import dev.warren.wire.TaskError;
import dev.warren.wire.step.PlanFormat;
import java.nio.charset.StandardCharsets;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.ResultSetExtractor;
import org.springframework.jdbc.core.RowMapper;

/** Maps tasks to rows of the table {@code task}. */
public final class TaskRows {

  private static final String WITHOUT_TEXTS =
      "id, task, queue, state, priority, eta, expires, soft_time_limit_ms, time_limit_ms,"
          + " max_retries, attempts, retries, due_at, worker, submitted_at, started_at,"
          + " finished_at, progress_current, progress_total, group_id, first_item, items, done,"
          + " failed, generation, star, items_apart, cancel_requested, error_type, error_message,"
          + " labels, trace_parent, schedule_id, scheduled_for, retry_of, headers, on_failure, flow, more_options";

  private static final String OF_STEPS =
      ", dispatch, run_state, parent_id, parent_step, stepless, life, durable_state";

  /** All columns of a task, which has its arguments in another table. */
  public static final String COLUMNS = WITHOUT_TEXTS + OF_STEPS + ", error_trace, result";

  /** As {@link #COLUMNS}, without the columns that may be long. */
  public static final String BRIEF =
      WITHOUT_TEXTS + OF_STEPS + ", {asText null} as error_trace, {asText null} as result";

  public static final String UNFINISHED = "('SCHEDULED', 'QUEUED', 'STARTED', 'RETRYING')";

  /** The names of {@link PlanFormat#is}, as the index of such tasks has them. */
  public static final String PLANS =
      "('%s', '%s', '%s')".formatted(PlanFormat.WORKFLOW, PlanFormat.UNDO, PlanFormat.SIGNAL);

  /** See {@link StoredTask#isHeld}. An undo without an error only waits for too long. */
  public static final String HELD =
      "(repair_since is not null and state = 'SCHEDULED' and (task <> '"
          + PlanFormat.UNDO
          + "' or error_type is not null))";

  /** See {@link TurnRequests}. */
  public static final String PARKED = "(publish_at is null and heard_at is null)";

  /** The columns of a call: its options, when it is due, and the size of its arguments. */
  private static final List<String> OF_CALL =
      List.of(
          "priority",
          "eta",
          "expires",
          "soft_time_limit_ms",
          "time_limit_ms",
          "max_retries",
          "trace_parent",
          "labels",
          "headers",
          "on_failure",
          "flow",
          "more_options",
          "due_at",
          "content_bytes");

  public static final String INSERT = insert(List.of("attempts"));

  /** Also has what a claim writes. Each column costs time, so other tasks do without. */
  public static final String INSERT_STARTED =
      insert(
          List.of(
              "attempts",
              "heard_at",
              "worker",
              "started_at",
              "dispatch",
              "run_state",
              "stepless",
              "durable_state",
              "application",
              "app_version",
              "owner"));

  private static final String INSERT_LABEL =
      "insert into task_label (name, label_value, task_id) values (?, ?, ?)";

  public static final String INSERT_CONTENT =
      "insert into task_content (task_id, args, kwargs) values (?, ?, ?)";

  /** The steps of a finished task count as its arguments, and are removed with them. */
  public static final String STEP_BYTES =
      "(select coalesce(sum(bytes), 0) from task_step where task_id = task.id)";

  /** Writes the columns that a reply or a cancellation may change. */
  public static final String UPDATE =
      """
      update task {index primary} set state = ?, attempts = ?, retries = ?, due_at = ?, worker = ?, started_at = ?,
        finished_at = ?, progress_current = ?, progress_total = ?, result = ?, error_type = ?,
        error_message = ?, error_trace = ?, done = ?, failed = ?, generation = ?,
        items_apart = ?, publish_at = ?,
        heard_at = ?, accepted = true, result_bytes = ?, error_fingerprint = ?,
        content_bytes = content_bytes + case when ? then %s else 0 end,
        repair_since = case when ? then null else repair_since end
      where id = ?
      """
          .formatted(STEP_BYTES);

  private TaskRows() {}

  private static String insert(List<String> ofRun) {
    return """
    insert into task (%s, id, task, queue, state, submitted_at, group_id, first_item, items,
      generation, star, publish_at, accepted, schedule_id, scheduled_for, retry_of, life,
      %s, retries, done, failed, cancel_requested)
    values (%s?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, 0, 0, 0, false)
    """
        .formatted(
            String.join(", ", OF_CALL),
            String.join(", ", ofRun),
            "?, ".repeat(OF_CALL.size() + ofRun.size()));
  }

  private static ParameterBinder bindCall(ParameterBinder to, NewRow row) throws SQLException {
    TaskOptions options = row.task().options();
    to.count(options.priority()).timestamp(options.eta()).timestamp(options.expires());
    to.millis(options.softTimeLimit()).millis(options.timeLimit()).count(options.maxRetries());
    to.text(options.origin().traceParent()).text(labels(options.labels())).text(options.headers());
    to.text(options.onFailure() == null ? null : options.onFailure().text());
    to.text(options.flow().text()).text(options.more().text());
    return to.timestamp(row.task().dueAt()).number(bytes(row.args(), row.kwargs()));
  }

  public static void bindInsert(ParameterBinder to, NewRow row) throws SQLException {
    StoredTask task = row.task();
    GroupPart part = task.part();
    bindCall(to, row).id(task.id()).text(task.task()).text(task.queue());
    to.text(task.state().name()).timestamp(task.submittedAt());
    to.id(part == null ? null : part.group()).count(part == null ? null : part.first());
    to.count(part == null ? null : part.items()).count(part == null ? null : part.generation());
    to.flag(part == null ? null : part.star());
    to.timestamp(task.takesTurns() || row.isStarted() ? null : row.publishAt())
        .flag(row.accepted());
    ScheduledTick scheduled = task.options().origin().scheduled();
    to.text(scheduled == null ? null : scheduled.schedule());
    to.timestamp(scheduled == null ? null : scheduled.tick());
    to.id(task.options().origin().retryOf())
        .number(task.life())
        .count(row.isStarted() ? task.attempts() : 0);
  }

  public static void bindInsertStarted(ParameterBinder to, NewRow row) throws SQLException {
    bindInsert(to, row);
    StoredTask task = row.task();
    StepState steps = task.steps();
    to.timestamp(task.submittedAt()).text(task.worker()).timestamp(task.startedAt());
    to.count(steps.dispatch()).text(steps.run().text()).flag(steps.isStepless());
    to.text(steps.durable().text())
        .text(steps.durable().application())
        .text(steps.durable().version())
        .number(present(steps.run().owner()).getMostSignificantBits()); // the run's lease
  }

  /** Gives a task whose row is locked other arguments and options. */
  public static void replaceCall(Database database, NewRow call) {
    List<NewRow> one = List.of(call);
    UUID id = call.task().id();
    database.batch(
        "update task {index primary} set " + String.join(" = ?, ", OF_CALL) + " = ? where id = ?",
        one,
        (to, row) -> bindCall(to, row).id(id));
    database
        .sql("update task_content {index primary} set args = ?, kwargs = ? where task_id = ?")
        .params(call.args(), call.kwargs(), id)
        .update();
    database
        .sql("{deleteFrom task_label, task_label_task} where task_id = ? and name <> ?")
        .params(id, OrphanedBlobs.LABEL)
        .update();
    insertLabels(database, one);
  }

  /** Writes the outcomes that finished parts have gained. */
  public static void updateItems(Database database, List<StoredTask> parts) {
    database.batch(
        "update task {index primary} set result = ?, result_bytes = ?, done = ?, failed = ?, generation = ? where id = ?",
        parts,
        (to, task) -> {
          GroupPart part = present(task.part());
          to.text(task.result())
              .number(bytes(task.result()))
              .count(part.done())
              .count(part.failed())
              .count(part.generation())
              .id(task.id());
        });
  }

  /** Tasks without labels need no statement. */
  public static void insertLabels(Database database, List<NewRow> rows) {
    List<Label> labels =
        rows.stream()
            .map(NewRow::task)
            .flatMap(task ->
                task.options().labels().entrySet().stream()
                    .map(label -> new Label(task.id(), label.getKey(), label.getValue())))
            .toList();
    database.batchAtOnce(
        INSERT_LABEL,
        labels,
        (to, label) -> to.text(label.name()).text(label.value()).id(label.task()));
  }

  private record Label(UUID task, String name, String value) {}

  public static void bindContent(ParameterBinder to, NewRow row) throws SQLException {
    to.id(row.task().id()).text(row.args()).text(row.kwargs());
  }

  /**
   * Binds the parameters of the statement that updates a task.
   *
   * @param publishAt its place in the outbox, or null
   * @param heardAt now, or null if it is finished
   * @param failure the fingerprint of a failed task's error, or null
   */
  public static void bindUpdate(
      ParameterBinder to,
      StoredTask task,
      @Nullable Instant publishAt,
      @Nullable Instant heardAt,
      @Nullable ErrorFingerprint failure)
      throws SQLException {
    TaskError error = task.error();
    GroupPart part = task.part();
    to.text(task.state().name()).count(task.attempts()).count(task.retries());
    to.timestamp(task.dueAt()).text(task.worker());
    to.timestamp(task.startedAt()).timestamp(task.finishedAt());
    bindProgress(to, task.progress());
    bindError(to.text(task.result()), error).text(error == null ? null : error.trace());
    to.count(part == null ? null : part.done()).count(part == null ? null : part.failed());
    to.count(part == null ? null : part.generation()).flag(part != null && part.isApart());
    to.timestamp(publishAt).timestamp(heardAt);
    to.number(bytes(task.result(), error == null ? null : error.trace()));
    boolean endsSteps = task.state().isFinished() && task.steps().isDurable();
    to.text(failure == null ? null : failure.id()).flag(endsSteps).flag(endsSteps).id(task.id());
  }

  public static ParameterBinder bindProgress(ParameterBinder to, @Nullable Progress progress)
      throws SQLException {
    return to.number(progress == null ? null : progress.current())
        .number(progress == null ? null : progress.total());
  }

  /** Binds the type and the message of an error. */
  public static ParameterBinder bindError(ParameterBinder to, @Nullable TaskError error)
      throws SQLException {
    return to.text(error == null ? null : error.type())
        .text(error == null ? null : error.message());
  }

  public static long bytes(@Nullable String... texts) {
    long bytes = 0;
    for (String text : texts) {
      bytes += text == null ? 0 : text.getBytes(StandardCharsets.UTF_8).length;
    }
    return bytes;
  }

  public static StoredTask task(ResultSet row, int index) throws SQLException {
    return new StoredTask(
        uuid(row, "id"),
        text(row, "task"),
        text(row, "queue"),
        options(row),
        TaskState.valueOf(text(row, "state")),
        row.getInt("attempts"),
        row.getInt("retries"),
        timestamp(row, "due_at"),
        row.getString("worker"),
        present(timestamp(row, "submitted_at")),
        timestamp(row, "started_at"),
        timestamp(row, "finished_at"),
        progress(row),
        row.getString("result"),
        error(row),
        part(row),
        steps(row),
        row.getObject("life", Long.class));
  }

  public static UUID uuid(ResultSet row, String column) throws SQLException {
    return present(SqlValues.id(row, column));
  }

  public static String text(ResultSet row, String column) throws SQLException {
    return present(row.getString(column));
  }

  public static @Nullable Instant timestamp(ResultSet row, String column) throws SQLException {
    OffsetDateTime timestamp = SqlValues.time(row, column);
    return timestamp == null ? null : timestamp.toInstant();
  }

  /** Reads a timestamp that is never null. */
  public static Instant instant(ResultSet row, String column) throws SQLException {
    return present(timestamp(row, column));
  }

  /** Collects rows by the value of a column. Of rows with the same key, the last one stays. */
  public static <K, V> ResultSetExtractor<Map<K, V>> mapBy(
      String column, Class<K> type, RowMapper<V> value) {
    return rows -> {
      Map<K, V> all = new HashMap<>();
      for (int index = 0; rows.next(); index++) {
        Object key = type == UUID.class ? SqlValues.id(rows, column) : rows.getObject(column, type);
        all.put(present(type.cast(key)), value.mapRow(rows, index));
      }
      return all;
    };
  }

  public static Content content(ResultSet row, int index) throws SQLException {
    return new Content(text(row, "args"), text(row, "kwargs"));
  }

  public static <T> T present(@Nullable T value) throws SQLException {
    if (value == null) {
      throw new SQLException("a column that is never null is null");
    }
    return value;
  }

  private static TaskOptions options(ResultSet row) throws SQLException {
    return new TaskOptions(
        row.getObject("priority", Integer.class),
        timestamp(row, "eta"),
        timestamp(row, "expires"),
        duration(row, "soft_time_limit_ms"),
        duration(row, "time_limit_ms"),
        row.getInt("max_retries"),
        labels(row.getString("labels")),
        row.getString("headers"),
        FollowUp.read(row.getString("on_failure")),
        Flow.read(row.getString("flow")),
        TaskOptions.More.read(row.getString("more_options")),
        origin(row));
  }

  private static TaskOrigin origin(ResultSet row) throws SQLException {
    String schedule = row.getString("schedule_id");
    Instant tick = timestamp(row, "scheduled_for");
    return new TaskOrigin(
        row.getString("trace_parent"),
        schedule == null || tick == null ? null : new ScheduledTick(schedule, tick),
        SqlValues.id(row, "retry_of"));
  }

  /** Neither names nor values have line breaks, and names have no equals sign. */
  private static @Nullable String labels(Map<String, String> labels) {
    return labels.isEmpty()
        ? null
        : labels.entrySet().stream()
            .map(label -> label.getKey() + "=" + label.getValue())
            .collect(Collectors.joining("\n"));
  }

  public static SortedMap<String, String> labels(@Nullable String lines) {
    SortedMap<String, String> labels = new TreeMap<>();
    for (String label : lines == null ? new String[0] : lines.split("\n")) {
      int end = label.indexOf('=');
      labels.put(label.substring(0, end), label.substring(end + 1));
    }
    return labels;
  }

  private static @Nullable Duration duration(ResultSet row, String column) throws SQLException {
    Long millis = row.getObject(column, Long.class);
    return millis == null ? null : Duration.ofMillis(millis);
  }

  private static @Nullable Progress progress(ResultSet row) throws SQLException {
    Long current = row.getObject("progress_current", Long.class);
    return current == null ? null : new Progress(current, row.getLong("progress_total"));
  }

  public static @Nullable TaskError error(ResultSet row) throws SQLException {
    String type = row.getString("error_type");
    String message = row.getString("error_message");
    return type == null
        ? null
        : new TaskError(type, message == null ? "" : message, row.getString("error_trace"));
  }

  private static @Nullable GroupPart part(ResultSet row) throws SQLException {
    UUID group = SqlValues.id(row, "group_id");
    return group == null
        ? null
        : new GroupPart(
            group,
            row.getInt("first_item"),
            row.getInt("items"),
            row.getInt("done"),
            row.getInt("failed"),
            row.getInt("generation"),
            row.getBoolean("star"),
            row.getBoolean("items_apart"));
  }

  private static StepState steps(ResultSet row) throws SQLException {
    Integer dispatch = row.getObject("dispatch", Integer.class);
    UUID parent = SqlValues.id(row, "parent_id");
    return dispatch == null && parent == null
        ? StepState.NONE
        : new StepState(
            dispatch,
            StepState.Run.read(row.getString("run_state")),
            parent == null ? null : new StepState.ParentStep(parent, text(row, "parent_step")),
            row.getBoolean("stepless"),
            DurableState.read(row.getString("durable_state")));
  }

  /** Returns the tasks in a state, by the time of their submission. */
  public static PagedIndex<OffsetDateTime> inState(TaskState state) {
    return PagedIndex.ofTimes(
        "task {onlyIndex task_listed}", "state = '" + state + "'", "state, submitted_at");
  }

  /** Deletes the steps and signals of tasks. */
  public static void removeSteps(Database database, Collection<UUID> tasks) {
    for (String table : List.of("task_step", "task_signal")) {
      database
          .sql("{deleteFrom " + table + ", primary} where task_id {in :ids}")
          .param("ids", SqlValues.ids(tasks))
          .update();
    }
  }
}
