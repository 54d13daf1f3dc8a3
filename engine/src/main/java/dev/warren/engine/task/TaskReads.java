package dev.warren.engine.task;

import dev.warren.engine.db.Database;
import dev.warren.engine.db.OptimisticWrite;
import dev.warren.engine.db.PagedIndex;
import dev.warren.engine.db.SqlStatement;
import dev.warren.engine.db.SqlValues;
import dev.warren.wire.TaskError;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.UnaryOperator;

/** Reads tasks. */
public record TaskReads(Database database) {

  private static final int BATCH = 1000;

  public Optional<StoredTask> find(UUID id) {
    return database
        .sql("select " + TaskRows.COLUMNS + " from task where id = :id")
        .param("id", id)
        .query(TaskRows::task)
        .optional();
  }

  public List<StoredTask> findAll(Collection<UUID> ids) {
    String sql = "select " + TaskRows.COLUMNS + " from task where id {in :ids}";
    List<StoredTask> found = new ArrayList<>(ids.size());
    for (List<UUID> some : SqlValues.slices(List.copyOf(ids), BATCH)) {
      found.addAll(database.sql(sql, some).query(TaskRows::task).list());
    }
    return found;
  }

  /** Finds tasks without their results and traces. */
  public List<StoredTask> findBrief(Collection<UUID> ids) {
    String sql = "select " + TaskRows.BRIEF + " from task where id {in :ids}";
    return ids.isEmpty() ? List.of() : database.sql(sql, ids).query(TaskRows::task).list();
  }

  /** Returns empty if the task is unknown. */
  public Optional<Boolean> isCancelRequested(UUID id) {
    return database
        .sql("select cancel_requested from task where id = ?")
        .param(id)
        .query(Boolean.class)
        .optional();
  }

  public Optional<Content> content(UUID id) {
    return database
        .sql("select args, kwargs from task_content where task_id = :id")
        .param("id", id)
        .query(TaskRows::content)
        .optional();
  }

  public List<Attempt> attempts(StoredTask task) {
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
      attempts.add(Attempt.of(task, task.finishedAt(), error));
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
        row.getString("error_message"),
        row.getString("application"),
        row.getString("app_version"));
  }

  /** The parts from the one that has item {@code from} on. */
  public List<StoredTask> parts(UUID group, int from, int limit) {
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

  /** How many tasks are not finished. Expensive when there are many. */
  public long countUnfinished() {
    return database.readCached("unfinished", this::readUnfinished);
  }

  /** Counts a small store in one snapshot, so that a task which changes its state counts once. */
  private long readUnfinished() {
    long few =
        database
            .sql(
                "select count(*) from (select 1 from task {onlyIndex task_listed} where state in %s limit %d) unfinished"
                    .formatted(TaskRows.UNFINISHED, FEW_TASKS))
            .query(Long.class)
            .single();
    if (few < FEW_TASKS) {
      return few;
    }
    LongAdder all = new LongAdder();
    for (TaskState state : TaskState.values()) {
      if (!state.isFinished()) {
        PagedIndex<OffsetDateTime> tasks = TaskRows.inState(state);
        tasks.forEachPage(
            database,
            "select count(*) from " + tasks.rows(),
            page -> all.add(page.query(Long.class).single()));
      }
    }
    return all.sum();
  }

  /**
   * A task that this transaction has locked.
   *
   * @param cancelRequested whether it was cancelled while it ran
   */
  public record Locked(StoredTask task, boolean cancelRequested) {
    private static Locked of(ResultSet row, int index) throws SQLException {
      return new Locked(TaskRows.task(row, index), row.getBoolean("cancel_requested"));
    }
  }

  /** Locks tasks in the order of their ids, which prevents deadlocks. */
  public List<Locked> lock(Collection<UUID> ids) {
    return locking(ids, "", UnaryOperator.identity());
  }

  /** As {@link #lock}, but fails after a second. H2 has only its own timeout for locks. */
  public List<Locked> lockSoon(Collection<UUID> ids) {
    return database.isOfThisProcess()
        ? lock(ids)
        : locking(ids, "", statement -> statement.withQueryTimeout(1));
  }

  /** Locks those tasks that no other transaction has locked. */
  public List<Locked> lockFree(Collection<UUID> ids) {
    return locking(ids, " skip locked", UnaryOperator.identity());
  }

  private List<Locked> locking(
      Collection<UUID> ids, String how, UnaryOperator<SqlStatement> timeout) {
    List<UUID> sorted = ids.stream().distinct().sorted().toList();
    OptimisticWrite write = database.optimisticWrite();
    if (write != null) {
      return write.lock(sorted, Locked.class);
    }
    database.rowCache().evict(sorted);
    String sql =
        "select %s from task {index primary} where id {in :ids} order by id for update%s"
            .formatted(TaskRows.COLUMNS, how);
    return timeout.apply(database.sql(sql, sorted)).query(Locked::of).list();
  }

  /** The ids that belong to a task. */
  public List<UUID> existing(Collection<UUID> ids) {
    return database
        .sql("select id from task where id {in :ids}")
        .param("ids", SqlValues.ids(ids))
        .query(UUID.class)
        .list();
  }

  /** Tasks as the charts count them. */
  public List<CountedTask> counted(Collection<UUID> ids, TaskOutcome outcome) {
    return findAll(ids).stream().map(task -> CountedTask.of(task, outcome)).toList();
  }

  /** A random id of this database, which is part of the names of its queues. */
  public UUID storeId() {
    return database.write(() -> {
      database
          .sql("insert into store_identity (one, id) values (1, :id) {ifAbsent one}")
          .param("id", UUID.randomUUID())
          .update();
      return database.sql("select id from store_identity").query(UUID.class).single();
    });
  }

  /** Leases tasks that this transaction has locked. */
  public List<Claim> leased(List<UUID> due, Instant until) {
    if (due.isEmpty()) {
      return List.of(); // an idle relay runs only one query
    }
    database.rowCache().evict(due);
    database.batchAtOnce(
        "update task {index primary} set publish_at = ?, accepted = true where id = ?",
        due,
        (to, id) -> to.timestamp(until).id(id));
    return database
        .sql(CLAIMED)
        .param("ids", SqlValues.ids(due))
        .query((row, index) -> claim(row, index, until))
        .list()
        .stream()
        .sorted(Comparator.comparingInt(claim -> due.indexOf(claim.task().id())))
        .toList();
  }

  private static Claim claim(ResultSet row, int index, Instant until) throws SQLException {
    return new Claim(
        TaskRows.task(row, index), TaskRows.text(row, "args"), TaskRows.text(row, "kwargs"), until);
  }

  private static final int FEW_TASKS = 10_000;

  private static final String CLAIMED =
      "select %s, args, kwargs from task join task_content on task_id = id where id {in :ids}"
          .formatted(TaskRows.COLUMNS);

  /**
   * Returns the durable ones of some tasks that have recorded a step or a wait. An undo call behind
   * it may not be recorded yet, so a worker replays such a task before a cancel ends it.
   */
  public Set<UUID> withEffects(Collection<UUID> ids) {
    return ids.isEmpty()
        ? Set.of()
        : database
            .sql(
                "select id from task where id {in :ids} and stepless is not true and exists"
                    + " (select 1 from task_step where task_id = task.id and kind <> 'UNDO')",
                ids)
            .query(UUID.class)
            .set();
  }
}
