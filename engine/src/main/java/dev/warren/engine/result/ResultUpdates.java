package dev.warren.engine.result;

import dev.warren.engine.FailPoint;
import dev.warren.engine.accept.TaskInserts;
import dev.warren.engine.db.Database;
import dev.warren.engine.db.DatabaseTime;
import dev.warren.engine.db.ParameterBinder;
import dev.warren.engine.dispatch.HandedOutTasks;
import dev.warren.engine.flow.TurnRequests;
import dev.warren.engine.flow.TurnRequests.Kind;
import dev.warren.engine.flow.TurnRequests.Request;
import dev.warren.engine.history.AttemptLogs;
import dev.warren.engine.history.AttemptLogs.AttemptLog;
import dev.warren.engine.history.ErrorGroups;
import dev.warren.engine.result.ResultUpdates.Applied;
import dev.warren.engine.task.AfterCommit;
import dev.warren.engine.task.Attempt;
import dev.warren.engine.task.CountedTask;
import dev.warren.engine.task.ErrorFingerprint;
import dev.warren.engine.task.Flow;
import dev.warren.engine.task.FollowUp;
import dev.warren.engine.task.ItemError;
import dev.warren.engine.task.NewRow;
import dev.warren.engine.task.PartStateMachine;
import dev.warren.engine.task.Relatives;
import dev.warren.engine.task.StoredTask;
import dev.warren.engine.task.TaskBuilder;
import dev.warren.engine.task.TaskCache;
import dev.warren.engine.task.TaskReads;
import dev.warren.engine.task.TaskRows;
import dev.warren.engine.task.TaskState;
import dev.warren.engine.task.TaskStateMachine;
import dev.warren.engine.task.TaskUpdate;
import dev.warren.wire.IntakeFormat;
import dev.warren.wire.TaskError;
import dev.warren.wire.TaskStatus;
import dev.warren.wire.Turn;
import dev.warren.wire.TurnNote;
import dev.warren.wire.step.GiveBack;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.ThreadLocalRandom;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.json.JsonWriteFeature;
import tools.jackson.databind.json.JsonMapper;

/**
 * Applies replies to tasks: it computes a whole batch in memory, and then writes each changed task
 * once.
 */
public final class ResultUpdates {

  private static final String KEEP_ATTEMPT =
      """
      insert into task_attempt (task_id, generation, attempt, worker, started_at, ended_at,
        error_type, error_message, application, app_version)
      values (?, ?, ?, ?, ?, ?, ?, ?, ?, ?) {ifAbsent task_id}
      """;

  /** The broker holds the task until {@code heard_at}, so it takes no place in its queue. */
  private static final String DEFER =
      "update task {index primary} set heard_at = ?, publish_at = null, due_at = null, state = case when state = 'SCHEDULED' then 'QUEUED' else state end where id = ? and finished_at is null and state <> 'STARTED' and not "
          + TaskRows.PARKED;

  /** A deferred task counts as away for this much longer, because it may well be deferred again. */
  private static final Duration WAY_BACK = Duration.ofSeconds(30);

  /** A worker whose clock is behind would get its task again at once. */
  private static final Duration MIN_GIVEN_BACK = Duration.ofMillis(100);

  private static final Duration SKIP_FOR = Duration.ofSeconds(2);

  private final Database database;
  private final AfterCommit after;
  private final Relatives relatives;
  private final TaskReads reads;
  private final ErrorGroups errors;
  private final AttemptLogs logs;
  private volatile long skipUntil = System.nanoTime(); // written by any thread that applies

  public ResultUpdates(Database database, AfterCommit after, Relatives relatives) {
    this.database = database;
    this.after = after;
    this.relatives = relatives;
    this.reads = new TaskReads(database);
    this.errors = new ErrorGroups(database);
    this.logs = new AttemptLogs(database);
  }

