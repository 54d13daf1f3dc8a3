package dev.warren.engine.problem;

import dev.warren.engine.db.Database;
import dev.warren.engine.db.PagedIndex;
import dev.warren.engine.db.SqlValues;
import dev.warren.engine.durable.PlannedCalls;
import dev.warren.engine.problem.Census.Count;
import dev.warren.engine.problem.Census.Kind;
import dev.warren.engine.task.TaskRows;
import dev.warren.engine.task.TaskState;
import dev.warren.wire.step.PlanFormat;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JsonParser;
import tools.jackson.databind.json.JsonMapper;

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

  private static final String END_OF_PAGE =
      inEachState(
          """
          (select submitted_at from task where state = '{state}' and submitted_at > :from
            order by state, submitted_at limit 1 offset :page)
          """);

  private static final String PAGE =
      inEachState(
          """
          select '{state}' as state, task, queue, application, app_version, count(*) as tasks,
            substring(durable_state from nullif(position('"firstVersion":' in durable_state), 0)) as first_version,
            min(submitted_at) as oldest, count(case when {turn} then 1 end) as turns,
            min(case when {turn} then coalesce(due_at, started_at, submitted_at) end) as oldest_turn
          from task where state = '{state}' and {page}
          group by task, queue, application, app_version, first_version
          """
              .replace(
                  "{turn}",
                  "flow is not null and "
                      + TaskRows.PARKED
                      + " and (state = 'QUEUED' or due_at <= :now)"));

  /** Finds the tasks of a page that have {@link PlannedCalls}, and the size of those. */
  private static final String CALLERS =
      "select id, bytes from ("
          + inEachState(
              """
              select id, case when task in ('%s', '%s') then coalesce(content_bytes, 0) when dispatch is not null then
                (select sum(s.bytes) from task_step s where s.task_id = id and s.kind = 'UNDO') end as bytes
              from task where state = '{state}' and {page}
              """
                  .formatted(PlanFormat.WORKFLOW, PlanFormat.UNDO))
          + ") callers where bytes is not null";

  private static final int MAX_BATCH_CALLERS = 500;
  private static final int MAX_BATCH_BYTES = 2 * 1024 * 1024;

  private record Caller(UUID id, long bytes) {}

  private final Database database;
  private final Instant now;
  private final int page;
  private final Map<Kind, Count> counts = new HashMap<>();
  private final Deque<Caller> callers = new ArrayDeque<>();
  private Instant reached = Instant.EPOCH;

  CensusWalk(Database database, Instant now, int page) {
    this.database = database;
    this.now = now;
    this.page = page;
  }

  private static String inEachState(String query) {
    return Stream.of(TaskState.values())
        .filter(state -> !state.isFinished())
        .map(state ->
            query
                .replace("{state}", state.name())
                .replace("{page}", PagedIndex.range("submitted_at", ":from", ":to")))
        .collect(Collectors.joining(" union all "));
  }

  /**
   * Counts the next page, or a batch of its planned calls. Returns the census after the last one,
   * and null before.
   */
  @Nullable Census step() {
    if (callers.isEmpty()) {
      countPage();
    } else {
      countPlannedCalls();
    }
    return reached.isBefore(now) || !callers.isEmpty() ? null : new Census(now, Map.copyOf(counts));
  }

  private void countPlannedCalls() {
    List<Caller> next = callers.stream().limit(MAX_BATCH_CALLERS).toList();
    List<UUID> batch =
        SqlValues.reaching(next, Caller::bytes, MAX_BATCH_BYTES).stream().map(Caller::id).toList();
    for (PlannedCalls.Call call : database.read(() -> PlannedCalls.of(database, batch))) {
      counts.merge(
          bounded(new Kind(call.task(), call.queue(), null, null)),
          new Count(1, 1, 0, call.submittedAt(), new Census.Turns(0, null)),
          Count::plus);
    }
    batch.forEach(counted -> callers.remove()); // only now, because a failed step is repeated
  }

  private void countPage() {
    Instant end = database.read(this::endOfPage);
    List<Caller> found =
        database
            .standalone(CALLERS)
            .param("from", SqlValues.time(reached))
            .param("to", SqlValues.time(end))
            .query((row, index) -> new Caller(TaskRows.uuid(row, "id"), row.getLong("bytes")))
            .list();
    database
        .standalone(PAGE)
        .param("from", SqlValues.time(reached))
        .param("to", SqlValues.time(end))
        .param("now", SqlValues.time(now))
        .query((row, index) -> Map.entry(kind(row), count(row)))
        .list()
        .forEach(row -> counts.merge(bounded(row.getKey()), row.getValue(), Count::plus));
    reached = end;
    callers.addAll(found);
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
        firstVersion(row));
  }

  private static @Nullable String firstVersion(ResultSet row) throws SQLException {
    String tail = row.getString("first_version"); // of the JSON, from that member on
    if (tail == null) {
      return row.getString("app_version");
    }
    try (JsonParser json = JsonMapper.shared().createParser("{" + tail)) {
      json.nextToken();
      json.nextName();
      return json.nextStringValue();
    }
  }

  private static Count count(ResultSet row) throws SQLException {
    long tasks = row.getLong("tasks");
    return new Count(
        tasks,
        0,
        TaskRows.text(row, "state").equals("STARTED") ? 0 : tasks,
        TaskRows.instant(row, "oldest"),
        new Census.Turns(row.getLong("turns"), TaskRows.timestamp(row, "oldest_turn")));
  }
}
