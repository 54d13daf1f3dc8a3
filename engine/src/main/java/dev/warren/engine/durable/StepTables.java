package dev.warren.engine.durable;

import dev.warren.engine.accept.TaskInserts;
import dev.warren.engine.db.Database;
import dev.warren.engine.db.PagedIndex;
import dev.warren.engine.db.ParameterBinder;
import dev.warren.engine.db.SqlValues;
import dev.warren.engine.flow.TurnRequests;
import dev.warren.engine.flow.UniqueKeys;
import dev.warren.engine.output.OutputWrites;
import dev.warren.engine.result.CancelStatements;
import dev.warren.engine.result.ResultUpdates;
import dev.warren.engine.task.AfterCommit;
import dev.warren.engine.task.Content;
import dev.warren.engine.task.DurableState;
import dev.warren.engine.task.GroupRows;
import dev.warren.engine.task.Identity;
import dev.warren.engine.task.ItemOutcomes;
import dev.warren.engine.task.NewRow;
import dev.warren.engine.task.Relatives;
import dev.warren.engine.task.StepState;
import dev.warren.engine.task.StoredTask;
import dev.warren.engine.task.TaskCache;
import dev.warren.engine.task.TaskGroup;
import dev.warren.engine.task.TaskReads;
import dev.warren.engine.task.TaskReads.Locked;
import dev.warren.engine.task.TaskRows;
import dev.warren.engine.task.TaskState;
import dev.warren.wire.TaskError;
import dev.warren.wire.step.StepRecord;
import dev.warren.wire.step.Writing;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * The rows that the rules of durable tasks read and write, within one transaction: above all,
 * {@code task_step} and {@code task_signal}. Not thread-safe. A task's steps and signals change
 * only while its row is locked.
 *
 * <p>Writes are collected, so that a batch of requests needs few statements: call {@link #flush}
 * before the commit.
 */
public final class StepTables {
  private static final int PAGE = 2000;

  /**
   * As a JSON string, a value may be twice as long. A page then still fits a message of 512 KiB.
   */
  private static final int PAGE_BYTES = 200 * 1024;

  private static final int BYTES_AROUND_A_STEP = 150;

  /** Of its earlier rounds, a task remembers so many signals, to detect their repetition. */
  private static final int SIGNALS_KEPT = 100;

  private static final String WITHOUT_VALUE =
      "name, step_number, kind, bytes, error_type, error_message, child_id, started_at, ended_at, try_number, undo_of, from_java";
  private static final String WHOLE =
      "select " + WITHOUT_VALUE + ", step_value from task_step where task_id = :task";

  private static final String INSERT =
      "insert into task_step (task_id, "
          + WITHOUT_VALUE
          + ", step_value) values (?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?) {ifAbsent task_id}";

  private static final String END =
      "update task_step {index primary} set step_value = ?, bytes = ?, error_type = ?, error_message = ?, ended_at = ?,"
          + " from_java = ? where task_id = ? and name = ? and ended_at is null";

  private static final String MOVE =
      """
      update task {index primary} set state = ?, attempts = ?, due_at = ?, publish_at = ?, heard_at = ?, worker = ?,
        started_at = ?, dispatch = ?, run_state = ?, wait_reason = ?, stepless = ?, life = ?,
        expires = ?, durable_state = ?, application = ?, app_version = ?, repair_since = null,
        error_fingerprint = null, error_trace = null, progress_current = ?,
        progress_total = ?, error_type = null, error_message = null, accepted = true
      where id = ?
      """;

  /** Steps in the order of their names, and whether more follow. */
  record StepPage(List<StepRecord> steps, boolean hasMore, List<String> loose) {
    StepPage(List<StepRecord> steps, boolean hasMore) {
      this(steps, hasMore, List.of());
    }
  }

  /**
   * A signal that no wait has taken.
   *
   * @param reason why a wait has set it aside; null if it still waits
   */
  record Received(String name, String value, @Nullable String reason, boolean isFromJava) {}

  /**
   * The signals that a task has got.
   *
   * @param next the arrival of the next one
   * @param bytes of those that no wait has taken
   * @param hasKey whether one of them has the key that was asked for
   */
  record Inbox(int signals, int next, long bytes, boolean hasKey) {}

  private record Size(String name, int bytes, boolean isLoose) {}

  private record OfTask(UUID task, StepRecord step) {}

  private final Database database;
  private final AfterCommit after;
  private final Relatives relatives;
  private final TaskReads reads;
  private final Instant now;
  private final List<OfTask> added = new ArrayList<>();
  private final List<OfTask> ended = new ArrayList<>();
  private final List<NewRow> newTasks = new ArrayList<>();
  private final Map<UUID, StoredTask> moved = new LinkedHashMap<>();
  private final Map<UUID, StoredTask> noted = new LinkedHashMap<>();

  private final Map<UUID, Instant> repairs = new LinkedHashMap<>();
  private final Map<UUID, Set<String>> loosened = new LinkedHashMap<>();

  StepTables(Database database, AfterCommit after, Relatives relatives, Instant now) {
    this.database = database;
    this.after = after;
    this.relatives = relatives;
    this.reads = new TaskReads(database);
    this.now = now;
  }

  /** Writes all that is collected. */
  void flush() {
    flushSteps();
    List<StoredTask> tasks = List.copyOf(moved.values());
    database.batch( // the deadline of a wait that a signal ends must not end a later one
        "{deleteFrom turn_request, turn_request_task} where task_id = ? and due_at = (select due_at from task where id = ?)",
        tasks.stream()
            .filter(task -> task.takesTurns() && task.state() == TaskState.QUEUED)
            .toList(),
        (to, task) -> to.id(task.id()).id(task.id()));
    database.batchAtOnce(MOVE, tasks, this::bindMove);
    new TaskCache(database).wrote(tasks);
    askForTurns(tasks);
    database.batch(
        "update task {index primary} set dispatch = ?, run_state = ?, wait_reason = ?, stepless = ?, durable_state = ?, progress_current = ?, progress_total = ? where id = ?",
        List.copyOf(noted.values()),
        (to, task) -> {
          bindRun(to, task.steps()).flag(task.steps().isStepless());
          to.text(task.steps().durable().text());
          TaskRows.bindProgress(to, task.progress()).id(task.id());
        });
    database.batch(
        "update task {index primary} set repair_since = ? where id = ?",
        List.copyOf(repairs.entrySet()),
        (to, one) -> to.timestamp(one.getValue()).id(one.getKey()));
    repairs.clear();
    if (!newTasks.isEmpty()) {
      new TaskInserts(database, after, relatives).addMissing(newTasks);
    }
    if (!tasks.isEmpty()) {
      after.changed(tasks.stream().map(StoredTask::shown).toList());
    }
    after.due(tasks.stream().filter(task -> task.isDueAt(now)).toList());
    moved.clear();
    noted.clear();
    newTasks.clear();
  }

  /**
   * A task that waits is parked, which frees its permits. It asks for them again when it is due.
   */
  private void askForTurns(List<StoredTask> tasks) {
    List<StoredTask> inTurn = tasks.stream().filter(StoredTask::takesTurns).toList();
    TurnRequests.insert(
        database,
        inTurn.stream()
            .filter(task -> task.dueAt() != null)
            .map(task ->
                TurnRequests.Request.of(task.id(), TurnRequests.Kind.TURN, task.shown().dueAt()))
            .toList());
    if (!inTurn.isEmpty()) {
      after.wakeAdmission(inTurn.stream().allMatch(task -> task.state() == TaskState.STARTED));
    }
  }

  private void bindMove(ParameterBinder to, StoredTask task) throws SQLException {
    to.text(task.state().name()).count(task.attempts());
    to.timestamp(task.shown().dueAt()).timestamp(task.takesTurns() ? null : task.dueAt());
    to.timestamp(task.state() == TaskState.STARTED ? now : null);
    to.text(task.worker()).timestamp(task.startedAt());
    bindRun(to, task.steps());
    to.flag(task.steps().isStepless()).number(task.life());
    to.timestamp(task.steps().isStepless() ? task.options().expires() : null);
    DurableState durable = task.steps().durable();
    to.text(durable.text()).text(durable.application()).text(durable.version());
    TaskRows.bindProgress(to, task.progress()).id(task.id());
  }

  private static ParameterBinder bindRun(ParameterBinder to, StepState steps) throws SQLException {
    StepState.Wait wait = steps.run().waits();
    return to.count(steps.dispatch())
        .text(steps.run().text())
        .text(wait == null ? null : wait.reason());
  }

  private void flushSteps() {
    database.batchAtOnce(
        INSERT,
        added,
        (to, one) -> {
          StepRecord step = one.step;
          to.id(one.task).text(step.name()).count(step.number()).text(step.kind().name());
          TaskRows.bindError(to.count(bytes(step)), step.error());
          to.id(step.child())
              .timestamp(step.startedAt())
              .timestamp(step.endedAt())
              .count(step.tryNumber())
              .text(step.undoOf())
              .flag(step.fromJava() != null)
              .text(step.value());
        });
    database.batch(
        END,
        ended,
        (to, one) -> {
          TaskRows.bindError(to.text(one.step.value()).count(bytes(one.step)), one.step.error());
          to.timestamp(one.step.endedAt())
              .flag(one.step.fromJava() != null)
              .id(one.task)
              .text(one.step.name());
        });
    loosened.forEach((task, names) ->
        database
            .sql(
                "update task_step {index primary} set loose = true where task_id = :task and name {in :names}")
            .param("task", task)
            .param("names", SqlValues.texts(names))
            .update());
    added.clear();
    ended.clear();
    loosened.clear();
  }

  private static int bytes(StepRecord step) {
    return StepRecord.bytes(step.value())
        + StepRecord.bytes(step.error() == null ? null : step.error().message());
  }

  // --- tasks -------------------------------------------------------------------------------------

  /** Locks the tasks that exist. */
  List<Locked> lock(Collection<UUID> tasks) {
    flush();
    return reads.lock(tasks);
  }

  /** Writes a task that a run has claimed. The expiry of a durable one no longer applies. */
  void claimed(StoredTask before, StoredTask task) {
    if (before.attempts() > 0 && task.attempts() > before.attempts() && !before.isSnoozing()) {
      ResultUpdates.keepUnendedAttempt(database, before);
    }
    noted.remove(task.id());
    moved.put(task.id(), task);
  }

  /**
   * Writes a task that has no run. It is published at its {@link StoredTask#dueAt}, if it has one.
   */
  void released(StoredTask task) {
    noted.remove(task.id());
    moved.put(task.id(), task);
  }

  /**
   * Ends the lease of a locked task that was claimed before its deadline, because the clock has
   * stepped back. Marked as sent, it would lose that deadline.
   */
  void keepDeadline(UUID task) {
    database
        .sql(
            "update task {index primary} set publish_at = due_at where id = ? and publish_at is not null and due_at is not null")
        .param(task)
        .update();
  }

  /** Writes only a task's {@link StoredTask#steps} and its progress. */
  void noted(StoredTask task) {
    noted.put(task.id(), task);
  }

  /** Adds a task with its place in the outbox, unless its id exists. */
  void add(NewRow task) {
    newTasks.add(task);
  }

  /** Adds a step, unless its name exists. */
  void add(UUID task, StepRecord step) {
    added.add(new OfTask(task, step));
  }

  /** Cancels tasks, and tells their parents and children. */
  void cancel(Collection<UUID> tasks, Instant time) {
    flush();
    new CancelStatements(database, after, relatives).cascade(List.copyOf(tasks), time);
  }

  /** See {@link CancelStatements#wouldReplay}. */
  boolean wouldReplay(StoredTask task) {
    return new CancelStatements(database, after, relatives).wouldReplay(task);
  }

  /** The tasks that exist of these, without a lock and without their results. */
  List<StoredTask> find(Collection<UUID> tasks) {
    flush();
    return reads.findBrief(tasks);
  }

  /** As {@link #find}, for one task. Returns null if there is no id, or no such task. */
  @Nullable StoredTask findOne(@Nullable UUID id) {
    return id == null ? null : find(List.of(id)).stream().findFirst().orElse(null);
  }

  /** The id of the task that an id leads to. */
  UUID own(UUID id) {
    return new Identity(database).own(id);
  }

  /** The task that has taken a unique key last. */
  Optional<UUID> holder(String task, String key) {
    return new UniqueKeys(database, reads).holder(task, key);
  }

  /**
   * Adds a task, unless another one holds its unique key. Returns the id of the holder.
   *
   * @throws IllegalArgumentException if that one is of another context
   */
  UUID addUnique(NewRow task) {
    UUID id = task.task().id();
    UniqueKeys.Sifted sifted = new TaskInserts(database, after, relatives).insert(List.of(task));
    if (!sifted.conflicts().isEmpty()) {
      throw new IllegalArgumentException(UniqueKeys.refusal(task.task()));
    }
    return sifted.duplicates().getOrDefault(id, id);
  }

  /** Notes from when on a task needs an operator. That ends when it is claimed or released. */
  void needsRepair(UUID task, Instant since) {
    repairs.put(task, since);
  }

  /** Lets the admission look at a task that has finished. */
  void review(StoredTask task) {
    TurnRequests.add(database, after, TurnRequests.Kind.REVIEW, List.of(task));
  }

  /** Removes all steps of a task, and gives it the name and the arguments of another call. */
  void restart(UUID task, NewRow call) {
    flushSteps();
    database.sql("{deleteFrom task_step, primary} where task_id = ?").param(task).update();
    database
        .sql(
            "{deleteFrom task_signal, primary} where task_id = :task and signal_value is null and arrival < (select arrival from (select max(arrival) as arrival from task_signal where task_id = :task) newest) - "
                + SIGNALS_KEPT)
        .param("task", task)
        .update();
    database
        .sql("update task {index primary} set task = ?, content_bytes = ? where id = ?")
        .params(call.task().task(), TaskRows.bytes(call.args(), call.kwargs()), task)
        .update();
    database
        .sql("update task_content {index primary} set args = ?, kwargs = ? where task_id = ?")
        .params(call.args(), call.kwargs(), task)
        .update();
    OutputWrites.countBytes(database, task);
  }

  /** Stores values and chunks of the run that owns a task. */
  Writing.Receipt write(UUID task, UUID run, Writing writing) {
    return new OutputWrites(database, after, task, run, writing).apply();
  }

  /** Gives a task the values that another has published. */
  void copyValues(UUID from, UUID to) {
    OutputWrites.copyValues(database, from, to);
  }

  /** The arguments of a task; empty if they are removed. */
  Optional<Content> content(UUID task) {
    return reads.content(task);
  }

  /** A group with its counts. */
  Optional<TaskGroup> group(UUID id) {
    return new GroupRows(database).find(id);
  }

  /** The parts of a group from the one that has an item on, with their results. */
  List<StoredTask> parts(UUID group, int from, int limit) {
    return reads.parts(group, from, limit);
  }

  /** Returns the tasks or groups that hold idempotency keys. */
  List<UUID> holders(List<String> keys) {
    return database
        .sql("select task_id from idempotency where request_key {in :keys} order by task_id")
        .param("keys", SqlValues.texts(keys))
        .query((row, index) -> TaskRows.uuid(row, "task_id"))
        .list();
  }

  /** Returns the task names of the groups that were accepted since a time. */
  List<String> groupTasksSince(Instant since) {
    Set<String> names = new TreeSet<>();
    for (String stage : List.of("SEALED", "RELEASED")) {
      PagedIndex<OffsetDateTime> groups =
          PagedIndex.ofTimes(
              "task_group {onlyIndex task_group_age}",
              "stage = '" + stage + "'",
              "stage, submitted_at");
      groups.forEachPage(
          database,
          SqlValues.time(since.minusNanos(1000)),
          "select distinct task from " + groups.rows(),
          page -> names.addAll(page.query((row, index) -> TaskRows.text(row, "task")).list()));
    }
    return List.copyOf(names);
  }

  /** Returns unfinished parts of a group that nobody has cancelled. */
  List<UUID> uncancelledParts(UUID group, int limit) {
    return database
        .sql(
            "select id from task where group_id = ? and {filter finished_at is null}"
                + " and cancel_requested = false limit ?")
        .params(group, limit)
        .query((row, index) -> TaskRows.uuid(row, "id"))
        .list();
  }

  // --- steps -------------------------------------------------------------------------------------

  /** All steps of a task by their numbers. Each value is left out, or an empty text. */
  List<StepRecord> outline(UUID task) {
    flushSteps();
    return database
        .sql(
            "select "
                + WITHOUT_VALUE
                + ", case when step_value is not null then '' end as step_value"
                + " from task_step where task_id = :task order by step_number")
        .param("task", task)
        .query(StepTables::step)
        .list();
  }

  /** The steps that exist of these. */
  List<StepRecord> steps(UUID task, Collection<String> names) {
    flushSteps();
    return database
        .sql(WHOLE + " and name {in :names}")
        .param("task", task)
        .param("names", SqlValues.texts(names))
        .query(StepTables::step)
        .list();
  }

  /** Returns the step of this name with its value; empty if there is none. */
  Optional<StepRecord> findStep(UUID task, String name) {
    return steps(task, List.of(name)).stream().findFirst();
  }

  /**
   * The steps after a name; the first ones for an empty name. Reads only as many values as fit: the
   * sizes come first.
   */
  StepPage page(UUID task, String after) {
    flushSteps();
    List<Size> sizes =
        database
            .sql(
                "select name, bytes, loose from task_step where task_id = :task and name > :after order by task_id, name limit :limit")
            .param("task", task)
            .param("after", after)
            .param("limit", PAGE)
            .query((row, index) ->
                new Size(TaskRows.text(row, "name"), row.getInt("bytes"), row.getBoolean("loose")))
            .list();
    int fitting =
        SqlValues.fitting(
                sizes,
                size -> size.bytes + 2L * StepRecord.bytes(size.name) + BYTES_AROUND_A_STEP,
                PAGE_BYTES)
            .size();
    if (fitting == 0) {
      return new StepPage(List.of(), false);
    }
    List<StepRecord> steps =
        database
            .sql(WHOLE + " and name > :after and name <= :last order by task_id, name")
            .param("task", task)
            .param("after", after)
            .param("last", sizes.get(fitting - 1).name)
            .query(StepTables::step)
            .list();
    return new StepPage(
        steps,
        fitting < sizes.size() || fitting == PAGE,
        sizes.stream().limit(fitting).filter(Size::isLoose).map(Size::name).toList());
  }

  /** The size of these steps of a task; of all for null. */
  long bytes(UUID task, @Nullable Collection<String> names) {
    flushSteps();
    return database
        .sql(
            "select coalesce(sum(bytes), 0) from task_step where task_id = :task"
                + (names == null ? "" : " and name {in :names}"))
        .param("task", task)
        .param("names", names == null ? null : SqlValues.texts(names))
        .query((row, index) -> row.getLong(1))
        .single();
  }

  /** Notes that runs need not ask for these steps. */
  void loosen(UUID task, Collection<String> names) {
    if (!names.isEmpty()) {
      loosened.computeIfAbsent(task, first -> new HashSet<>()).addAll(names);
    }
  }

  /** Removes a step of any kind. */
  void remove(UUID task, String name) {
    flushSteps();
    database
        .sql("{deleteFrom task_step, primary} where task_id = ? and name = ?")
        .params(task, name)
        .update();
  }

  private static StepRecord step(ResultSet row, int index) throws SQLException {
    String error = row.getString("error_type");
    StepRecord.Kind kind = StepRecord.Kind.valueOf(TaskRows.text(row, "kind"));
    return new StepRecord(
        TaskRows.text(row, "name"),
        row.getInt("step_number"),
        kind,
        row.getString("step_value"),
        error == null ? null : new TaskError(error, TaskRows.text(row, "error_message"), null),
        // See StepRecord.withMarker.
        kind == StepRecord.Kind.STEP || kind == StepRecord.Kind.UNDO
            ? null
            : SqlValues.id(row, "child_id"),
        TaskRows.instant(row, "started_at"),
        TaskRows.timestamp(row, "ended_at"),
        row.getObject("try_number", Integer.class),
        row.getString("undo_of"),
        row.getBoolean("from_java") ? true : null);
  }

  /** Writes the end of a step that has none. */
  void end(UUID task, StepRecord step) {
    ended.add(new OfTask(task, step));
  }

  /** Notes that another task runs the call of a finished one again. */
  void retried(UUID earlier, UUID later) {
    database
        .sql("update task {index primary} set retried_as = ? where id = ? and retried_as is null")
        .params(later, earlier)
        .update();
  }

  /** The task that has run the call of this one again, or null. */
  @Nullable UUID retriedAs(UUID task) {
    flush();
    return new Identity(database).retries(List.of(task)).get(task);
  }

  /** Writes the outcomes that a finished part has gained. */
  void updateItems(StoredTask part) {
    flush();
    TaskRows.updateItems(database, List.of(part));
  }

  /** Lets a failed part of one item succeed with a value, which is JSON text. */
  void repairItem(UUID part, String value) {
    String outcomes = ItemOutcomes.withValues(null, List.of(value));
    database
        .sql(
            "update task {index primary} set state = 'SUCCEEDED', done = 1, failed = 0, result = :result, result_bytes = :bytes, error_type = null,"
                + " error_message = null, error_trace = null, error_fingerprint = null where id = :id and state = 'FAILED'")
        .param("result", outcomes)
        .param("bytes", TaskRows.bytes(outcomes))
        .param("id", part)
        .update();
  }

  /** Makes a locked task the child of a step. */
  void setParent(UUID task, StepState.ParentStep parent) {
    database
        .sql("update task {index primary} set parent_id = ?, parent_step = ? where id = ?")
        .params(parent.task(), parent.step(), task)
        .update();
  }

  /** Removes a step if it is code that has failed, or an undo call. */
  void removeFailed(UUID task, String name) {
    flushSteps();
    database
        .sql(
            "{deleteFrom task_step, primary} where task_id = :task and name = :name and (kind = 'UNDO' or (error_type is not null and kind in ('STEP', 'ATTEMPT')))")
        .param("task", task)
        .param("name", name)
        .update();
  }

  /** Lets the next run start these failed children again. */
  void repeatChildren(UUID task, List<String> names) {
    if (!names.isEmpty()) {
      flushSteps();
      database
          .sql(
              "update task_step {index primary} set kind = 'ATTEMPT', step_value = null where task_id = :task and name {in :names}"
                  + " and kind = 'CHILD' and error_type is not null")
          .param("task", task)
          .param("names", SqlValues.texts(names))
          .update();
    }
  }

  /** Stores the markers that steps have in a scope, so that an erasure finds them in the next. */
  void keepMarkers(UUID task, UUID scope, List<StepRecord> steps) {
    database.batch(
        "update task_step {index primary} set child_id = ? where task_id = ? and name = ? and kind = 'STEP' and child_id is null",
        steps,
        (to, step) ->
            to.id(StepRecord.idempotencyKey(scope, step.name())).id(task).text(step.name()));
  }

  /** Gives a task these steps of another. */
  void copy(UUID from, UUID to, Collection<String> names) {
    database
        .sql(
            "insert into task_step (task_id, "
                + WITHOUT_VALUE
                + ", step_value, loose) select {typed :to, uuid}, "
                + WITHOUT_VALUE
                + ", step_value, loose from task_step where task_id = :from and name {in :names}")
        .param("to", to)
        .param("from", from)
        .param("names", SqlValues.texts(names))
        .update();
  }

  // --- signals -----------------------------------------------------------------------------------

  Inbox inbox(UUID task, UUID key) {
    return database
        .sql(
            "select count(*), coalesce(sum(octet_length(signal_value)), 0), count(case when signal_key = :key then 1 end), coalesce(max(arrival), -1) + 1"
                + " from task_signal where task_id = :task")
        .param("task", task)
        .param("key", key)
        .query((row, index) ->
            new Inbox(row.getInt(1), row.getInt(4), row.getLong(2), row.getInt(3) > 0))
        .single();
  }

  /** Adds a signal; one without a value is taken already. */
  void addSignal(
      UUID task, UUID key, int arrival, String name, @Nullable String value, boolean isFromJava) {
    database.batch(
        "insert into task_signal (task_id, signal_key, arrival, name, signal_value, from_java) values (?, ?, ?, ?, ?, ?)",
        List.of(task),
        (to, id) -> to.id(id).id(key).count(arrival).text(name).text(value).flag(isFromJava));
  }

  /** Takes the oldest signal with one of the names; null if there is none. */
  @Nullable Received takeSignal(UUID task, Collection<String> names) {
    Optional<Map.Entry<UUID, Received>> oldest =
        database
            .sql(
                "select signal_key, name, signal_value, from_java from task_signal where task_id = :task and name {in :names}"
                    + " and signal_value is not null order by arrival limit 1")
            .param("task", task)
            .param("names", SqlValues.texts(names))
            .query((row, index) ->
                Map.entry(
                    TaskRows.uuid(row, "signal_key"),
                    new Received(
                        TaskRows.text(row, "name"),
                        TaskRows.text(row, "signal_value"),
                        null,
                        row.getBoolean("from_java"))))
            .optional();
    oldest.ifPresent(signal ->
        database
            .sql(
                "update task_signal {index primary} set signal_value = null where task_id = :task and signal_key = :key")
            .param("task", task)
            .param("key", signal.getKey())
            .update());
    return oldest.map(Map.Entry::getValue).orElse(null);
  }

  /** The keys of the signals that no wait has taken, the oldest first. */
  List<UUID> untakenKeys(UUID task) {
    return database
        .sql(
            "select signal_key from task_signal where task_id = ? and signal_value is not null order by arrival")
        .param(task)
        .query((row, index) -> TaskRows.uuid(row, "signal_key"))
        .list();
  }

  /** Keeps a signal, and frees its key for another one. */
  void forgetSignalKey(UUID task, UUID key) {
    database
        .sql(
            "update task_signal {index primary} set signal_key = ? where task_id = ? and signal_key = ?")
        .params(UUID.randomUUID(), task, key)
        .update();
  }

  /** Keeps a signal that does not fit its wait, for whoever looks. */
  void setAside(UUID task, Received signal) {
    UUID key = UUID.randomUUID();
    int arrival = inbox(task, key).next();
    database.batch(
        "insert into task_signal (task_id, signal_key, arrival, name, declined_value, reason) values (?, ?, ?, ?, ?, ?)",
        List.of(signal),
        (to, one) ->
            to.id(task)
                .id(key)
                .count(arrival)
                .text(one.name())
                .text(one.value())
                .text(one.reason()));
  }

  /** Gives a task the signals of another that no wait has taken. */
  void copySignals(UUID from, UUID to) {
    database
        .sql(
            "insert into task_signal (task_id, signal_key, arrival, name, signal_value, from_java) select {typed :to, uuid}, signal_key, arrival, name, signal_value, from_java"
                + " from task_signal where task_id = :from and signal_value is not null")
        .param("to", to)
        .param("from", from)
        .update();
  }
}