  /**
   * Applies updates in their order, in one transaction. Waits for locked rows, which keeps the
   * replies of a task in order. Once that has taken too long, it leaves locked rows out, until it
   * has met none for a while.
   */
  public Applied apply(List<TaskUpdate> updates, Instant timestamp) {

    Instant now = DatabaseTime.micros(timestamp);
    Applied applied =
        System.nanoTime() - skipUntil >= 0
            ? database
                .tryOptimistically(() -> applyNow(updates, now, false))
                .orElseGet(() -> database.writeAroundLocks(skips -> applyNow(updates, now, skips)))
            : database.write(() -> applyNow(updates, now, true));
    if (!applied.locked().isEmpty()) {
      skipUntil = System.nanoTime() + SKIP_FOR.toNanos();
    }
    return applied;
  }

  /** Applies updates within a transaction. */
  public Applied applyNow(List<TaskUpdate> updates, Instant now, boolean skipsLocked) {
    List<UUID> ids = updates.stream().map(TaskUpdate::id).toList();
    Batch batch = new Batch(now, skipsLocked ? reads.lockFree(ids) : reads.lockSoon(ids));
    Set<UUID> locked = new HashSet<>(skipsLocked ? reads.existing(ids) : List.of());
    locked.removeAll(batch.tasks.keySet());
    updates.stream().filter(update -> !locked.contains(update.id())).forEach(batch::take);
    List<StoredTask> changed = List.copyOf(batch.changed.values());
    Map<UUID, ErrorFingerprint> failures = failures(changed);
    database.batchAtOnce(
        TaskRows.UPDATE,
        changed,
        (to, task) -> bind(to, task, batch.heardAt(task.id()), failures.get(task.id())));
    new TaskCache(database).wrote(changed);
    if (!database
        .changed(
            DEFER,
            List.copyOf(batch.deferred.entrySet()),
            (to, one) -> to.timestamp(one.getValue()).id(one.getKey()))
        .isEmpty()) {
      after.wakeAdmission(true);
    }
    database.batch(
        "update task {index primary} set attempts = ?, worker = ?, started_at = ? where id = ?",
        List.copyOf(batch.ranAnyway.values()),
        (to, task) ->
            to.count(task.attempts())
                .text(task.worker())
                .timestamp(task.startedAt())
                .id(task.id()));
    TaskRows.updateItems(database, batch.lateItems);
    database.batch(KEEP_ATTEMPT, batch.ended, ResultUpdates::bind);
    logs.add(batch.logs);
    askForTurns(changed, batch);
    errors.add(failures.values(), changed, now);
    addFollowUps(
        changed.stream().filter(task -> !batch.cancelled.contains(task.id())).toList(), now);
    keepPythonErrors(updates.stream().filter(update -> failures.containsKey(update.id())).toList());
    List<StoredTask> shown = changed.stream().map(StoredTask::shown).toList();
    after.count(batch.counted);
    after.changed(shown);
    after.due(changed.stream().filter(task -> task.isDueAt(now)).toList());
    relatives.changed(changed, now);
    changed.stream()
        .filter(task -> task.state() == TaskState.RETRYING && batch.cancelled.contains(task.id()))
        .filter(task -> task.steps().isDurable())
        .forEach(task -> relatives.cancelChildren(task, now));
    if (!batch.givenBack.isEmpty()) {
      HandedOutTasks.makeDue(
          database,
          after,
          List.copyOf(batch.givenBack.keySet()),
          id -> Objects.requireNonNull(batch.givenBack.get(id)),
          now);
    }
    FailPoint.S12_BEFORE_COMMIT.hit();
    return new Applied(shown, List.copyOf(batch.late.values()), batch.unknown, locked);
  }

