package dev.warren.engine.durable;

import dev.warren.RepairChoice;
import dev.warren.Schedules;
import dev.warren.engine.accept.Destinations;
import dev.warren.engine.db.Database;
import dev.warren.engine.db.DatabaseTime;
import dev.warren.engine.db.SqlValues;
import dev.warren.engine.flow.TurnRequests;
import dev.warren.engine.result.ResultUpdates;
import dev.warren.engine.task.DurableState;
import dev.warren.engine.task.Flow;
import dev.warren.engine.task.GroupPart;
import dev.warren.engine.task.Idempotency;
import dev.warren.engine.task.StepState;
import dev.warren.engine.task.StoredTask;
import dev.warren.engine.task.TaskBuilder;
import dev.warren.engine.task.TaskReads.Locked;
import dev.warren.engine.task.TaskRows;
import dev.warren.engine.task.TaskState;
import dev.warren.engine.task.TaskStory;
import dev.warren.engine.task.TaskUpdate;
import dev.warren.wire.MapVerb;
import dev.warren.wire.Precondition;
import dev.warren.wire.TaskError;
import dev.warren.wire.TaskStatus;
import dev.warren.wire.step.EndNote;
import dev.warren.wire.step.LaterSteps;
import dev.warren.wire.step.PlanFormat;
import dev.warren.wire.step.RepairState;
import dev.warren.wire.step.StepKeys;
import dev.warren.wire.step.StepRecord;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The ways out of a hold or a wait, beside a cancellation. Thread-safe. Each call is one
 * transaction, or joins the caller's, and throws {@link
 * dev.warren.engine.db.StoreUnavailableException} if that fails.
 */
