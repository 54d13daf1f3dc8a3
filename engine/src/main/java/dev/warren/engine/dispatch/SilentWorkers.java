package dev.warren.engine.dispatch;

import dev.warren.engine.db.Database;
import dev.warren.engine.task.AfterCommit;
import dev.warren.engine.task.StoredTask;
import dev.warren.engine.task.TaskReads;
import dev.warren.engine.task.TaskRows;
import dev.warren.engine.task.TaskState;
import dev.warren.engine.worker.KnownWorker;
import dev.warren.engine.worker.WorkerRegistry;
import dev.warren.time.Deadline;
import dev.warren.wire.TaskError;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;

/**
 * Shows the tasks of a silent worker as waiting, with the reason, and as running again if it
 * returns. It publishes nothing and leaves their tickets valid: the broker still has their
 * messages, and a late reply counts. One thread; blocks.
 */
public final class SilentWorkers {
  /** How often to call {@link #check}. */
  public static final Duration PERIOD = Duration.ofSeconds(2);

  private static final String REASON = "its worker has stopped reporting, so it waits for another";

  /** The value of {@code heard_at} shows that nothing has happened to the task since. */
  private record Marked(UUID id, Instant heardAt) {}

  private final WorkerRegistry workers;
  private final BooleanSupplier hearsWorkers;
  private final Database database;
  private final AfterCommit after;
  private final LongSupplier nanoTime;
  private final Map<String, List<Marked>> marked = new HashMap<>(); // by worker
  private Deadline nextCheck;
  private Deadline grace;

  /**
   * @param hearsWorkers whether heartbeats could reach this engine since the last check
   */
  public SilentWorkers(
      WorkerRegistry workers,
      BooleanSupplier hearsWorkers,
      Database database,
      AfterCommit after,
      LongSupplier nanoTime) {
    this.workers = workers;
    this.hearsWorkers = hearsWorkers;
    this.database = database;
    this.after = after;
    this.nanoTime = nanoTime;
    this.nextCheck = Deadline.in(Duration.ZERO, nanoTime);
    this.grace = nextCheck;
  }

  /** Returns whether a task only shows as waiting because its worker is silent. */
  static boolean hasMarked(StoredTask task) {
    TaskError error = task.error();
    return task.state() == TaskState.QUEUED && error != null && error.message().equals(REASON);
  }

  public void check() {
    if (nextCheck.hasPassed() || !hearsWorkers.getAsBoolean()) { // the silence may be this engine's
      grace = Deadline.in(KnownWorker.PRESUMED_LOST, nanoTime);
    }
    nextCheck = Deadline.in(PERIOD.multipliedBy(3), nanoTime);
    Map<String, KnownWorker> live = new HashMap<>();
    workers.live().forEach(worker -> live.put(worker.name(), worker));
    marked.keySet().retainAll(live.keySet());
    for (KnownWorker worker : live.values()) {
      List<Marked> its = marked.get(worker.name());
      if (worker.isWarren() && worker.isPresumedLost() && grace.hasPassed()) {
        marked.computeIfAbsent(worker.name(), first -> new ArrayList<>()).addAll(mark(worker));
      } else if (its != null && worker.isOnline()) {
        unmark(its);
        marked.remove(worker.name());
      }
    }
  }

  private List<Marked> mark(KnownWorker worker) {
    if (database.idle().isDrained()) {
      return List.of();
    }
    List<Marked> running =
        database
            .standalone(
                "select id, heard_at from task where state = 'STARTED' and worker = :worker")
            .param("worker", worker.name())
            .query((row, index) ->
                new Marked(TaskRows.uuid(row, "id"), TaskRows.instant(row, "heard_at")))
            .list();
    return change(
        running,
        "state = 'QUEUED', error_type = '%s', error_message = '%s' where state = 'STARTED'"
            .formatted(TaskError.WORKER_LOST, REASON));
  }

  private void unmark(List<Marked> tasks) {
    change(
        tasks,
        "state = 'STARTED', error_type = null, error_message = null where state = 'QUEUED' and {filter publish_at is null}");
  }

  /** Returns the tasks that it has changed. */
  private List<Marked> change(List<Marked> tasks, String how) {
    if (tasks.isEmpty()) {
      return tasks;
    }
    List<Marked> sorted = tasks.stream().sorted(Comparator.comparing(Marked::id)).toList();
    return database.write(() -> {
      List<Marked> changed =
          database.changed(
              "update task {index primary} set " + how + " and id = ? and {filter heard_at = ?}",
              sorted,
              (to, task) -> to.id(task.id).timestamp(task.heardAt));
      List<UUID> ids = changed.stream().map(Marked::id).toList();
      database.rowCache().evict(ids);
      after.changed(new TaskReads(database).findAll(ids).stream().map(StoredTask::shown).toList());
      return changed;
    });
  }
}