  /** The admission learns of a start or an end from the task's row. */
  private void askForTurns(List<StoredTask> changed, Batch batch) {
    List<Request> requests = new ArrayList<>();
    List<StoredTask> inTurn = changed.stream().filter(StoredTask::takesTurns).toList();
    for (StoredTask task : inTurn) {
      String closing = batch.closings.get(task.id());
      if (closing != null) {
        requests.add(Request.closing(task.id(), closing));
      }
      if (task.dueAt() != null) {
        requests.add(Request.of(task.id(), Kind.TURN, null));
      }
    }
    database.batch(
        "update task {index primary} set flow = ? where id = ?",
        inTurn.stream().filter(task -> batch.returned.contains(task.id())).toList(),
        (to, task) -> to.text(task.options().flow().text()).id(task.id()));
    TurnRequests.insert(database, requests);
    if (!inTurn.isEmpty()) {
      after.wakeAdmission(inTurn.stream().allMatch(task -> task.state() == TaskState.STARTED));
    }
  }

  /** In the transaction of the failure, so that neither is there without the other. */
  private void addFollowUps(List<StoredTask> changed, Instant now) {
    List<NewRow> rows = new ArrayList<>();
    for (StoredTask task : changed) {
      FollowUp call = task.options().onFailure();
      TaskError error = task.error();
      boolean isRefused = error != null && IntakeFormat.REFUSED.equals(error.type());
      if (call != null && task.state() == TaskState.FAILED && !isRefused) {
        rows.add(call.after(task, now));
      }
    }
    if (!rows.isEmpty()) {
      new TaskInserts(database, after, relatives).addFollowUps(rows);
    }
  }

  /** The fingerprints of the tasks that have failed for good, or are held. A chunk has none. */
  private static Map<UUID, ErrorFingerprint> failures(List<StoredTask> changed) {
    Map<UUID, ErrorFingerprint> failures = new HashMap<>();
    for (StoredTask task : changed) {
      TaskError error = task.error();
      if ((task.state() == TaskState.FAILED || task.isHeld())
          && error != null
          && ItemError.of(task).isEmpty()) {
        failures.put(task.id(), ErrorFingerprint.of(error));
      }
    }
    return failures;
  }

  private static void bind(
      ParameterBinder to, StoredTask task, Instant heardAt, @Nullable ErrorFingerprint failure)
      throws SQLException {
    boolean isParked = task.isHeld() || (task.takesTurns() && task.dueAt() != null);
    TaskRows.bindUpdate(
        to,
        task.shown(),
        isParked ? null : task.dueAt(),
        isParked || task.state().isFinished() ? null : heardAt,
        failure);
  }

  private static void bind(ParameterBinder to, EndedAttempt ended) throws SQLException {
    Attempt attempt = ended.attempt();
    to.id(ended.task()).count(ended.generation()).count(attempt.number());
    to.text(attempt.worker()).timestamp(attempt.startedAt()).timestamp(attempt.endedAt());
    to.text(attempt.errorType()).text(attempt.errorMessage());
    to.text(attempt.application()).text(attempt.version());
  }

  /** Keeps a task's latest attempt, unless a reply has ended it. Call it in a transaction. */
  public static void keepUnendedAttempt(Database database, StoredTask task) {
    database.batch(
        KEEP_ATTEMPT, List.of(EndedAttempt.of(task, null, task.error())), ResultUpdates::bind);
  }

  private record EndedAttempt(UUID task, int generation, Attempt attempt) {
    static EndedAttempt of(StoredTask task, @Nullable Instant endedAt, @Nullable TaskError error) {
      return new EndedAttempt(task.id(), task.generation(), Attempt.of(task, endedAt, error));
    }
  }

  /** The state of one batch. Not thread-safe. */
  private static final class Batch {
    private final Instant now;
    private final Map<UUID, StoredTask> tasks = new HashMap<>();
    private final Set<UUID> cancelled = new HashSet<>();
    private final Map<UUID, StoredTask> changed = new LinkedHashMap<>();
    private final Map<UUID, Instant> silentUntil = new HashMap<>();
    private final Map<UUID, StoredTask> late = new LinkedHashMap<>();
    private final Map<UUID, StoredTask> ranAnyway = new LinkedHashMap<>();
    private final List<StoredTask> lateItems = new ArrayList<>();
    private final List<EndedAttempt> ended = new ArrayList<>();
    private final List<AttemptLog> logs = new ArrayList<>();
    private final List<CountedTask> counted = new ArrayList<>();
    private final Set<UUID> returned = new HashSet<>();
    private final Map<UUID, String> closings = new HashMap<>();
    private final Map<UUID, Instant> deferred = new HashMap<>();
    private final Map<UUID, GiveBack> givenBack = new HashMap<>();
    private int unknown;

