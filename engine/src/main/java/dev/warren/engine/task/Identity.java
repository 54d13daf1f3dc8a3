package dev.warren.engine.task;

import dev.warren.engine.db.Database;
import dev.warren.engine.db.SqlValues;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;

/**
 * What an id means. The id of a duplicate leads to the task that holds its key, in every operation.
 * Thread-safe; one statement a call.
 */
public record Identity(Database database) {
  /** Returns the id of the task that an id leads to, if there is one; else the same id. */
  public UUID own(UUID id) {
    return aliases(List.of(id)).getOrDefault(id, id);
  }

  /** The tasks that those of the ids lead to whose calls were duplicates. */
  public Map<UUID, UUID> aliases(Collection<UUID> ids) {
    if (ids.isEmpty()) {
      return new HashMap<>();
    }
    return database
        .sql("select id, task_id from task_alias where id {in :ids}")
        .param("ids", SqlValues.ids(ids))
        .query(TaskRows.mapBy("id", UUID.class, (row, index) -> TaskRows.uuid(row, "task_id")));
  }

  /** The tasks that run those of these tasks again that were retried. */
  public Map<UUID, UUID> retries(Collection<UUID> ids) {
    return database
        .sql("select id, retried_as from task where id {in :ids} and retried_as is not null")
        .param("ids", SqlValues.ids(ids))
        .query(TaskRows.mapBy("id", UUID.class, (row, index) -> TaskRows.uuid(row, "retried_as")));
  }

  /**
   * The task whose place another retry of this one takes: the last of its retries if they have all
   * failed, or else itself. One statement for each.
   */
  public UUID lastFailure(UUID id) {
    UUID last = id;
    while (true) {
      StoredTask retry =
          database
              .sql(
                  "select "
                      + TaskRows.BRIEF
                      + " from task where id = (select retried_as from task where id = ?)")
              .param(last)
              .query(TaskRows::task)
              .optional()
              .orElse(null);
      if (retry == null) {
        return last;
      }
      if (!retry.state().isFinished() || retry.state() == TaskState.SUCCEEDED) {
        return id;
      }
      last = retry.id();
    }
  }

  /** Returns a retried task, and its retries that had failed before this one was added. */
  public List<UUID> predecessors(UUID retry, UUID retryOf) {
    List<UUID> all = new ArrayList<>(List.of(retryOf));
    all.addAll(successors(retryOf));
    return all.subList(0, Math.max(1, all.indexOf(retry)));
  }

  /** Returns the retry of a task, the retry of that, and so on. One statement for each. */
  public List<UUID> successors(UUID id) {
    List<UUID> all = new ArrayList<>();
    for (UUID task = id; task != null; task = retries(List.of(task)).get(task)) {
      all.add(task);
    }
    return all.subList(1, all.size());
  }

  /** Lets the ids of duplicates lead to their tasks. */
  public void addAliases(Map<UUID, UUID> duplicates) {
    database.batch(
        "insert into task_alias (id, task_id) values (?, ?)",
        List.copyOf(duplicates.entrySet()),
        (to, one) -> to.id(one.getKey()).id(one.getValue()));
  }
}
