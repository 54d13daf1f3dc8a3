package dev.warren.engine.store.jdbc;

import dev.warren.engine.store.Attempt;
import dev.warren.engine.store.StoredTask;
import dev.warren.engine.store.SubmissionStore.Content;
import dev.warren.engine.store.TaskState;
import dev.warren.wire.TaskError;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import org.springframework.jdbc.core.simple.JdbcClient.StatementSpec;

/** Reads tasks. */
final class TaskReads {

  private static final int BATCH = 1000;

  private final Database database;

  TaskReads(Database database) {
    this.database = database;
  }

  Optional<StoredTask> find(UUID id) {
    return database
        .sql("select " + TaskRows.COLUMNS + " from task where id = :id")
        .param("id", id)
        .query(TaskRows::task)
        .optional();
  }

  List<StoredTask> findAll(Collection<UUID> ids) {
    List<UUID> all = List.copyOf(ids);
    List<StoredTask> found = new ArrayList<>(all.size());
    for (int from = 0; from < all.size(); from += BATCH) {
      found.addAll(
          database
              .sql(
                  "select " + TaskRows.COLUMNS + " from task where id = any(:ids)",
                  all.subList(from, Math.min(all.size(), from + BATCH)))
              .query(TaskRows::task)
              .list());
    }
    return found;
  }

  Optional<Content> content(UUID id) {
    return database
        .sql("select args, kwargs from task_content where task_id = :id")
        .param("id", id)
        .query(
            (row, index) -> new Content(TaskRows.text(row, "args"), TaskRows.text(row, "kwargs")))
        .optional();
  }

  List<Attempt> attempts(StoredTask task) {
    List<Attempt> attempts =
        new ArrayList<>(
            database
                .sql(
                    "select * from task_attempt where task_id = :id and generation = :generation"
                        + " order by attempt")
                .param("id", task.id())
                .param("generation", task.generation())
                .query(TaskReads::attempt)
                .list());
    int last = attempts.isEmpty() ? 0 : attempts.get(attempts.size() - 1).number();
    if (task.attempts() > last) {
      TaskError error = task.state() == TaskState.REVOKED ? null : task.error();
      attempts.add(
          new Attempt(
              task.attempts(),
              task.worker(),
              task.startedAt(),
              task.finishedAt(),
              error == null ? null : error.type(),
              error == null ? null : error.message()));
    }
    return attempts;
  }

  private static Attempt attempt(ResultSet row, int index) throws SQLException {
    return new Attempt(
        row.getInt("attempt"),
        row.getString("worker"),
        TaskRows.timestamp(row, "started_at"),
        TaskRows.timestamp(row, "ended_at"),
        row.getString("error_type"),
        row.getString("error_message"));
  }

  /** The parts from the one that has item {@code from} on. */
  List<StoredTask> parts(UUID group, int from, int limit) {
    return database
        .sql(
            "select "
                + TaskRows.COLUMNS
                + " from task where group_id = :group and first_item >= coalesce((select first_item"
                + " from task where group_id = :group and first_item <= :from"
                + " and first_item + items > :from order by first_item desc limit 1), :from)"
                + " order by group_id, first_item limit :limit")
        .param("group", group)
        .param("from", from)
        .param("limit", limit)
        .query(TaskRows::task)
        .list();
  }

  long countUnfinished() {
    return database
        .sql("select count(*) from task where state in " + TaskRows.UNFINISHED)
        .query((row, index) -> row.getLong(1))
        .single();
  }

  /**
   * A task that this transaction has locked.
   *
   * @param cancelRequested whether it was cancelled while it ran
   */
  record Locked(StoredTask task, boolean cancelRequested) {
    private static Locked of(ResultSet row, int index) throws SQLException {
      return new Locked(TaskRows.task(row, index), row.getBoolean("cancel_requested"));
    }
  }

  /** Locks tasks in the order of their ids, which prevents deadlocks. */
  List<Locked> lock(Collection<UUID> ids) {
    return locking(ids, "").query(Locked::of).list();
  }

  /** As {@link #lock}, but fails after a second. */
  List<Locked> lockSoon(Collection<UUID> ids) {
    return locking(ids, "").withQueryTimeout(1).query(Locked::of).list();
  }

  /** Locks those tasks that no other transaction has locked. */
  List<Locked> lockFree(Collection<UUID> ids) {
    return locking(ids, " skip locked").query(Locked::of).list();
  }

  private StatementSpec locking(Collection<UUID> ids, String how) {
    return database.sql(
        "select %s from task where id = any(:ids) order by id for update%s"
            .formatted(TaskRows.COLUMNS, how),
        ids.stream().distinct().sorted().toList());
  }

  /** The tasks that those of the ids lead to whose calls were duplicates. */
  Map<UUID, UUID> aliases(Collection<UUID> ids) {
    Map<UUID, UUID> tasks = new HashMap<>();
    if (!ids.isEmpty()) {
      database
          .sql("select id, task_id from task_alias where id = any(:ids)")
          .param("ids", SqlValues.ids(ids))
          .query(
              row -> {
                tasks.put(TaskRows.uuid(row, "id"), TaskRows.uuid(row, "task_id"));
              });
    }
    return tasks;
  }

  /** The ids that belong to a task. */
  List<UUID> existing(Collection<UUID> ids) {
    return database
        .sql("select id from task where id = any(:ids)")
        .param("ids", SqlValues.ids(ids))
        .query(UUID.class)
        .list();
  }
}