    Batch(Instant now, List<TaskReads.Locked> locked) {
      this.now = now;
      for (TaskReads.Locked row : locked) {
        tasks.put(row.task().id(), row.task());
        if (row.cancelRequested()) {
          cancelled.add(row.task().id());
        }
      }
    }

    @SuppressWarnings("ReferenceEquality") // the same object means no change
    void take(TaskUpdate update) {
      UUID id = update.id();
      StoredTask before = tasks.get(id);
      TurnNote note = update.status() == TaskStatus.FAILURE ? TurnNote.read(update.result()) : null;
      if (before == null || !before.hasLife(update.extras().life())) {
        unknown++;
      } else if (before.state().isFinished()) {
        takeLate(before, update);
      } else if (isGivenBack(before, update)) {
        giveBack(before, update);
      } else if (isDeferral(update)) {
        defer(before, update);
      } else if (note != null
          && note.demand() != null
          && before.options().flow().with(Turn.read(note.demand())).turn().fits()) {
        giveTurn(before, Turn.read(note.demand()));
      } else {
        boolean mayRunAgain = !cancelled.contains(id);
        StoredTask after = TaskStateMachine.after(before, update, now, Batch::jitter, mayRunAgain);
        if (after != before) {
          tasks.put(id, after);
          changed.put(id, after);
          silentUntil.remove(id);
          if (note != null) {
            closings.put(id, String.valueOf(update.result()));
          }
          Instant dueAt = TaskStateMachine.timestamp(update.extras().dueAt());
          if (update.status() == TaskStatus.RETRY && dueAt != null && dueAt.isAfter(now)) {
            silentUntil.put(id, dueAt);
          }
          keepAttempts(before, after, update);
          String log = update.extras().log();
          if (log != null) {
            boolean isSentAgain = after.generation() != before.generation(); // its attempts are new
            int attempt = isSentAgain ? Math.max(1, update.attempt()) : after.attempts();
            logs.add(new AttemptLog(id, before.generation(), attempt, log));
          }
          CountedTask outcome = CountedTask.changed(after, update.doneAt());
          if (outcome != null) {
            counted.add(outcome);
          }
        }
      }
    }

    @SuppressWarnings("ReferenceEquality") // as above
    private void takeLate(StoredTask before, TaskUpdate update) {
      UUID id = before.id();
      late.put(id, before);
      if (changed.containsKey(id)) {
        return; // a batch writes each task once
      }
      StoredTask after = TaskStateMachine.afterLate(before, update);
      if (after != before) {
        tasks.put(id, after);
        ranAnyway.put(id, after);
      }
      // A part that was asked to stop has ended with its own reply.
      StoredTask part =
          cancelled.contains(id) ? null : PartStateMachine.withLateItems(after, update);
      if (part != null) {
        tasks.put(id, part);
        lateItems.add(part);
      }
    }

    private static boolean isDeferral(TaskUpdate update) {
      return update.status() == TaskStatus.RETRY
          && update.error() != null
          && update.error().type().equals(TaskError.DEFERRED);
    }

    /**
     * A task with limits waits in the store, because a copy on the broker would keep its permits.
     */
    private static boolean isGivenBack(StoredTask task, TaskUpdate update) {
      TaskError why = update.error();
      return update.status() == TaskStatus.RETRY
          && why != null
          && update.extras().dueAt() != null
          && !task.options().flow().limits().isEmpty()
          && (why.type().equals(TaskError.NOT_REGISTERED)
              || why.message().equals(GiveBack.NO_COPY));
    }

