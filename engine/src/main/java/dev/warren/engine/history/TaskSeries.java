package dev.warren.engine.history;

import dev.warren.engine.db.Database;
import dev.warren.engine.db.OldRows;
import dev.warren.engine.db.SqlValues;
import dev.warren.engine.history.SeriesQuery.Dimension;
import dev.warren.engine.history.SeriesQuery.Metric;
import dev.warren.engine.history.SeriesQuery.Point;
import dev.warren.engine.history.TaskCounts.Count;
import dev.warren.engine.search.TaskConditions;
import dev.warren.engine.search.TaskFilter;
import dev.warren.engine.task.Flow;
import dev.warren.engine.task.TaskOutcome;
import dev.warren.engine.task.TaskRows;
import dev.warren.wire.Turn;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Counts of tasks over time, of all producers together. Thread-safe; blocks for the database, and
 * throws {@link dev.warren.engine.db.StoreUnavailableException} if that fails.
 *
 * <ol>
 *   <li><b>I1</b> Producers only add rows, and a query adds them up. So no producer waits for
 *       another one.
 *   <li><b>I2</b> Housekeeping sums rows up into rows of the next longer step, and marks them in
 *       the same transaction. So the rows of one step and the unmarked rows of all shorter steps
 *       have each count once. A chart reads these rows, however long its range is.
 * </ol>
 *
 * <p>Uses a database that has its tables.
 */
public record TaskSeries(Database database) implements OldRows {

  /** The seconds of a new row, and the shortest step that outlives {@link #DETAILED}. */
  public static final int STEP = 5;

  public static final int MERGED_STEP = 300;

  /** How long rows of shorter steps stay. */
  public static final Duration DETAILED = Duration.ofHours(2);

  /** How long the other rows stay. */
  public static final Duration KEPT = Duration.ofDays(14);

  private static final List<Integer> STEPS = List.of(STEP, 30, MERGED_STEP, 3_600);
  private static final int BUCKETS_FORGOTTEN_AT_ONCE = 60;

  /** The thread that tidies also counts unfinished tasks, every 5 s. */
  private static final Duration TIDY_FOR = Duration.ofSeconds(2);

  private static final String INSERT =
      """
      insert into task_series (step, bucket, queue, task, worker, outcome, tasks, run_times,
        wait_times, flow)
      values (?, ?, ?, ?, ?, ?, ?, ?, ?, ?)
      """;

  private static final String POINTS =
      """
      select floor((bucket - %s) / %s) as point, %s as name, sum(tasks) as tasks, {joined %s} as times
      from task_series %s and outcome {in :outcomes} %s group by point, name
      """;

  /** Only the keys with the most tasks stay apart, so that the number of rows is bounded. */
  private static final String MERGED =
      """
      select queue, task, worker, outcome, kept, sum(tasks) as tasks, count(*) as merged,
        {joined run_times} as run_times, {joined wait_times} as wait_times
      from (
        select s.*, case when dense_rank() over (order by of_key desc, flow) <= %d then flow end as kept
        from (select task_series.*, sum(tasks) over (partition by flow) as of_key from task_series %s) s) ranked
      group by queue, task, worker, outcome, kept
      """;

  // --- counts ------------------------------------------------------------------------------------

  /** Adds what a producer has counted within {@value #STEP} s. */
  public void add(Instant begin, List<Count> counts) {
    long bucket = begin.getEpochSecond() / STEP * STEP;
    database.write(() -> insert(STEP, bucket, counts));
  }

  private void insert(int step, long bucket, List<Count> counts) {
    database.batch(
        INSERT,
        counts,
        (to, count) ->
            to.count(step)
                .number(bucket)
                .text(count.queue())
                .text(count.task())
                .text(count.worker())
                .text(count.outcome().name())
                .number(count.tasks())
                .text(count.runTimes())
                .text(count.waitTimes())
                .text(Flow.NONE.with(new Turn(count.key(), List.of())).text()));
  }

