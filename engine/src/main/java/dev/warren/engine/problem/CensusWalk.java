package dev.warren.engine.problem;

import dev.warren.engine.db.Database;
import dev.warren.engine.db.SqlValues;
import dev.warren.engine.problem.Census.Count;
import dev.warren.engine.problem.Census.Kind;
import dev.warren.engine.task.TaskRows;
import dev.warren.engine.task.TaskState;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Takes one {@link Census}, page by page. Not thread-safe; blocks for the database.
 *
 * <ol>
 *   <li>It reads no finished task, and about a page of each state in one statement.
 *   <li>A page is a range of submission times, with all states in one snapshot. So a task that
 *       changes its state meanwhile counts once.
 * </ol>
 */
final class CensusWalk {
  static final int MOST_KINDS = 10_000;

  static final String END_OF_PAGE =
      inEachState(
          """
          (select submitted_at from task where state = '{state}' and submitted_at > :from
            order by state, submitted_at limit 1 offset :page)
          """);

  static final String PAGE =
      inEachState(
          """
          select '{state}' as state, task, queue, application, app_version, count(*) as tasks,
            min(submitted_at) as oldest, count(case when {turn} then 1 end) as turns,
            min(case when {turn} then coalesce(due_at, started_at, submitted_at) end) as oldest_turn
          from task where state = '{state}' and submitted_at > :from and submitted_at <= :to
          group by task, queue, application, app_version
          """
              .replace(
                  "{turn}",
                  "flow is not null and "
                      + TaskRows.PARKED
                      + " and (state = 'QUEUED' or due_at <= :now)"));

  private final Database database;
  private final Instant now;
  private final int page;
  private final Map<Kind, Count> counts = new HashMap<>();
  private Instant reached = Instant.EPOCH;

  CensusWalk(Database database, Instant now, int page) {
    this.database = database;
    this.now = now;
    this.page = page;
  }

  private static String inEachState(String query) {
    return Stream.of(TaskState.values())
        .filter(state -> !state.isFinished())
        .map(state -> query.replace("{state}", state.name()))
        .collect(Collectors.joining(" union all "));
  }

  /** Counts the next page. Returns the census after the last one, and null before. */
  @Nullable Census step() {
    Instant end = database.read(this::endOfPage);
    database
        .standalone(PAGE)
        .param("from", SqlValues.time(reached))
        .param("to", SqlValues.time(end))
        .param("now", SqlValues.time(now))
        .query((row, index) -> Map.entry(kind(row), count(row)))
        .list()
        .forEach(row -> counts.merge(bounded(row.getKey()), row.getValue(), Count::plus));
    reached = end;
    return end.isBefore(now) ? null : new Census(now, Map.copyOf(counts));
  }

  private Instant endOfPage() {
    return database
        .sql(END_OF_PAGE)
        .param("from", SqlValues.time(reached))
        .param("page", page)
        .query((row, index) -> TaskRows.instant(row, "submitted_at"))
        .list()
        .stream()
        .filter(now::isAfter)
        .min(Comparator.naturalOrder())
        .orElse(now);
  }

  /** Callers choose the names, so there may be any number. */
  private Kind bounded(Kind kind) {
    return counts.size() < MOST_KINDS || counts.containsKey(kind)
        ? kind
        : new Kind("", kind.queue(), kind.application(), kind.version());
  }

  private static Kind kind(ResultSet row) throws SQLException {
    return new Kind(
        TaskRows.text(row, "task"),
        TaskRows.text(row, "queue"),
        row.getString("application"),
        row.getString("app_version"));
  }

  private static Count count(ResultSet row) throws SQLException {
    long tasks = row.getLong("tasks");
    return new Count(
        tasks,
        TaskRows.text(row, "state").equals("STARTED") ? 0 : tasks,
        TaskRows.instant(row, "oldest"),
        new Census.Turns(row.getLong("turns"), TaskRows.timestamp(row, "oldest_turn")));
  }
}
