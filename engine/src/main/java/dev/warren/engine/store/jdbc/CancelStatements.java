package dev.warren.engine.store.jdbc;

import dev.warren.engine.store.DatabaseTime;
import dev.warren.engine.store.ResultStore.Cancelled;
import dev.warren.engine.store.StepEffects;
import dev.warren.engine.store.StoredTask;
import dev.warren.engine.store.TaskState;
import dev.warren.engine.store.jdbc.TaskReads.Locked;
import dev.warren.engine.store.jdbc.TurnRequests.Kind;
import dev.warren.engine.store.series.CountedTask;
import dev.warren.engine.store.series.TaskOutcome;
import dev.warren.engine.store.state.TaskBuilder;
import dev.warren.engine.store.state.TaskStateMachine;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

/** Revokes tasks that have not started, and marks running ones as to be cancelled. */
final class CancelStatements {

  private static final int BATCH = 500;

  private final Database database;
  private final TaskReads reads;

  CancelStatements(Database database, TaskReads reads) {
    this.database = database;
    this.reads = reads;
  }

  Optional<Cancelled> cancel(UUID id, Instant now) {
    return cancel(List.of(id), now).stream()
        .findFirst()
        .or(
            () ->
                Optional.ofNullable(database.read(() -> reads.aliases(List.of(id))).get(id))
                    .flatMap(task -> cancel(task, now)));
  }

  /** Uses one transaction per batch, because a group may have many parts. */
  List<Cancelled> cancelGroup(UUID group, Instant now) {
    List<UUID> parts =
        database.read(
            () ->
                database
                    .sql(
                        "select id from task where group_id = :group and state in "
                            + TaskRows.UNFINISHED)
                    .param("group", group)
                    .query(UUID.class)
                    .list());
    List<Cancelled> cancelled = new ArrayList<>(parts.size());
    for (int from = 0; from < parts.size(); from += BATCH) {
      cancelled.addAll(cancel(parts.subList(from, Math.min(parts.size(), from + BATCH)), now));
    }
    return cancelled;
  }

  private List<Cancelled> cancel(List<UUID> ids, Instant now) {
    return database.write(() -> cancelNow(ids, now));
  }

  /** Cancels tasks within a transaction. */
  List<Cancelled> cancelNow(List<UUID> ids, Instant timestamp) {
    Instant now = DatabaseTime.micros(timestamp);
    List<Cancelled> all = reads.lock(ids).stream().map(row -> cancelled(row, now)).toList();
    database.batch(
        TaskRows.UPDATE,
        all.stream().filter(Cancelled::ended).toList(),
        (to, ended) -> TaskRows.bindUpdate(to, ended.task(), null, null, null));
    TurnRequests.add(
        database, Kind.REVIEW, all.stream().filter(Cancelled::ended).map(Cancelled::task).toList());
    database.batch(
        "update task set cancel_requested = true where id = ?",
        all.stream().filter(Cancelled::requested).toList(),
        (to, requested) -> to.id(requested.task().id()));
    database.count(
        all.stream()
            .filter(Cancelled::ended)
            .map(ended -> CountedTask.of(ended.task(), TaskOutcome.REVOKED))
            .toList());
    StepEffects further =
        StepRows.afterChanges(
            database, all.stream().filter(Cancelled::ended).map(Cancelled::task).toList(), now);
    if (further.equals(StepEffects.NONE)) {
      return all;
    }
    List<Cancelled> told = new ArrayList<>(all);
    Cancelled first = all.get(0);
    told.set(0, new Cancelled(first.task(), first.ended(), first.requested(), further));
    return told;
  }

  private static Cancelled cancelled(Locked row, Instant now) {
    StoredTask task = row.task();
    if (task.state().isFinished()) {
      return new Cancelled(task, false, false);
    }
    if (task.state() == TaskState.STARTED) {
      return new Cancelled(task, false, true);
    }
    TaskBuilder draft = new TaskBuilder(task);
    draft.state = TaskState.REVOKED;
    draft.finishedAt = now;
    draft.dueAt = null;
    draft.error = TaskStateMachine.CANCELLED;
    return new Cancelled(draft.done(), true, false);
  }
}
