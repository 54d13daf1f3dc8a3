package dev.warren.engine.task;

import dev.warren.engine.db.Database;
import dev.warren.engine.db.OptimisticWrite;
import dev.warren.engine.db.RowCache;
import dev.warren.engine.task.TaskReads.Locked;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.UUID;

/**
 * Decides which tasks the engine remembers between an {@link OptimisticWrite} and the next, and
 * which statements that saves. Thread-safe; only {@link #load} blocks.
 */
public record TaskCache(Database database) {

  private static final String LOAD =
      "select xmin, %s from task where id {in :ids} and group_id is null and not cancel_requested"
          .formatted(TaskRows.COLUMNS);

  /** Stands for a task that is not kept. */
  private enum Placeholder {
    FINISHED,
    OTHER
  }

  /** Notes tasks that this transaction has written in full. */
  public void wrote(Collection<StoredTask> tasks) {
    OptimisticWrite write = database.optimisticWrite();
    if (write != null) {
      tasks.forEach(task -> write.wrote(task.id(), entry(task)));
    }
  }

  /** Notes a task that a statement has just claimed, with its row's new version. */
  public void claimed(StoredTask task, boolean isCancelled, String version) {
    database
        .rowCache()
        .putAll(Map.of(task.id(), isCancelled ? Placeholder.OTHER : entry(task)), version);
  }

  /** Reads the tasks that are not cached, so that the further writes of their runs need no read. */
  public void load(Collection<UUID> ids) {
    RowCache cache = database.rowCache();
    List<UUID> missing = database.canWriteOptimistically() ? cache.missing(ids) : List.of();
    if (!missing.isEmpty()) {
      database
          .read(() ->
              database
                  .sql(LOAD, missing)
                  .query((row, index) ->
                      Map.entry(TaskRows.task(row, index), TaskRows.text(row, "xmin")))
                  .list())
          .forEach(
              row -> cache.putIfAbsent(row.getKey().id(), entry(row.getKey()), row.getValue()));
    }
  }

  /**
   * Keeps small tasks that are about to run, or run. None is cancelled: that takes a transaction,
   * which changes the row's version.
   */
  private static Object entry(StoredTask task) {
    if (task.state().isFinished()) {
      return Placeholder.FINISHED;
    }
    boolean isKept =
        (task.state() == TaskState.QUEUED || task.state() == TaskState.STARTED)
            && task.dueAt() == null
            && task.part() == null
            && task.error() == null
            && task.options().onFailure() == null
            && (task.options().expires() == null || !task.steps().isDurable()); // a claim drops it
    return isKept ? new Locked(task, false) : Placeholder.OTHER;
  }

  /** Returns whether this engine has just recorded a task's start or end, which ends its lease. */
  public boolean hasJustStartedOrEnded(UUID id) {
    Object row = database.rowCache().recent(id);
    return Placeholder.FINISHED.equals(row)
        || (row instanceof Locked known && known.task().state() == TaskState.STARTED);
  }

  /** Returns whether this engine has just written a task that has neither progress nor an end. */
  public boolean isJustUnderWay(UUID id) {
    return database.rowCache().recent(id) instanceof Locked known
        && known.task().progress() == null;
  }
}