    private void giveBack(StoredTask task, TaskUpdate notice) {
      if (task.steps().accepts(notice.extras().ticket(), notice.extras().lineage())) {
        Instant dueAt = TaskStateMachine.timestamp(notice.extras().dueAt());
        givenBack.put(
            task.id(),
            new GiveBack(
                task.state() == TaskState.STARTED
                    ? GiveBack.Reason.STOPPED
                    : GiveBack.Reason.UNBEGUN,
                dueAt == null || dueAt.isBefore(now.plus(MIN_GIVEN_BACK))
                    ? MIN_GIVEN_BACK
                    : Duration.between(now, dueAt),
                isDeferral(notice) ? null : notice.error()));
      }
    }

    private void defer(StoredTask task, TaskUpdate notice) {
      Instant dueAt = TaskStateMachine.timestamp(notice.extras().dueAt());
      if (dueAt != null
          && task.steps().accepts(notice.extras().ticket(), notice.extras().lineage())) {
        deferred.put(task.id(), dueAt.plus(WAY_BACK));
      }
    }

    /**
     * When the task was last heard of. A task that the broker holds until a known time is not lost.
     */
    Instant heardAt(UUID id) {
      return silentUntil.getOrDefault(id, now);
    }

    /** A worker has not run the task, because its code declares limits that the task lacked. */
    private void giveTurn(StoredTask task, Turn demanded) {
      Flow flow = task.options().flow();
      if (!flow.turn().covers(demanded)) { // else an older copy of its message has come back
        TaskBuilder draft =
            new TaskBuilder(task.with(task.options().withFlow(flow.with(demanded))));
        if (task.state() == TaskState.STARTED) { // by a claim, after which nothing has run
          draft.attempts--;
          draft.startedAt = null;
        }
        if (task.steps().isClaimed()) {
          draft.steps = task.steps().next(null);
        }
        draft.state = draft.attempts == 0 ? TaskState.QUEUED : TaskState.RETRYING;
        draft.dueAt = now;
        tasks.put(task.id(), draft.done());
        changed.put(task.id(), draft.done());
        returned.add(task.id());
      }
    }

    private static double jitter() {
      return ThreadLocalRandom.current().nextDouble();
    }

    private void keepAttempts(StoredTask before, StoredTask after, TaskUpdate update) {
      if (before.state() == TaskState.STARTED && after.attempts() > before.attempts()) {
        ended.add(EndedAttempt.of(before, null, null)); // its end is unknown
      }
      boolean reported =
          update.status() == TaskStatus.FAILURE || update.status() == TaskStatus.RETRY;
      if (reported
          && (after.state() == TaskState.RETRYING || after.isHeld())
          && after.attempts() > 0
          && !after.isSnoozing()) { // a task may snooze any number of times
        Instant doneAt = TaskStateMachine.timestamp(update.doneAt());
        ended.add(EndedAttempt.of(after, doneAt == null ? now : doneAt, after.error()));
      }
    }
  }

  /**
   * The effect of updates.
   *
   * @param tasks the tasks that changed, each once, in their new state
   * @param late tasks that were already finished, so that updates were ignored
   * @param unknown how many updates belong to no known task
   * @param locked tasks that another transaction holds; apply their updates again later
   */
  public record Applied(
      List<StoredTask> tasks, List<StoredTask> late, int unknown, Set<UUID> locked) {}

  /**
   * The task's own row has only the name of an exception, which is not enough to raise it in
   * Python.
   */
  private void keepPythonErrors(List<TaskUpdate> failures) {
    Map<UUID, String> errors = new TreeMap<>();
    for (TaskUpdate update : failures) {
      if (update.error() != null && update.error().python() != null) {
        errors.put(
            update.id(),
            JsonMapper.shared()
                .writer()
                .with(JsonWriteFeature.ESCAPE_NON_ASCII)
                .writeValueAsString(update.error().python()));
      }
    }
    database.batch(
        "update task_recipient {index primary} set python_error = ? where task_id = ?",
        List.copyOf(errors.entrySet()),
        (to, one) -> to.text(one.getValue()).id(one.getKey()));
  }
}
