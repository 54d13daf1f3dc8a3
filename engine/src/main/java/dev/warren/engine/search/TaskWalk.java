package dev.warren.engine.search;

import dev.warren.engine.db.Database;
import dev.warren.engine.db.SqlStatement;
import dev.warren.engine.db.SqlValues;
import dev.warren.engine.search.TaskFilter.Field;
import dev.warren.engine.search.TaskQuery.Place;
import dev.warren.engine.task.StoredTask;
import dev.warren.engine.task.TaskRows;
import dev.warren.engine.task.TaskState;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.RowMapper;

/**
 * Walks over all tasks of a table that match a filter, from new to old, in steps that read a
 * bounded number of rows. The table has an index of state, timestamp and id. Each step reads the
 * tasks in one statement, so that no task escapes by changing its state.
 *
 * @param columns what the mapper reads
 * @param missing fields of a search that the table does not have
 */
public record TaskWalk(
    Database database,
    String table,
    String columns,
    Set<Field> missing,
    RowMapper<StoredTask> mapper) {

  /** The most rows of one state that a step reads. */
  private static final int MOST_ROWS = 5000;

  /** The most tasks whose arguments a step reads. */
  private static final int MOST_PARSED = 1000;

  private static final String NEWEST_FIRST = "submitted_at desc, id desc";

  /** Creates a walk over the stored tasks, without their results and traces. */
  public TaskWalk(Database database) {
    this(database, "task", TaskRows.BRIEF, Set.of(), TaskRows::task);
  }

  /**
   * Finds the next tasks.
   *
   * @param states only tasks in one of these
   * @param more a further condition in SQL, which begins with {@code and}, or nothing
   * @param before only tasks behind this place
   */
  public FoundTasks step(
      Set<TaskState> states, TaskFilter filter, String more, Place before, int limit) {
    if (states.isEmpty()) {
      return new FoundTasks(List.of(), null);
    }
    TaskConditions search = new TaskConditions(filter, missing, database.dialect().hasFastLike());
    String others = search.others() + more;
    Place end = others.isEmpty() ? null : end(search, states, before);
    String conditions =
        (end == null
                ? ""
                : " and submitted_at >= :endTime and (submitted_at > :endTime or id >= :end)")
            + others;
    boolean needsArguments = !missing.contains(Field.ARGS) && !filter.ofArguments().isEmpty();
    int most = needsArguments ? Math.max(limit, MOST_PARSED) : limit;
    List<StoredTask> found =
        bound(ofAll(states, columns, search, conditions, " limit " + most, most), search, before)
            .param("endTime", end == null ? null : SqlValues.time(end.submittedAt()))
            .param("end", end == null ? null : end.id())
            .query(mapper)
            .list();
    Place next = found.size() == most ? Place.of(found.get(most - 1)) : end;
    FoundTasks all = new FoundTasks(found, next);
    return needsArguments ? new ArgumentSearch(database, filter).matching(all, limit) : all;
  }

  /** The place up to which no state has more rows than a step may read; null if none has. */
  private @Nullable Place end(TaskConditions search, Set<TaskState> states, Place before) {
    String last = " limit 1 offset " + (MOST_ROWS - 1);
    return bound(ofAll(states, "submitted_at, id", search, "", last, 1), search, before)
        .query((row, index) ->
            new Place(TaskRows.instant(row, "submitted_at"), TaskRows.uuid(row, "id")))
        .optional()
        .orElse(null);
  }

  /**
   * One query for each state, which an index answers in order. Limits are no parameters, because
   * PostgreSQL would expect many rows and read a state in order although few rows match.
   */
  private String ofAll(
      Set<TaskState> states,
      String selected,
      TaskConditions search,
      String conditions,
      String limit,
      int most) {
    Function<TaskState, String> ofState =
        state ->
            "(select %s from %s where %s and submitted_at <= :time"
                    .formatted(selected, table, search.in(state))
                + " and (submitted_at < :time or id < :before)"
                + search.indexed()
                + conditions
                + " order by state desc, "
                + NEWEST_FIRST
                + limit
                + ")";
    return "select * from ("
        + states.stream().map(ofState).collect(Collectors.joining(" union all "))
        + ") as found order by "
        + NEWEST_FIRST
        + " limit "
        + most;
  }

  SqlStatement bound(String sql, TaskConditions search, Place before) {
    return database
        .sql(sql)
        .params(search.parameters())
        .param("time", SqlValues.time(before.submittedAt()))
        .param("before", before.id());
  }
}
