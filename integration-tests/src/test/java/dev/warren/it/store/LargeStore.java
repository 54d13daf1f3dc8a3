package dev.warren.it.store;

import dev.warren.engine.db.Database;
import dev.warren.engine.db.Dialect;
import dev.warren.engine.db.SqlValues;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Instant;
import java.util.List;
import java.util.Random;
import java.util.UUID;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import javax.sql.DataSource;

/** A store with {@link #ROWS} of each kind of row that can pile up. It counts what is read. */
final class LargeStore {
  static final int ROWS = 2000;
  static final String QUEUE = "tasks";

  /** Before and after each time that a test's clock shows. */
  private static final Instant PAST = Instant.parse("2001-01-01T00:00:00Z");

  private static final Instant FUTURE = Instant.parse("2201-01-01T00:00:00Z");

  private static final String TASK =
      """
      insert into task (id, task, queue, state, priority, submitted_at, publish_at, due_at, finished_at,
        max_retries, attempts, retries, accepted, cancel_requested)
      values (?, 't', ?, ?, ?, ?, ?, ?, ?, 0, 0, 0, true, false)
      """;

  private static final String OF_FINISHED = " from task where queue = 'recent'";
  private static final String OF_PARKED = " from task where queue = 'limited'";

  private static final List<String> OTHER_ROWS =
      List.of(
          "task_content (task_id, args, kwargs) select id, '[]', '{}' from task",
          "task_attempt (task_id, generation, attempt) select id, 0, 1" + OF_FINISHED,
          "task_log (task_id, generation, attempt, {quoted lines}, bytes) select id, 0, 1, '', 0"
              + OF_FINISHED,
          "task_label (name, label_value, task_id) select 'n', {asText id}, id" + OF_FINISHED,
          "task_step (task_id, name, step_number, kind, bytes, started_at) select id, 's', 0, 'STEP', 0, finished_at"
              + OF_FINISHED,
          "task_signal (task_id, signal_key, arrival, name) select id, id, 0, 's'" + OF_FINISHED,
          "task_output (task_id, is_stream, name, last_offset, bytes, run_request) select id, true, 's', 1, 0, 0"
              + OF_FINISHED,
          "task_chunk (task_id, stream, chunk_offset, bytes) select id, 's', 1, 0" + OF_FINISHED,
          "task_recipient (task_id, reply_to, correlation_id) select id, 'r', 'c'" + OF_FINISHED,
          "task_key (hash, task_id) select id, id" + OF_FINISHED,
          "task_alias (id, task_id) select id, id" + OF_FINISHED,
          "idempotency (request_key, fingerprint, task_id) select {asText id}, '', id"
              + OF_FINISHED,
          "item_error (task_id, fingerprint, items, error_message, finished_at) select id, 'f', 1, '', finished_at"
              + OF_FINISHED,
          "task_group (id, task, queue, stage, items, chunk_size, submitted_at) select id, task, queue, 'RELEASED', 1, 1, finished_at"
              + OF_FINISHED,
          "audit (id, changed_at, caller, action, subject, parameters, changed, status) select id, finished_at, 'c', 'a', '', '', 1, 200"
              + OF_FINISHED,
          "observed_task (id, state, state_at, state_clock, attempts, retries, submitted_at, root_id) select id, state, finished_at, 0, 1, 0, finished_at, id"
              + OF_FINISHED,
          "schedule_run (schedule_id, tick, kind, fired_at, outcome, last_tick) select {asText id}, finished_at, 'TICK', finished_at, 'FIRED', finished_at"
              + OF_FINISHED,
          "turn_request (task_id, kind, due_at) select id, 'TURN', finished_at" + OF_FINISHED,
          "lane (id, queue, lane_key, limits, ordered, weight, waiting, not_before, pass) select id, queue, {asText id}, 'api', false, 1, 1, finished_at, 0"
              + OF_FINISHED,
          "gate (gate_key, limit_name, open_at, unstarted, full_at) select {asText id}, 'api', finished_at, 0, finished_at"
              + OF_FINISHED,
          "schedule (id, task, definition, time_zone_data, status, next_at, fired, buffered, active_since, binding, version, created_at, updated_at)"
              + " select {asText id}, task, '{}', 'z', 'ACTIVE', finished_at, 0, 0, submitted_at, false, 1, submitted_at, submitted_at"
              + OF_FINISHED,
          "turn (task_id, lane_id, queue, lane_key, limits, ordering, turn_rank, seq, waits_in) select id, id, queue, 'k', '', 'NONE', 0, 1, id"
              + OF_PARKED);