  // --- reading -----------------------------------------------------------------------------------

  /**
   * The points that have tasks, in no order. Several points with the same index and name add up.
   */
  public List<Point> read(SeriesQuery query) {
    TaskConditions conditions =
        new TaskConditions(withDigests(query.filter()), database.dialect().hasFastLike());
    String chosen =
        (query.by() == Dimension.WORKER ? "and worker <> ''" : "") + conditions.others();
    String sql =
        eachCountOnce(
            query.step(),
            query.from(),
            query.to(),
            rows ->
                POINTS.formatted(
                    query.from(),
                    query.step(),
                    name(query.by()),
                    times(query.metric()),
                    rows,
                    chosen));
    return database
        .standalone(sql)
        .param(
            "outcomes", SqlValues.texts(query.outcomes().stream().map(TaskOutcome::name).toList()))
        .params(conditions.parameters())
        .query(TaskSeries::point)
        .list();
  }

  private static TaskFilter withDigests(TaskFilter filter) {
    UnaryOperator<TaskFilter.Value> digested =
        key -> new TaskFilter.Exact(TaskCounts.digest(((TaskFilter.Exact) key).text()));
    return new TaskFilter(
        filter.conditions().stream()
            .map(one ->
                one.field() == TaskFilter.Field.KEY
                    ? new TaskFilter.Condition(
                        one.field(), one.isNegated(), one.values().stream().map(digested).toList())
                    : one)
            .toList());
  }

  /** Unites a query for each range of the index that I2 names. One statement sees one snapshot. */
  private static String eachCountOnce(int step, long from, long to, UnaryOperator<String> query) {
    List<Integer> fitting = STEPS.stream().filter(one -> step % one == 0).toList();
    return Stream.concat(
            fitting.stream().map(one -> buckets(one, false, from, to)),
            Stream.of(buckets(fitting.get(fitting.size() - 1), true, from, to)))
        .map(query)
        .collect(Collectors.joining(" union all "));
  }

  private static String buckets(int step, boolean isSummed, long from, long to) {
    return " where step = %s and summed = %s and bucket >= %s and bucket < %s"
        .formatted(step, isSummed, from, to);
  }

  private static String name(Dimension by) {
    return by == Dimension.OUTCOME ? "lower(outcome)" : by.toString();
  }

  private static String times(Metric metric) {
    return switch (metric) {
      case THROUGHPUT -> "{asText null}";
      case RUN -> "nullif(run_times, '')";
      case WAIT -> "nullif(wait_times, '')";
    };
  }

  private static Point point(ResultSet row, int index) throws SQLException {
    return new Point(
        row.getInt("point"),
        TaskRows.text(row, "name"),
        row.getLong("tasks"),
        Objects.requireNonNullElse(row.getString("times"), ""));
  }

  /** How many tasks have failed since a timestamp within {@link #DETAILED}, to 30 s. */
  public long failures(Instant since) {
    String sql =
        eachCountOnce(
            STEPS.get(1),
            since.getEpochSecond(),
            Long.MAX_VALUE,
            rows -> "select sum(tasks) from task_series" + rows + " and outcome = 'FAILED'");
    return database.standalone(sql).query((row, index) -> row.getLong(1)).list().stream()
        .mapToLong(Long::longValue)
        .sum();
  }

  /** How the tasks of a name have ended. */
  public record Ends(String task, long failed, long succeeded) {}

  /** By name, the ends since a timestamp within {@link #DETAILED}, to 30 s. */
  public List<Ends> ends(Instant since) {
    String sql =
        """
        select task, sum(case when outcome = 'FAILED' then tasks else 0 end) as failed,
          sum(case when outcome = 'SUCCEEDED' then tasks else 0 end) as succeeded
        from (%s) counts group by task order by failed desc, task
        """
            .formatted(
                eachCountOnce(
                    STEPS.get(1),
                    since.getEpochSecond(),
                    Long.MAX_VALUE,
                    rows -> "select task, outcome, tasks from task_series" + rows));
    return database
        .standalone(sql)
        .query((row, index) ->
            new Ends(TaskRows.text(row, "task"), row.getLong("failed"), row.getLong("succeeded")))
        .list();
  }

