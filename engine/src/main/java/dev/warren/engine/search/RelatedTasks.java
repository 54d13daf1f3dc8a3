package dev.warren.engine.search;

import dev.warren.engine.db.Database;
import dev.warren.engine.db.SqlValues;
import dev.warren.engine.search.TaskFilter.TextRange;
import dev.warren.engine.task.Identity;
import dev.warren.engine.task.StoredTask;
import dev.warren.engine.task.TaskRows;
import dev.warren.wire.TraceHeaders;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Finds the tasks that belong to a task, each kind by an index. Thread-safe; blocks for the
 * database, and throws {@link dev.warren.engine.db.StoreUnavailableException} if that fails.
 *
 * <p>Uses a database that has its tables.
 */
public record RelatedTasks(Database database) {

  /** How many tasks of each kind are read. */
  private static final int MOST = 20;

  /**
   * The tasks that belong to a task, without results and without the task itself; at most 20 of
   * each kind.
   *
   * @param retryOf the finished task that it runs again; null if it is not a retry, or if that task
   *     is deleted
   * @param retries the tasks that run it again, newest first
   * @param group parts of the same group, in the order of their items
   * @param schedule tasks of the same schedule; those that finished last first
   * @param trace tasks of the same trace
   */
  public record Related(
      @Nullable StoredTask retryOf,
      List<StoredTask> retries,
      List<StoredTask> group,
      List<StoredTask> schedule,
      List<StoredTask> trace) {}

  private record Links(
      @Nullable UUID retryOf,
      @Nullable UUID group,
      @Nullable String schedule,
      @Nullable String traceParent) {}

  /** The tasks that belong to a task; empty if the task is unknown. */
  public Optional<Related> of(UUID id) {
    UUID task = database.read(() -> new Identity(database).own(id));
    return database
        .standalone("select retry_of, group_id, schedule_id, trace_parent from task where id = :id")
        .param("id", task)
        .query((row, index) ->
            new Links(
                SqlValues.id(row, "retry_of"),
                SqlValues.id(row, "group_id"),
                row.getString("schedule_id"),
                row.getString("trace_parent")))
        .optional()
        .map(links -> database.read(() -> related(task, links)));
  }

  private Related related(UUID task, Links links) {
    return new Related(
        find(task, "id = :value", "id", links.retryOf()).stream().findFirst().orElse(null),
        find(task, "retry_of = :value", "retry_of desc, submitted_at desc", task),
        find(task, "group_id = :value", "group_id, first_item", links.group()),
        find(task, "schedule_id = :value", "schedule_id desc, finished_at desc", links.schedule()),
        links.traceParent() == null ? List.of() : ofTrace(task, links.traceParent()));
  }

  private List<StoredTask> find(
      UUID except, String condition, String order, @Nullable Object value) {
    return value == null ? List.of() : find(except, condition, order, Map.of("value", value));
  }

  /** All values have one form, so a range of them has one trace, however the database sorts. */
  private List<StoredTask> ofTrace(UUID except, String traceParent) {
    TextRange trace = TextRange.ofTrace(TraceHeaders.traceId(traceParent));
    return find(
        except,
        "trace_parent between :first and :last",
        "trace_parent",
        Map.of("first", trace.first(), "last", trace.last()));
  }

  private List<StoredTask> find(
      UUID except, String condition, String order, Map<String, Object> values) {
    return database
        .sql(
            "select %s from task where %s and id <> :except order by %s limit :limit"
                .formatted(TaskRows.BRIEF, condition, order))
        .params(values)
        .param("except", except)
        .param("limit", MOST)
        .query(TaskRows::task)
        .list();
  }
}