  private final DataSource source;
  private final Database database;
  private final Random random = new Random(1);

  /** Fills a store that has its tables. */
  LargeStore(DataSource source) {
    this.source = source;
    this.database = new Database(source);
    addTasks("elsewhere", "QUEUED", 5, PAST.minusSeconds(ROWS), null);
    addTasks("elsewhere", "QUEUED", null, PAST.minusSeconds(ROWS), null);
    addTasks(QUEUE, "QUEUED", null, PAST, null);
    addTasks(QUEUE, "SCHEDULED", null, FUTURE, null);
    addTasks(QUEUE, "RETRYING", null, FUTURE, null);
    addTasks("limited", "QUEUED", null, null, null);
    addTasks(QUEUE, "SUCCEEDED", null, null, PAST);
    addTasks(QUEUE, "FAILED", null, null, FUTURE);
    addTasks("recent", "SUCCEEDED", null, null, FUTURE);
    OTHER_ROWS.forEach(rows -> database.sql("insert into " + rows).withQueryTimeout(0).update());
    analyze();
  }

  private void addTasks(String queue, String state, Integer priority, Instant due, Instant end) {
    for (List<Integer> some : SqlValues.slices(IntStream.range(0, ROWS).boxed().toList(), 250)) {
      database.write(() ->
          database.batch(
              TASK,
              some,
              (to, n) ->
                  to.id(new UUID(Long.MAX_VALUE - random.nextInt(1 << 30), random.nextLong()))
                      .text(queue)
                      .text(state)
                      .count(priority)
                      .timestamp(PAST.plusSeconds(n))
                      .timestamp(due == null ? null : due.plusSeconds(n))
                      .timestamp(FUTURE.equals(due) ? due.plusSeconds(n) : null)
                      .timestamp(end == null ? null : end.plusSeconds(n))));
    }
  }

  private void analyze() {
    try (Connection connection = source.getConnection();
        Statement statement = connection.createStatement()) {
      if (database.dialect() == Dialect.MYSQL) {
        for (String table : database.sql("show tables").query(String.class).list()) {
          statement.execute("analyze table " + table);
        }
      } else {
        statement.execute("analyze");
      }
      if (database.dialect() == Dialect.H2) {
        // H2 expects as few nulls as other values. So it does in each store where most tasks have
        // that time.
        for (String column : List.of("publish_at", "heard_at", "finished_at")) {
          statement.execute("alter table task alter column " + column + " selectivity 100");
        }
      }
    } catch (SQLException e) {
      throw new IllegalStateException(e);
    }
  }

  /** Runs a statement and undoes it. Returns how many rows and entries of indexes it has read. */
  long rowsReadBy(RecordedStatement recorded) throws SQLException {
    try (Connection connection = source.getConnection()) {
      connection.setAutoCommit(false);
      try {
        return switch (database.dialect()) {
          case H2 -> scanCounts(connection, recorded);
          case POSTGRESQL ->
              growthOf(
                  "select '', sum(pg_stat_get_xact_tuples_returned(oid)) from pg_class where relnamespace = 'public'::regnamespace",
                  connection,
                  recorded);
          case MYSQL -> {
            try (Statement statement = connection.createStatement()) {
              // The server does not count the entries that the storage engine filters itself.
              statement.execute("set optimizer_switch = 'index_condition_pushdown=off'");
            }
            yield growthOf("show session status like 'Handler_read%'", connection, recorded);
          }
        };
      } finally {
        connection.rollback();
      }
    }
  }

  private static long scanCounts(Connection connection, RecordedStatement recorded)
      throws SQLException {
    try (PreparedStatement statement = recorded.prepare(connection, "explain analyze ");
        ResultSet plan = statement.executeQuery()) {
      plan.next();
      return Pattern.compile("scanCount: (\\d+)")
          .matcher(plan.getString(1))
          .results()
          .mapToLong(count -> Long.parseLong(count.group(1)))
          .sum();
    }
  }

  private static long growthOf(String counters, Connection connection, RecordedStatement recorded)
      throws SQLException {
    long before = sum(connection, counters);
    try (PreparedStatement statement = recorded.prepare(connection, "")) {
      statement.execute();
    }
    return sum(connection, counters) - before;
  }

  private static long sum(Connection connection, String counters) throws SQLException {
    long sum = 0;
    try (Statement statement = connection.createStatement();
        ResultSet rows = statement.executeQuery(counters)) {
      while (rows.next()) {
        sum += rows.getLong(2);
      }
    }
    return sum;
  }
}
