package dev.warren.benchmark;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.Statement;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/**
 * A store with millions of finished tasks, of which retention deletes as many as a steady load
 * adds. It takes turns with a new store.
 *
 * <p>Arguments beside those of {@link Benchmark}: {@code rows} (1000000), and {@code minutes} (5)
 * of {@code rate} (600) tasks a second.
 */
record AgedStore(Arguments arguments, Report report) {

  private static final int CALLERS = 32;
  private static final int LINES = 12;

  /** Ids of version 7, as real ones; the oldest task is just due for deletion. */
  private static final String FILL =
      """
      with old as (
        insert into task (id, task, queue, state, max_retries, attempts, retries, worker, submitted_at,
          started_at, finished_at, accepted, cancel_requested, result, content_bytes, result_bytes)
        select (lpad(to_hex((extract(epoch from at) * 1000)::bigint), 12, '0') || '7' || right(md5(n::text), 19))::uuid,
          'bench.ignore', 'bench-aged', 'SUCCEEDED', 0, 1, 0, 'a-worker-of-earlier-days', at, at, at, true, false, '1', 262, 1
        from generate_series(1, %1$d) n, lateral (select now() - (%1$d - n) * interval '1 second' / %2$d as at) its
        returning id)
      insert into task_content select id, '["%3$s"]', '{}' from old
      """;

  private static final String SIZES =
      """
      select sum(pg_table_size(relid)) / 1e6, sum(pg_indexes_size(relid)) / 1e6, sum(autovacuum_count),
        sum(n_tup_del) filter (where relname = 'task')
      from pg_stat_user_tables where schemaname = 'aged' and relname in ('task', 'task_content')
      """;

  void run() throws Exception {
    int rows = arguments.number("rows", 1_000_000);
    int rate = arguments.number("rate", 600);
    try (StoredStack aged = new StoredStack(arguments, "aged");
        StoredStack fresh = new StoredStack(arguments, "fresh");
        Connection database = DriverManager.getConnection(arguments.text("postgres", ""));
        Statement statement = database.createStatement()) {
      start(aged, Map.of("warren.producer.retention", rows / rate + "s"));
      database.setSchema("aged");
      statement.execute(FILL.formatted(rows, rate, WarrenCaller.ARGUMENT));
      statement.execute("vacuum analyze task, task_content");
      loadSteadily(aged.side("", Way.STEADY.name()), rate, statement);

      start(fresh, Map.of());
      List<SideRounds> sides =
          List.of(
              fresh.side("a new store", Way.CALLS.name()),
              aged.side("%,d rows".formatted(rows), Way.CALLS.name()));
      for (SideRounds side : sides) {
        side.warmUp(CALLERS, Duration.ofSeconds(arguments.number("warm-up", 10)));
      }
      SideTable.measure(arguments, report, "enqueue, " + CALLERS + " callers", sides, CALLERS);
    }
  }

  private static void start(StoredStack stack, Map<String, String> settings) throws Exception {
    stack.addEngine(settings);
    stack.addWorker(2);
    stack.addClient(StoredLoad.WARREN);
  }

  private void loadSteadily(SideRounds side, int rate, Statement statement) throws Exception {
    Duration step = Duration.ofMinutes(arguments.number("minutes", 5)).dividedBy(LINES);
    System.out.printf(
        "%n%d tasks a second%n%n| s | tables, MB | indexes, MB | vacuums | tasks deleted |%n%s|%n",
        rate, "| --- ".repeat(5));
    long began = System.nanoTime();
    for (int line = 0; line <= LINES; line++) {
      if (line > 0) {
        side.warmUp(rate, step);
      }
      try (ResultSet row = statement.executeQuery(SIZES)) {
        row.next();
        System.out.printf(
            "| %,.0f | %,d | %,d | %d | %,d |%n",
            (System.nanoTime() - began) / 1e9,
            row.getLong(1),
            row.getLong(2),
            row.getLong(3),
            row.getLong(4));
      }
    }
  }
}
