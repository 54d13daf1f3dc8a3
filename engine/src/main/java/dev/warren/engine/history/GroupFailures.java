package dev.warren.engine.history;

import dev.warren.engine.db.Database;
import dev.warren.engine.db.SqlStatement;
import dev.warren.engine.db.SqlValues;
import dev.warren.engine.history.ErrorGroup.ExampleView;
import dev.warren.engine.history.ErrorGroup.Failures;
import dev.warren.engine.task.TaskRows;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Collects the failed tasks and items of one group of equal failures. For one thread. */
final class GroupFailures {

  private static final int HOURS = 24;

  /** Most groups have fewer failures, so that one statement reads them all. */
  private static final int NEWEST = 100;

  /** The number of larger groups that one statement counts. It would take too long for more. */
  private static final int BATCH = 10;

  private static final String HOURS_AGO =
      "floor({secondsBetween %s, {typed :now, timestamp(6) with time zone}} / 3600) as hours";

  /** The newest failed tasks of a group, in the order of the index. */
  private static final String TASKS =
      "error_fingerprint as fingerprint, 1 as items, "
          + HOURS_AGO.formatted("finished_at")
          + " from task where error_fingerprint = :f%1$d"
          + " order by error_fingerprint desc, finished_at desc limit :most";

  /** The newest chunks with items of a group. */
  private static final String CHUNKS =
      "i.fingerprint, i.items, "
          + HOURS_AGO.formatted("i.finished_at")
          + " from item_error i join task t on t.id = i.task_id where i.fingerprint = :f%1$d"
          + " order by i.fingerprint desc, i.finished_at desc limit :most";

  private static final String OPEN = "(state = 'FAILED' and retried_as is null)";

  private static final String ANY_OPEN =
      "select 1 from (select state, retried_as from task where error_fingerprint = ?"
          + " order by error_fingerprint desc, finished_at desc limit "
          + Failures.MOST_COUNTED
          + ") as newest where "
          + OPEN
          + " limit 1";

  private static final String LATEST =
      "select * from ((select id, task, queue, worker, finished_at, left(error_message, 300) as message, "
          + OPEN
          + " as is_open, "
          + TASKS
          + ") union all (select t.id, t.task, t.queue, t.worker, i.finished_at, left(i.error_message, 300), false, "
          + CHUNKS
          + ")) as newest%1$d";

  /** Of tasks, it reads the index only. */
  private static final String BY_HOUR =
      "select fingerprint, hours, sum(items) as items from ((select "
          + TASKS
          + ") union all (select "
          + CHUNKS
          + ")) as newest%1$d group by fingerprint, hours";

  private final Map<Integer, Integer> byHour = new HashMap<>(); // by the hours since then
  private final TreeSet<String> tasks = new TreeSet<>();
  private final TreeSet<String> queues = new TreeSet<>();
  private final TreeSet<String> workers = new TreeSet<>();
  private OffsetDateTime exampleAt = OffsetDateTime.MIN;
  private @Nullable ExampleView example;
  private boolean hasOpen;
  private int read; // how many of the newest failures there are

  private GroupFailures() {}

  /**
   * Reads the failures of groups: with one statement, and one more for each {@value #BATCH} groups
   * that have at least {@value #NEWEST} failures.
   */
  static Map<String, Failures> read(
      Database database, Collection<String> fingerprints, Instant now) {
    Map<String, GroupFailures> groups = new HashMap<>();
    fingerprints.forEach(fingerprint -> groups.put(fingerprint, new GroupFailures()));
    if (!groups.isEmpty()) {
      ofEach(database, LATEST, List.copyOf(groups.keySet()), NEWEST, now)
          .query(row -> {
            of(groups, row).add(row);
          });
    }
    List<String> large = new ArrayList<>();
    groups.forEach((fingerprint, group) -> {
      if (group.read >= NEWEST) {
        group.byHour.clear(); // the next statement counts them all
        large.add(fingerprint);
        group.hasOpen = group.hasOpen || database.exists(ANY_OPEN, fingerprint);
      }
    });
    for (List<String> some : SqlValues.slices(large, BATCH)) {
      ofEach(database, BY_HOUR, some, Failures.MOST_COUNTED, now)
          .query(row -> {
            of(groups, row).count(row);
          });
    }
    return groups.entrySet().stream()
        .collect(Collectors.toMap(Map.Entry::getKey, group -> group.getValue().sum()));
  }

  /** One statement that reads the same of each group. */
  private static SqlStatement ofEach(
      Database database, String sql, List<String> fingerprints, int most, Instant now) {
    SqlStatement statement =
        database
            .sql(
                IntStream.range(0, fingerprints.size())
                    .mapToObj(sql::formatted)
                    .collect(Collectors.joining(" union all ")))
            .param("now", SqlValues.time(now))
            .param("most", most);
    for (int i = 0; i < fingerprints.size(); i++) {
      statement = statement.param("f" + i, fingerprints.get(i));
    }
    return statement;
  }

  private static GroupFailures of(Map<String, GroupFailures> groups, ResultSet row)
      throws SQLException {
    return TaskRows.present(groups.get(TaskRows.text(row, "fingerprint")));
  }

  private void add(ResultSet row) throws SQLException {
    read++;
    hasOpen |= row.getBoolean("is_open");
    tasks.add(TaskRows.text(row, "task"));
    queues.add(TaskRows.text(row, "queue"));
    String worker = row.getString("worker");
    if (worker != null) {
      workers.add(worker);
    }
    // A held task has not finished: it fails now.
    OffsetDateTime finished =
        Objects.requireNonNullElse(SqlValues.time(row, "finished_at"), OffsetDateTime.MAX);
    if (finished.isAfter(exampleAt)) {
      exampleAt = finished;
      example =
          new ExampleView(
              TaskRows.uuid(row, "id"),
              TaskRows.text(row, "task"),
              Objects.toString(row.getString("message"), ""));
    }
    count(row);
  }

  private void count(ResultSet row) throws SQLException {
    int ago = Math.max(0, row.getInt("hours")); // this clock may be behind
    byHour.merge(ago, row.getInt("items"), Integer::sum);
  }

  private Failures sum() {
    return new Failures(
        Math.min(Failures.MOST_COUNTED, byHour.values().stream().mapToInt(Integer::intValue).sum()),
        IntStream.rangeClosed(1, HOURS)
            .mapToObj(hour -> byHour.getOrDefault(HOURS - hour, 0))
            .toList(),
        List.copyOf(tasks),
        List.copyOf(queues),
        List.copyOf(workers),
        example,
        hasOpen);
  }
}
