package dev.warren.benchmark;

import dev.warren.Cron;
import dev.warren.TaskId;
import dev.warren.Warren;
import dev.warren.time.Deadline;
import dev.warren.wire.IntakeFormat;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/**
 * Measures an application that looks at its own tasks, on PostgreSQL and over the broker.
 *
 * <p>Arguments beside those of {@link Benchmark}: {@code parts}, some of {@code
 * watchers,schedules}; and their sizes, {@code watchers} (1000) and {@code schedules} (100000),
 * whose ticks {@code spread} over so many seconds (120).
 */
final class SteeringBenchmark {
  private static final int CALLERS = 32;
  private static final int PUT_FROM_JAVA = 2000;
  private static final Duration LEAD = Duration.ofSeconds(75);

  private static final String COPY_SCHEDULES =
      """
      create temporary table copies as select s.*, n from schedule s, generate_series(2, %d) n;
      update copies set id = id || '-' || n;
      alter table copies drop column n;
      insert into schedule select * from copies;
      analyze schedule
      """;

  private static final String LATENESS =
      """
      select count(*), extract(epoch from percentile_disc(0.5) within group (order by submitted_at - scheduled_for)),
             extract(epoch from max(submitted_at - scheduled_for)) from task
      """;

  private final Arguments arguments;
  private final Report report = new Report("steering");

  SteeringBenchmark(Arguments arguments) {
    this.arguments = arguments;
  }

  void run() throws Exception {
    System.out.println("Logs: " + RunFolder.PATH);
    for (String part : arguments.list("parts", "watchers,schedules")) {
      switch (part) {
        case "watchers" -> watchers();
        case "schedules" -> schedules();
        default -> throw new IllegalArgumentException("no part: " + part);
      }
    }
    report.write(arguments);
  }

  private StoredStack stack(String name) throws Exception {
    StoredStack stack = new StoredStack(arguments, name);
    stack.addEngine(Map.of("warren.producer.allow-clients", "schedules"));
    return stack;
  }

  private Connection database(String schema) throws SQLException {
    Connection connection = DriverManager.getConnection(arguments.text("postgres", ""));
    connection.setSchema(schema);
    return connection;
  }

  private void watchers() throws Exception {
    int count = arguments.number("watchers", 1000);
    Duration time = Duration.ofSeconds(arguments.number("seconds", 5));
    try (StoredStack stack = stack("watched");
        Warren warren = StoredStack.connect(arguments, "watched")) {
      stack.addWorker(CALLERS);
      stack.addClient(DurableLoad.WARREN);
      SideRounds alone = stack.side("no watchers", DurableLoad.PLAIN);
      SideRounds watched = stack.side("%,d watchers".formatted(count), DurableLoad.PLAIN);
      List<TaskId<Integer>> ids =
          warren.stored().enqueueAll(Collections.nCopies(count, NothingWorker.AWAIT.with(0)));
      whileWatched(
          warren,
          ids,
          () -> alone.warmUp(CALLERS, Duration.ofSeconds(arguments.number("warm-up", 30))));
      for (int round = 0; round < arguments.number("rounds", 5); round++) {
        alone.measure(CALLERS, time);
        whileWatched(warren, ids, () -> watched.measure(CALLERS, time));
      }
      String what = "stored tasks, " + CALLERS + " callers";
      System.out.printf("%n%s, in turns%n%n%s%n", what, SideRounds.head("", "tasks/s", "first"));
      Report.Turns turns = new Report.Turns();
      alone.print(report, turns, what, "tasks/s", "", alone);
      watched.print(report, turns, what, "tasks/s", "", alone);
    }
  }

  private interface Round {
    void run() throws Exception;
  }

  private static void whileWatched(Warren warren, List<TaskId<Integer>> ids, Round round)
      throws Exception {
    Set<TaskId<Integer>> seen = ConcurrentHashMap.newKeySet();
    CountDownLatch first = new CountDownLatch(ids.size());
    List<? extends CompletableFuture<?>> watches =
        ids.stream()
            .map(id ->
                warren
                    .stored()
                    .watch(
                        id,
                        status -> {
                          if (seen.add(id)) {
                            first.countDown();
                          }
                        }))
            .toList();
    if (!first.await(1, TimeUnit.MINUTES)) {
      throw new IllegalStateException("not all watchers have a status");
    }
    round.run();
    watches.forEach(watch -> watch.cancel(false));
    Thread.sleep(IntakeFormat.WATCH_FOR.toMillis()); // until the engine has forgotten them
  }

  /** Most are copies that the database makes of those from Java. */
  @SuppressWarnings("try") // the stack only has to run
  private void schedules() throws Exception {
    int copies = Math.max(1, arguments.number("schedules", 100_000) / PUT_FROM_JAVA);
    try (StoredStack stack = stack("ticks");
        Warren warren = StoredStack.connect(arguments, "ticks");
        Connection database = database("ticks");
        Statement statement = database.createStatement()) {
      ZonedDateTime due = ZonedDateTime.now(ZoneOffset.UTC).plus(LEAD);
      int spread = arguments.number("spread", 120);
      long began = System.nanoTime();
      for (int i = 0; i < PUT_FROM_JAVA; i++) {
        ZonedDateTime at = due.plusSeconds(i % spread);
        Cron daily =
            Cron.of(
                "%d %d %d * * *".formatted(at.getSecond(), at.getMinute(), at.getHour()),
                ZoneOffset.UTC);
        warren.stored().schedules().put("tenant-" + i, daily, NothingWorker.NOTHING.with(i));
      }
      System.out.printf(
          "%nOne put after the other: %.1f ms each%n",
          (System.nanoTime() - began) / 1e6 / PUT_FROM_JAVA);
      statement.execute(COPY_SCHEDULES.formatted(copies));
      if (ZonedDateTime.now(ZoneOffset.UTC).isAfter(due)) {
        throw new IllegalStateException("the schedules were not there in time");
      }
      for (Deadline end = Deadline.in(Duration.ofMinutes(10));
          !end.hasPassed();
          Thread.sleep(10_000)) {
        try (ResultSet row = statement.executeQuery(LATENESS)) {
          if (row.next() && row.getInt(1) == copies * PUT_FROM_JAVA) {
            System.out.printf(
                "%,d schedules within %d s: half are at most %.1f s late, and all at most %.1f s%n",
                row.getInt(1), spread, row.getDouble(2), row.getDouble(3));
            return;
          }
        }
      }
      throw new IllegalStateException("not all schedules have fired");
    }
  }
}
