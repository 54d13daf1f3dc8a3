package dev.warren.engine.result;

import dev.warren.engine.db.Database;
import dev.warren.engine.db.DatabaseTime;
import dev.warren.engine.db.SqlValues;
import dev.warren.engine.flow.TurnRequests;
import dev.warren.engine.flow.TurnRequests.Kind;
import dev.warren.engine.queue.Pauses;
import dev.warren.engine.result.Cancellations.Cancelled;
import dev.warren.engine.task.AfterCommit;
import dev.warren.engine.task.CountedTask;
import dev.warren.engine.task.DurableState;
import dev.warren.engine.task.Identity;
import dev.warren.engine.task.Relatives;
import dev.warren.engine.task.StoredTask;
import dev.warren.engine.task.TaskBuilder;
import dev.warren.engine.task.TaskOutcome;
import dev.warren.engine.task.TaskReads;
import dev.warren.engine.task.TaskReads.Locked;
import dev.warren.engine.task.TaskRows;
import dev.warren.engine.task.TaskState;
import dev.warren.engine.task.TaskStateMachine;
import dev.warren.wire.TaskError;
import dev.warren.wire.step.PlanFormat;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

/** Revokes tasks that have not started, and marks running ones as to be cancelled. */
public record CancelStatements(Database database, AfterCommit after, Relatives relatives) {

  private static final int BATCH = 500;

  /** After this wait for a worker, a second cancel ends a task without its undo replay. */
  private static final Duration REPLAY_WAIT = Duration.ofMinutes(5);

  /** The error of a task between its cancel and its undo replay. */
  public static final TaskError AWAITS_REPLAY =
      new TaskError(
          TaskError.REVOKED, "cancelled; " + TaskError.UNDO_REPLAY + " waits for a worker", null);

  private static final TaskError WITHOUT_REPLAY =
      new TaskError(TaskError.REVOKED, "cancelled without " + TaskError.UNDO_REPLAY, null);

  private static final String REQUEST =
      "update task {index primary} set cancel_requested = true, error_type = ?, error_message = ?, durable_state = ? where id = ?";

  /** Returns empty if the task is unknown. */
  public Optional<Cancelled> cancel(UUID id, Instant now) {
    return database.write(() -> cancelNow(List.of(new Identity(database).own(id)), now)).stream()
        .findFirst();
  }

  /** Uses one transaction per batch, because a group may have many parts. */
  public List<Cancelled> cancelGroup(UUID group, Instant now) {
    List<UUID> parts =
        database
            .standalone(
                "select id from task where group_id = :group and state in " + TaskRows.UNFINISHED)
            .param("group", group)
            .query(UUID.class)
            .list();
    List<Cancelled> cancelled = new ArrayList<>(parts.size());
    for (List<UUID> some : SqlValues.slices(parts, BATCH)) {
      cancelled.addAll(database.write(() -> cancelNow(some, now)));
    }
    return cancelled;
  }

  /** Cancels tasks within a transaction. */
  public List<Cancelled> cancelNow(List<UUID> ids, Instant timestamp) {
    return cancelAll(ids, timestamp, true);
  }

  /** As {@link #cancelNow}, on behalf of a parent. That never counts as a second cancel. */
  public void cascade(List<UUID> ids, Instant timestamp) {
    cancelAll(ids, timestamp, false);
  }

  private List<Cancelled> cancelAll(List<UUID> ids, Instant timestamp, boolean maySkipReplay) {
    Instant now = DatabaseTime.micros(timestamp);
    List<Cancelled> all =
        new TaskReads(database)
            .lock(ids).stream().map(row -> cancelled(row, now, maySkipReplay)).toList();
    List<StoredTask> ended = all.stream().filter(Cancelled::ended).map(Cancelled::task).toList();
    database.batch(
        TaskRows.UPDATE, ended, (to, task) -> TaskRows.bindUpdate(to, task, null, null, null));
    database.batch(
        REQUEST,
        all.stream().filter(Cancelled::requested).toList(),
        (to, requested) -> {
          TaskRows.bindError(to, requested.task().error());
          to.text(requested.task().steps().durable().text()).id(requested.task().id());
        });
    TurnRequests.add(database, after, Kind.REVIEW, ended);
    after.count(ended.stream().map(task -> CountedTask.of(task, TaskOutcome.REVOKED)).toList());
    after.changed(ended);
    after.stop(
        all.stream().filter(one -> one.ended() || one.requested()).map(Cancelled::task).toList());
    relatives.changed(ended, now);
    all.stream()
        .filter(one -> one.requested() && one.task().state() != TaskState.STARTED)
        .forEach(one -> relatives.cancelChildren(one.task(), now));
    return all;
  }

  private boolean needsReplay(StoredTask task) {
    return task.steps().isDurable()
        && !PlanFormat.is(task.task())
        && !new TaskReads(database).withEffects(List.of(task.id())).isEmpty();
  }

  /** Returns whether a cancel would let a worker replay a waiting task before it ends. */
  public boolean wouldReplay(StoredTask task) {
    return needsReplay(task) && mayReplay(task);
  }

  /** In a review, the operator must see the undo first, as it may have happened already. */
  private boolean mayReplay(StoredTask task) {
    return !isUnknownToWorkers(task) && !new Pauses(database).isInReview(task.queue());
  }

  private static boolean isUnknownToWorkers(StoredTask task) {
    TaskError error = task.error();
    return task.isHeld() && error != null && error.type().equals(TaskError.NOT_REGISTERED);
  }

  private static boolean isReplayOverdue(StoredTask task, Instant now) {
    Instant first = task.steps().durable().story().cancelledAt();
    return first != null && first.plus(REPLAY_WAIT).isBefore(now);
  }

  private static Cancelled requested(StoredTask task, Instant now) {
    DurableState durable = task.steps().durable();
    return new Cancelled(
        task.steps().isDurable() ? task.with(durable.with(durable.story().cancelled(now))) : task,
        false,
        true);
  }

  private Cancelled cancelled(Locked row, Instant now, boolean maySkipReplay) {
    StoredTask task = row.task();
    if (task.state().isFinished()) {
      return new Cancelled(task, false, false);
    }
    if (task.state() == TaskState.STARTED) {
      return requested(task, now);
    }
    boolean needsReplay = needsReplay(task);
    if (needsReplay && mayReplay(task) && !(maySkipReplay && isReplayOverdue(task, now))) {
      boolean waits =
          task.waitsFor() != null || (task.dueAt() != null && task.dueAt().isAfter(now));
      TaskBuilder draft = new TaskBuilder(waits ? relatives.wake(task, now) : task);
      draft.error = AWAITS_REPLAY;
      return requested(draft.done(), now);
    }
    TaskBuilder draft = new TaskBuilder(task);
    draft.state = TaskState.REVOKED;
    draft.finishedAt = now;
    draft.dueAt = null;
    draft.progress = null;
    draft.error = needsReplay ? WITHOUT_REPLAY : TaskStateMachine.CANCELLED;
    return new Cancelled(draft.done(), true, false);
  }
}