  // --- retention ---------------------------------------------------------------------------------

  /** The start of the oldest rows of short steps, in seconds since 1970. */
  public static long detailedSince(Instant now) {
    return now.minus(DETAILED).getEpochSecond() / MERGED_STEP * MERGED_STEP;
  }

  /**
   * Sums up complete buckets, and deletes rows after {@link #DETAILED} or {@link #KEPT}. It ends
   * after about {@link #TIDY_FOR}; the next call continues.
   */
  @Override
  public boolean prune(Instant now) {
    return tidy(now, TIDY_FOR);
  }

  /** As above, with a limit; at least one step is done. */
  boolean tidy(Instant now, Duration limit) {
    long end = System.nanoTime() + limit.toNanos();
    while (tidySome(now)) {
      if (System.nanoTime() - end >= 0) {
        return true;
      }
    }
    return false;
  }

  /** Sums up or deletes the oldest rows of a step; returns false if there is nothing to do. */
  private boolean tidySome(Instant now) {
    long written = now.getEpochSecond() - 2 * STEP; // a later row gets a sum of its own
    for (int i = 0; i < STEPS.size(); i++) {
      int step = STEPS.get(i);
      boolean hasLonger = i + 1 < STEPS.size();
      long kept = step < MERGED_STEP ? detailedSince(now) : now.minus(KEPT).getEpochSecond();
      if (hasLonger && sumUp(step, STEPS.get(i + 1), written) || forget(step, hasLonger, kept)) {
        return true;
      }
    }
    return false;
  }

  private boolean forget(int step, boolean isSummed, long before) {
    Long from = oldest(buckets(step, isSummed, 0, before));
    if (from != null) {
      String rows =
          buckets(step, isSummed, from, Math.min(before, from + step * BUCKETS_FORGOTTEN_AT_ONCE));
      database.standalone("{deleteFrom task_series, task_series_bucket}" + rows).update();
    }
    return from != null;
  }

  private boolean sumUp(int step, int longer, long before) {
    Long first = oldest(buckets(step, false, 0, before / longer * longer));
    if (first != null) {
      long from = first / longer * longer;
      database.write(() -> insert(longer, from, take(buckets(step, false, from, from + longer))));
    }
    return first != null;
  }

  private @Nullable Long oldest(String rows) {
    String sql = "select bucket from task_series" + rows + " order by step, summed, bucket limit 1";
    return database.standalone(sql).query(Long.class).optional().orElse(null);
  }

  /** If another producer sums up the same rows, one of both marks fewer, and repeats. */
  private List<Count> take(String rows) {
    long[] merged = {0};
    List<Count> counts = new ArrayList<>();
    database
        .sql(MERGED.formatted(TaskCounts.MOST, rows))
        .query(row -> {
          merged[0] += row.getLong("merged");
          counts.add(merged(row));
        });
    if (database
            .sql("update task_series {index task_series_bucket} set summed = true" + rows)
            .update()
        != merged[0]) {
      throw Database.lostRace("another producer has summed up these rows");
    }
    return counts;
  }

  private static Count merged(ResultSet row) throws SQLException {
    return new Count(
        TaskRows.text(row, "queue"),
        TaskRows.text(row, "task"),
        TaskRows.text(row, "worker"),
        TaskOutcome.valueOf(TaskRows.text(row, "outcome")),
        row.getLong("tasks"),
        compact(TaskRows.text(row, "run_times")),
        compact(TaskRows.text(row, "wait_times")),
        Flow.read(row.getString("kept")).key());
  }

  private static String compact(String times) {
    Durations all = new Durations();
    all.add(times);
    return all.toText();
  }
}
