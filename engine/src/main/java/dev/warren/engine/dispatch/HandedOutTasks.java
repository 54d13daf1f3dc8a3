package dev.warren.engine.dispatch;

import dev.warren.engine.db.Database;
import dev.warren.engine.db.DatabaseTime;
import dev.warren.engine.db.Dialect;
import dev.warren.engine.db.ParameterBinder;
import dev.warren.engine.db.SqlValues;
import dev.warren.engine.task.AfterCommit;
import dev.warren.engine.task.CountedTask;
import dev.warren.engine.task.StepState;
import dev.warren.engine.task.StoredTask;
import dev.warren.engine.task.TaskBuilder;
import dev.warren.engine.task.TaskOutcome;
import dev.warren.engine.task.TaskReads;
import dev.warren.engine.task.TaskRows;
import dev.warren.engine.task.TaskState;
import dev.warren.engine.task.TaskStateMachine;
import dev.warren.wire.TaskError;
import dev.warren.wire.step.GiveBack;
import java.sql.SQLException;
import java.time.Clock;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.Collectors;

/** The tasks that a broker has, or a process that has claimed them. Thread-safe; blocks. */
public record HandedOutTasks(
    Database database, OutboxClaims claims, AfterCommit after, Clock clock) {
  public static final String IS_HANDED_OUT =
      "heard_at " + SqlValues.IS_SET + " and publish_at is null";

  public static final GiveBack PROCESS_LOST =
      GiveBack.lost("the process that ran it has ended, or has stood still");

  private static final int BATCH = 500;

  /** H2's index has all tasks. Only within one queue can it skip those that are not handed out. */
  private static final String BY_QUEUE =
      "(select distinct queue as name from task) queues join task {onlyIndex task_heard_at} on queue = name";

  private static final String TAKE_BACK =
      """
      update task {index primary} set publish_at = ?, heard_at = ?, due_at = ?, state = ?, attempts = ?,
        started_at = ?, dispatch = ?, run_state = ?, stepless = ?, error_type = ?,
        error_message = ?, progress_current = ?, progress_total = ?
      where id = ?
      """;

  /**
   * A task that is due again, unless its row has changed hands.
   *
   * @param owner the lease that has claimed it; 0 for none
   */
  public record Return(UUID id, long owner, int dispatch, GiveBack why) {}

  /** Returns the query for columns of all of them. It ends with its conditions. */
  public static String select(String columns, Dialect dialect) {
    return "select %s from %s where %s"
        .formatted(
            columns,
            dialect == Dialect.H2 ? BY_QUEUE : "task {index task_heard_at}",
            IS_HANDED_OUT);
  }

  /**
   * Makes some of them due again, because the store's tasks now run in another way. Call it in a
   * transaction.
   *
   * @param wereLost whether a run that had begun counts as one that has lost its worker
   * @return how many it has found
   */
  int takeBack(boolean wereLost) {
    List<UUID> ids = ids(" limit " + BATCH + " for update");
    makeDue(ids, id -> wereLost ? PROCESS_LOST : GiveBack.stopped(null));
    return ids.size();
  }

  /** Makes claimed tasks due again, in one transaction. Returns how many were still handed out. */
  public int giveBack(List<Return> tasks) {
    Map<UUID, List<Return>> byId = tasks.stream().collect(Collectors.groupingBy(Return::id));
    return database.write(() -> {
      Map<UUID, GiveBack> found = new HashMap<>();
      database
          .sql(
              "select id, owner, dispatch from task {index primary} where id {in :ids} and {filter %s} order by id for update"
                  .formatted(IS_HANDED_OUT),
              byId.keySet())
          .query(row -> {
            for (Return task : byId.getOrDefault(TaskRows.uuid(row, "id"), List.of())) {
              if (task.owner == row.getLong("owner") && task.dispatch == row.getInt("dispatch")) {
                found.put(task.id, task.why);
              }
            }
          });
      makeDue(List.copyOf(found.keySet()), id -> Objects.requireNonNull(found.get(id)));
      return found.size();
    });
  }

  private void makeDue(List<UUID> locked, Function<UUID, GiveBack> why) {
    if (locked.isEmpty()) {
      return;
    }
    Instant now = DatabaseTime.micros(clock.instant());
    database.rowCache().evict(locked);
    claims.revokeCancelled(locked, now);
    makeDue(database, after, locked, why, now);
  }

  /** Makes tasks due again that this transaction has locked. */
  public static void makeDue(
      Database database,
      AfterCommit after,
      List<UUID> locked,
      Function<UUID, GiveBack> why,
      Instant now) {
    database.rowCache().evict(locked);
    List<StoredTask> tasks =
        new TaskReads(database)
            .findAll(locked).stream().filter(task -> !task.state().isFinished()).toList();
    List<StoredTask> due =
        tasks.stream().map(task -> due(task, why.apply(task.id()), now)).toList();
    database.batchAtOnce(TAKE_BACK, due, (to, task) -> bind(to, task, why.apply(task.id()), now));
    after.count(
        tasks.stream()
            .filter(task -> task.state() == TaskState.STARTED)
            .filter(task -> why.apply(task.id()).reason() == GiveBack.Reason.LOST)
            .map(task -> CountedTask.of(task, TaskOutcome.LOST))
            .toList());
    after.changed(due);
    after.due(due.stream().filter(task -> why.apply(task.id()).delay().isZero()).toList());
    if (tasks.size() < locked.size() || tasks.stream().anyMatch(StoredTask::takesTurns)) {
      after.wakeAdmission(false);
    }
  }

  /** The dispatch rises, so that neither an earlier run nor its message counts any more. */
  private static StoredTask due(StoredTask task, GiveBack why, Instant now) {
    boolean hasBegun =
        task.state() == TaskState.STARTED
            || (why.reason() == GiveBack.Reason.LOST && SilentWorkers.hasMarked(task));
    boolean isUnbegun = why.reason() == GiveBack.Reason.UNBEGUN;
    TaskBuilder draft = new TaskBuilder(task);
    if (hasBegun && isUnbegun) {
      draft.attempts--;
      draft.startedAt = null;
      draft.state = draft.attempts == 0 ? TaskState.QUEUED : TaskState.RETRYING;
    } else if (hasBegun) {
      draft.state = TaskState.QUEUED;
    }
    if (why.error() != null && (hasBegun || isUnbegun)) {
      draft.state = TaskState.RETRYING;
      draft.error = TaskStateMachine.brief(why.error());
    }
    // Of a task that no worker knows, it is the time since which that is so.
    boolean isUnknown = draft.error != null && draft.error.type().equals(TaskError.NOT_REGISTERED);
    draft.dueAt = isUnknown ? Objects.requireNonNullElse(task.dueAt(), now) : null;
    StepState steps = task.steps();
    draft.progress = steps.isDurable() ? task.progress() : null;
    draft.steps =
        new StepState(
            steps.current() + 1,
            steps.run().abandoned(hasBegun && why.reason() == GiveBack.Reason.LOST),
            steps.parent(),
            !steps.isDurable(),
            steps.durable());
    return draft.done();
  }

  /** A delayed task is heard of in the future, so the admission takes its place and its permits. */
  private static void bind(ParameterBinder to, StoredTask task, GiveBack why, Instant now)
      throws SQLException {
    Instant later = why.delay().isZero() ? null : now.plus(why.delay());
    to.timestamp(later == null ? task.submittedAt() : later).timestamp(later);
    to.timestamp(task.dueAt()).text(task.state().name()).count(task.attempts());
    to.timestamp(task.startedAt()).count(task.steps().dispatch());
    to.text(task.steps().run().text()).flag(task.steps().isStepless());
    TaskRows.bindError(to, task.error());
    TaskRows.bindProgress(to, task.progress()).id(task.id());
  }

  /** Asks this engine's workers to stop the tasks that were cancelled while they ran. */
  void stopCancelled() {
    database.write(() -> after.stop(new TaskReads(database).findAll(ids(" and cancel_requested"))));
  }

  private List<UUID> ids(String more) {
    return database.sql(select("id", database.dialect()) + more).query(UUID.class).list();
  }
}
