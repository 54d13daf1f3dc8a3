package dev.warren.engine.bulk;

import dev.warren.RepairChoice;
import dev.warren.engine.accept.TaskInserts;
import dev.warren.engine.bulk.BulkOperation.Action;
import dev.warren.engine.bulk.BulkOperation.Matches;
import dev.warren.engine.bulk.BulkOperation.Order;
import dev.warren.engine.bulk.BulkOperation.Progress;
import dev.warren.engine.bulk.BulkOperation.State;
import dev.warren.engine.db.Database;
import dev.warren.engine.db.SqlValues;
import dev.warren.engine.durable.Repairs;
import dev.warren.engine.result.CancelStatements;
import dev.warren.engine.retention.Retention;
import dev.warren.engine.search.FoundTasks;
import dev.warren.engine.search.TaskFilter;
import dev.warren.engine.search.TaskQuery.Place;
import dev.warren.engine.task.Content;
import dev.warren.engine.task.NewRow;
import dev.warren.engine.task.StoredTask;
import dev.warren.engine.task.TaskRows;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Bulk operations, shared by all producers. Thread-safe; blocks for a transaction, and throws
 * {@link dev.warren.engine.db.StoreUnavailableException} if that fails.
 *
 * <ol>
 *   <li><b>I1</b> A batch locks the operation's row, and commits its changes of tasks together with
 *       its place in the walk. So a crash neither skips nor repeats a task, and any producer can
 *       continue at once.
 *   <li><b>I2</b> The walk only moves to older tasks. So an operation never touches a task that is
 *       newer than its dry run.
 * </ol>
 */
public final class BulkOperations {

  private static final Duration RETENTION = Duration.ofDays(30);

  private static final String RUNNING =
      "select * from bulk_operation where state = 'RUNNING' and not action = :except"
          + " order by id limit :limit";

  private final Database database;
  private final BulkBatches batches;

  public BulkOperations(
      Database database,
      TaskInserts inserts,
      CancelStatements cancels,
      Retention retention,
      Repairs repairs) {
    this.database = database;
    this.batches = new BulkBatches(database, inserts, cancels, retention, repairs);
  }

  /**
   * Runs one finished task again, by the rules of a bulk retry. A child is left to a parent that
   * has not succeeded.
   *
   * @param again creates the new task
   * @return why it is skipped; null if it runs
   */
  public @Nullable String retryOnce(
      StoredTask task, BiFunction<StoredTask, Content, NewRow> again) {
    return database.<@Nullable String>write(() -> batches.retryOnce(task, again));
  }

  /**
   * What an operation would do, beyond the number of its matches; null if that says it all. Takes
   * about 2 s at most.
   */
  public @Nullable BulkForecast forecast(Action action, TaskFilter filter, Instant now) {
    return switch (action) {
      case RETRY -> database.read(() -> BulkForecast.ofRetry(batches, filter, now));
      case CANCEL ->
          database.<@Nullable BulkForecast>read(() -> BulkForecast.ofCancel(batches, filter, now));
      case ERASE ->
          database.read(() ->
              BulkForecast.ofErasure(
                  batches, new Families(database, batches, filter), filter, now));
      default -> null;
    };
  }

  /**
   * Finds tasks that match a filter and that an action applies to, from new to old.
   *
   * @param before only tasks behind this place
   */
  public FoundTasks find(Action action, TaskFilter filter, Place before, int limit) {
    return database.read(() -> batches.find(action, filter, before, limit));
  }

  /**
   * Adds an operation, and deletes those that ended more than 30 days ago. If one with this id
   * exists, it stays as it is.
   *
   * @param most how many may run, with this one
   * @return false if that many run already
   */
  public boolean add(BulkOperation operation, int most) {
    return database.write(() -> {
      database
          .sql("{deleteFrom bulk_operation, primary} where ended_at < :before")
          .param("before", SqlValues.time(operation.startedAt().minus(RETENTION)))
          .update();
      if (runningNow(most, null).size() == most) {
        return false;
      }
      insert(operation);
      return true;
    });
  }

  private void insert(BulkOperation operation) {
    Order order = operation.order();
    Progress progress = operation.progress();
    database
        .sql(
            """
            insert into bulk_operation (id, action, task_filter, as_of, rate, caller, matches,
              is_exact, state, next_submitted_at, next_id, due_at, done, skipped, started_at, resume_from)
            values (:id, :action, :filter, :asOf, :rate, :caller, :matches, :isExact, 'RUNNING',
              :time, :next, :due, 0, '', :started, :from)
            {ifAbsent id}
            """)
        .param("id", operation.id())
        .param("action", order.action().name())
        .param("filter", order.filter())
        .param("asOf", SqlValues.time(order.asOf()))
        .param("rate", order.rate())
        .param("caller", order.caller())
        .param(
            "from",
            order.choice() == null ? null : Objects.requireNonNullElse(order.choice().step(), ""))
        .param("matches", operation.matches().value())
        .param("isExact", operation.matches().exact())
        .param("time", SqlValues.time(progress.next().submittedAt()))
        .param("next", progress.next().id())
        .param("due", SqlValues.time(progress.dueAt()))
        .param("started", SqlValues.time(operation.startedAt()))
        .update();
  }