public record Repairs(
    Database database, StepStore store, ResultUpdates results, Destinations destinations) {
  private static final String NEEDS_REPAIR =
      " from task where repair_since > :before and repair_since <= :now and ";
  private static final String OF_UNDO =
      "task = '"
          + PlanFormat.UNDO
          + "' and (state = 'SCHEDULED' or (state = 'FAILED' and retried_as is null))";

  private static final String STATE = "case when " + TaskRows.HELD + " then 'HELD' else state end";

  private static final String END_WAIT =
      "update task {index primary} set due_at = :now, publish_at = case when publish_at is not null then {typed :now, timestamp(6) with time zone} end"
          + " where id = :id and state in ('SCHEDULED', 'RETRYING') and (publish_at is not null or heard_at is null)";

  private static final String RETRYING =
      """
      select task, count(*) as tasks, sum(retries) as failures from (
        select task, retries, error_type from task where state = 'RETRYING' limit 20000) waiting
      where error_type not in ('%s', '%s', 'RetryLater') group by task
      """
          .formatted(TaskError.NOT_REGISTERED, TaskError.SNOOZE);

  /** A snooze counts as an attempt, and not as a retry. */
  private static final String SNOOZING =
      """
      select task, count(*) as tasks, sum(retries) as failures from (
        select task, error_type, attempts, retries, submitted_at, eta from task where state = 'RETRYING' limit 20000) waiting
      where error_type = :snooze and attempts - retries >= :snoozes and coalesce(eta, submitted_at) < :before
      group by task
      """;

  /**
   * Why a task cannot run again.
   *
   * @param reason under which a bulk operation counts it
   */
  public record Obstacle(String reason, String detail) {
    public static final String PART = "part-of-group";
    public static final String REFUSED = "refused";
    public static final String NOT_HELD = "not-held";
    public static final String NEEDS_CHOICE = "needs-choice";
    public static final String NO_SUCH_STEP = "no-such-step";
  }

  /** A held task, and since when it is. */
  record HeldTask(StoredTask task, Instant since) {}

  /**
   * Tasks of one name that need an operator.
   *
   * @param state FAILED for an undo that has failed; SCHEDULED for one that waits for too long;
   *     else HELD
   */
  public record Needed(String task, String state, long count, Instant since) {}

  /** Tasks of one name whose last attempt has failed, and all their failures so far. */
  public record Retrying(String task, long tasks, long failures) {}

  /**
   * Resumes those of the tasks that are held and need no choice, and returns how many that are.
   *
   * @param tried gives what to add to a task's {@link DurableState#heldBy}
   */
  int resumeIf(
      Collection<UUID> tasks,
      Predicate<StoredTask> which,
      Function<StoredTask, List<String>> tried,
      Instant time) {
    Instant now = DatabaseTime.micros(time);
    return store.write(
        now,
        tables -> {
          int resumed = 0;
          for (StoredTask task : held(tables, tasks).stream().filter(which).toList()) {
            DurableState durable = task.steps().durable().alsoHeldBy(tried.apply(task));
            resumed += resume(tables, task.with(durable), null, now) == null ? 1 : 0;
          }
          return resumed;
        });
  }

  /**
   * Resumes tasks, and returns an {@link Obstacle}'s reason for each that does not go on.
   *
   * @param choice null leaves the tasks held that need one
   */
  public List<String> resume(Collection<UUID> tasks, @Nullable RepairChoice choice, Instant time) {
    Instant now = DatabaseTime.micros(time);
    return store.write(
        now,
        tables -> {
          List<StoredTask> held = held(tables, tasks);
          List<String> obstacles =
              new ArrayList<>(Collections.nCopies(tasks.size() - held.size(), Obstacle.NOT_HELD));
          for (StoredTask task : held) {
            String obstacle = resume(tables, task, choice, now);
            if (obstacle != null) {
              obstacles.add(obstacle);
            }
          }
          return obstacles;
        });
  }

  private static @Nullable String resume(
      StepTables tables, StoredTask task, @Nullable RepairChoice choice, Instant now) {
    if (choice == null && task.undecided() != null) {
      return Obstacle.NEEDS_CHOICE;
    }
    List<StepRecord> outline = tables.outline(task.id());
    DurableState durable = task.steps().durable();
    String from = choice == null ? null : choice.step();
    if (from == null) {
      TaskStory story = withKeptKey(durable.story(), task.undecided());
      boolean keepsLaterSteps = choice != null && !LaterSteps.isAboutKey(task.undecided());
      durable = durable.with(story.repaired(RepairState.after(outline, keepsLaterSteps)));
    } else if (PlanFormat.is(task.task()) || RetrySteps.indexOf(outline, from) < 0) {
      return Obstacle.NO_SUCH_STEP;
    } else {
      durable = rewind(tables, RetrySteps.from(task, outline, from), now);
    }
    tables.released(resumed(task.with(durable), now));
    return null;
  }

  /** Notes that a person has chosen to keep the key of the step that has asked. */
  private static TaskStory withKeptKey(TaskStory story, @Nullable LaterSteps asked) {
    StepKeys keys = story.keys();
    return keys == null || asked == null || !LaterSteps.isAboutKey(asked)
        ? story
        : story.keyed(keys.settle(List.of(StepKeys.hash(asked.failed()))));
  }

  /** Drops the chosen step and all later ones, and returns the state for the next run. */
  private static DurableState rewind(StepTables tables, RetrySteps from, Instant now) {
    StoredTask task = from.earlier();
    Set<StepRecord> staying = new HashSet<>(from.kept());
    from.leading().stream()
        .filter(step -> step.kind() != StepRecord.Kind.UNDO)
        .forEach(staying::add);
    List<StepRecord> dropped =
        from.outline().stream().filter(step -> !staying.contains(step)).toList();
    new StepEnds(tables, now).cancelChildren(dropped);
    dropped.forEach(step -> tables.remove(task.id(), step.name()));
    tables.keepMarkers(task.id(), task.scope(), List.copyOf(staying));
    DurableState durable = task.steps().durable().nextRound();
    new ChildRetries(tables, now).linkToNextRound(dropped, task.with(durable).scope());
    TaskStory story = durable.story().keyed(from.keys(staying));
    return durable.with(story.repaired(RepairState.after(staying, false)));
  }

  static StoredTask resumed(StoredTask task, Instant now) {
    TaskBuilder draft = new TaskBuilder(task);
    draft.state = TaskState.RETRYING; // its next run is another attempt
    draft.dueAt = now;
    draft.error = null;
    draft.steps =
        task.steps().with(StepState.Run.NONE).with(task.steps().durable().resumed(task.retries()));
    return draft.done();
  }

  /**
   * Makes a task due that waits in the store for its time or its retry. Returns false for any
   * other: a sleep is a step of the task's code, and a worker of Celery keeps its own retries.
   */
  public boolean endWait(UUID id, Instant time) {
    Instant now = DatabaseTime.micros(time);
    return store.write(
        now,
        tables -> {
          StoredTask task =
              tables.lock(List.of(id)).stream().map(Locked::task).findAny().orElse(null);
          Instant due = task == null || task.waitsFor() != null ? null : task.dueAt();
          if (due == null || !due.isAfter(now)) {
            return false;
          }
          int ended =
              database.sql(END_WAIT).param("id", id).param("now", SqlValues.time(now)).update();
          if (ended > 0) {
            TurnRequests.bringForward(database, id, due, now);
          }
          return ended > 0;
        });
  }

  /** As {@link #retrying}, for the tasks that were due before a time and have snoozed so often. */
  public List<Retrying> snoozing(Instant before, int snoozes) {
    return database
        .standalone(SNOOZING)
        .param("snooze", TaskError.SNOOZE)
        .param("snoozes", snoozes)
        .param("before", SqlValues.time(before))
        .query(Repairs::retryingOf)
        .list();
  }

  private static Retrying retryingOf(ResultSet row, int index) throws SQLException {
    return new Retrying(TaskRows.text(row, "task"), row.getLong("tasks"), row.getLong("failures"));
  }

  /** Returns the tasks that wait for a retry, by name. In a storm, it counts only some of them. */
  public List<Retrying> retrying() {
    return database.standalone(RETRYING).query(Repairs::retryingOf).list();
  }

  /**
   * Fails those of the tasks that are held, each with its error, and returns how many that are. One
   * whose last run was cut short may not have reached an undo call, so it is replayed first.
   */
  public int fail(Collection<UUID> tasks, boolean undo, Instant time) {
    Instant now = DatabaseTime.micros(time);
    return database.write(() -> {
      List<TaskUpdate> ends = new ArrayList<>();
      int count =
          store.write(
              now,
              tables -> {
                List<StoredTask> held = held(tables, tasks);
                held.stream()
                    .filter(task -> !defersEnd(tables, task, undo, now))
                    .map(Repairs::failure)
                    .forEach(ends::add);
                return held.size();
              });
      if (!ends.isEmpty()) {
        results.applyNow(ends, now, false);
      }
      return count;
    });
  }

  /** Prepares the end of a held task, and returns whether an undo replay brings it. */
  private static boolean defersEnd(StepTables tables, StoredTask task, boolean undo, Instant now) {
    DurableState durable = task.steps().durable();
    if (!undo) {
      tables.noted(task.with(durable.withoutUndo()));
    } else if (StepEnds.hasCutRunShort(task.error()) && tables.wouldReplay(task)) {
      tables.noted(task.with(durable.with(durable.story().failingWith(task.error()))));
      tables.cancel(List.of(task.id()), now);
      return true;
    }
    return false;
  }

  private static TaskUpdate failure(StoredTask task) {
    String note = EndNote.FINAL.beside(null).toString();
    return TaskUpdate.decided(
        task.id(), TaskStatus.FAILURE, note, task.error(), task.attempts(), null);
  }

  /** Makes a change unless a task is not as expected, and lets no other come between. */
  public <T> T ifUnchanged(UUID id, Precondition expected, Instant now, Supplier<T> change) {
    if (expected.equals(Precondition.NONE)) {
      return change.get();
    }
    return database.write(() -> {
      store
          .rows(now)
          .lock(List.of(id))
          .forEach(one -> expected.require("task", one.task().entityTag()));
      return change.get();
    });
  }

  private static List<StoredTask> held(StepTables tables, Collection<UUID> tasks) {
    return tables.lock(tasks).stream().map(Locked::task).filter(StoredTask::isHeld).toList();
  }

  /**
   * Judges a retry, for every door. Returns null if the task may run again.
   *
   * @param isFromStep whether an operator has chosen the steps to keep
   */
  public @Nullable Obstacle againstRetry(StoredTask task, boolean isFromStep) {
    GroupPart part = task.part();
    if (part != null && !task.isFailedStrictItem()) {
      return new Obstacle(
          Obstacle.PART,
          part.items() == 1 && part.failed() == 0 && task.state() == TaskState.SUCCEEDED
              ? "this item of a map has succeeded, by itself or by its retry"
              : "a part of a group cannot run again by itself; post its items");
    }
    if (part != null
        && store.inserts().knows(Idempotency.ofMap(MapVerb.keyOfRetry(part.group().toString())))) {
      return new Obstacle(
          Obstacle.PART,
          "retryFailed has stored this item again; skip this task to let its key go on");
    }
    if (!task.state().isFinished()) {
      return new Obstacle(
          "unfinished",
          "only a task that has finished can be run again; it is "
              + task.state()
              + (task.isHeld() ? " and held, so resume it, or fail it first" : ""));
    }
    if (task.task().equals(Schedules.TASK)) {
      return new Obstacle(
          "schedule-change",
          "this is a refused change of a schedule, which may be outdated; let the application make it again");
    }
    String unknown =
        task.wasRefused()
            ? destinations.unknown(task.queue(), task.options().flow().limits())
            : null;
    if (unknown != null) {
      return new Obstacle(Obstacle.REFUSED, "the call would be refused again: " + unknown);
    }
    if (mayRunBesideFallback(task)) {
      return new Obstacle(
          "runs-with-parent",
          "its parent waits for another child of this key, and may answer this failure with a fallback. Skip this task to let the key go on; if the parent is then held, its resume starts it again");
    }
    String openUndo = isFromStep ? null : openUndo(task);
    return openUndo == null ? null : new Obstacle("not-undone", openUndo);
  }

  private boolean mayRunBesideFallback(StoredTask task) {
    return task.steps().parent() != null
        && task.options().flow().order() == Flow.Order.STRICT
        && database.read(
            () -> new ChildRetries(store.rows(Instant.EPOCH), Instant.EPOCH).blocksParent(task));
  }

  /** Says why a finished task must not simply run again; see {@link OpenUndos}. Null if it may. */
  public @Nullable String openUndo(StoredTask task) {
    String open =
        task.steps().isDurable()
            ? database.<@Nullable String>read(
                () -> new OpenUndos(store.rows(Instant.EPOCH)).describe(task))
            : null;
    return open == null ? null : open + ". To give an undo up, cancel it and retry from a step";
  }

  /** Returns whether the resume of a held task starts a failed child again. */
  boolean restartsChild(StoredTask held) {
    String sql =
        "select 1 from task_step where task_id = ? and kind = 'ATTEMPT' and step_value is null";
    return database.read(() -> database.exists(sql, held.id()));
  }

  /** Returns the failed children that the resume of a held task starts again. */
  List<StoredTask> restartedChildren(StoredTask held) {
    String sql =
        "select "
            + TaskRows.BRIEF
            + " from task where id in (select child_id from task_step where task_id = ? and kind = 'ATTEMPT' and step_value is null)";
    return database.standalone(sql).param(held.id()).query(TaskRows::task).list();
  }

  /** Whether a plain retry of a finished task goes on behind recorded steps. */
  public boolean keepsSteps(StoredTask task) {
    return task.steps().isDurable()
        && !StepEnds.keptByARetry(task, store.outline(task.id())).isEmpty();
  }

  /** The next held tasks behind a place, in the order in which they were held. */
  List<HeldTask> heldAfter(Instant since, UUID id, int limit) {
    if (database.idle().isDrained()) {
      return List.of();
    }
    return database
        .standalone(
            "select "
                + TaskRows.BRIEF
                + ", repair_since from task {onlyIndex task_repair} where repair_since >= :since and (repair_since > :since or id > :id) and "
                + TaskRows.HELD
                + " order by repair_since, id limit "
                + limit)
        .param("since", SqlValues.time(since))
        .param("id", id)
        .query((row, index) ->
            new HeldTask(TaskRows.task(row, index), TaskRows.instant(row, "repair_since")))
        .list();
  }

  /** All that needs an operator now, the oldest first. */
  public List<Needed> needed(Instant now) {
    return database
        .standalone(
            "select task, "
                + STATE
                + " as shown, count(*) as tasks, min(repair_since) as since"
                + NEEDS_REPAIR
                + "("
                + TaskRows.HELD
                + " or ("
                + OF_UNDO
                + ")) group by task, shown order by since")
        .param("before", SqlValues.time(Instant.EPOCH))
        .param("now", SqlValues.time(now))
        .query((row, index) ->
            new Needed(
                TaskRows.text(row, "task"),
                TaskRows.text(row, "shown"),
                row.getLong("tasks"),
                TaskRows.instant(row, "since")))
        .list();
  }
}