  /** The operation as it is now; empty if it is unknown. */
  public Optional<BulkOperation> find(UUID id) {
    return database
        .standalone("select * from bulk_operation where id = :id")
        .param("id", id)
        .query(BulkOperations::row)
        .optional();
  }

  /**
   * Operations, newest first.
   *
   * @param before only older ones than this one, or null
   */
  public List<BulkOperation> list(@Nullable UUID before, int limit) {
    return database
        .standalone(
            "select * from bulk_operation"
                + (before == null ? "" : " where id < :before")
                + " order by id desc limit :limit")
        .param("before", before)
        .param("limit", limit)
        .query(BulkOperations::row)
        .list();
  }

  /**
   * The operations that run, the oldest first.
   *
   * @param except an action to leave out, or null
   */
  public List<BulkOperation> running(int limit, @Nullable Action except) {
    return database.idle().isIdle() ? List.of() : database.read(() -> runningNow(limit, except));
  }

  private List<BulkOperation> runningNow(int limit, @Nullable Action except) {
    return database
        .sql(RUNNING)
        .param("except", except == null ? "" : except.name())
        .param("limit", limit)
        .query(BulkOperations::row)
        .list();
  }

  /** Ends an operation after its current batch, unless it has ended before. */
  public void end(UUID id, State state, @Nullable String error, Instant now) {
    database
        .standalone(
            "update bulk_operation {index primary} set state = :state, error = :error, ended_at = :now"
                + " where id = :id and state = 'RUNNING'")
        .param("state", state.name())
        .param("error", error)
        .param("now", SqlValues.time(now))
        .param("id", id)
        .update();
  }

  /**
   * Handles the next batch of an operation, unless another producer does so, or it is not due.
   *
   * @param filter the operation's filter
   * @param again creates the new task for a finished one and its arguments
   * @param revoke asks workers to stop tasks. It runs before the commit, so that no crash can
   *     prevent it; a batch that fails runs again
   * @return the operation in its new state; empty if there was nothing to do
   */
  public Optional<BulkOperation> advance(
      UUID id,
      TaskFilter filter,
      Instant now,
      BiFunction<StoredTask, Content, NewRow> again,
      Consumer<List<StoredTask>> revoke) {
    return advance(id, now, locked -> batches.next(locked, filter, now, again, revoke));
  }

  /** As above, for any batch. It runs while the operation's row is locked. */
  Optional<BulkOperation> advance(UUID id, Instant now, UnaryOperator<BulkOperation> batch) {
    return database.write(() ->
        database
            .sql(
                "select * from bulk_operation {index primary} where id = :id and state = 'RUNNING'"
                    + " and due_at <= :now for update skip locked")
            .param("id", id)
            .param("now", SqlValues.time(now))
            .query(BulkOperations::row)
            .optional()
            .map(batch));
  }

  BulkBatches batches() {
    return batches;
  }

  private static BulkOperation row(ResultSet row, int index) throws SQLException {
    String from = row.getString("resume_from");
    return new BulkOperation(
        TaskRows.uuid(row, "id"),
        new Order(
            Action.valueOf(TaskRows.text(row, "action")),
            TaskRows.text(row, "task_filter"),
            TaskRows.instant(row, "as_of"),
            row.getInt("rate"),
            TaskRows.text(row, "caller"),
            from == null ? null : new RepairChoice(from.isEmpty() ? null : from)),
        new Matches(row.getLong("matches"), row.getBoolean("is_exact")),
        State.valueOf(TaskRows.text(row, "state")),
        new Progress(
            new Place(TaskRows.instant(row, "next_submitted_at"), TaskRows.uuid(row, "next_id")),
            TaskRows.instant(row, "due_at"),
            row.getLong("done"),
            skipped(TaskRows.text(row, "skipped"))),
        row.getString("error"),
        TaskRows.instant(row, "started_at"),
        TaskRows.timestamp(row, "ended_at"));
  }

  private static Map<String, Long> skipped(String lines) {
    return lines
        .lines()
        .map(line -> line.split(" "))
        .collect(
            Collectors.toMap(
                line -> line[0], line -> Long.valueOf(line[1]), Long::sum, TreeMap::new));
  }
}
