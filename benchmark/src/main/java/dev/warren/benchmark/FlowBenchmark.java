package dev.warren.benchmark;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.zaxxer.hikari.HikariDataSource;
import dev.warren.StoredTasks;
import dev.warren.TaskCall;
import dev.warren.TaskRef;
import dev.warren.Warren;
import dev.warren.time.Deadline;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.function.BiFunction;
import java.util.stream.IntStream;
import org.springframework.jdbc.core.JdbcTemplate;
import tools.jackson.databind.json.JsonMapper;

/**
 * Measures flow control on PostgreSQL, with one engine and one worker of eight slots. Each task
 * returns when it began and ended, so no figure comes from the engine's counters.
 *
 * <p>Arguments beside those of {@link Benchmark}: {@code flood} (100000), {@code backlog}
 * (1000000), {@code minute} (60 seconds), and {@code parts}: some of {@code
 * dbos,fair,rate,backlog}.
 */
final class FlowBenchmark {

  private static final String QUEUE = StoredStack.queue("flow");
  private static final int SLOTS = 8;
  private static final double NANOS = 1e9;
  private static final TaskRef<Object> SPAN = TaskRef.of("bench.span", Object.class);

  private final Arguments arguments;
  private final Rest rest;
  private final JdbcTemplate jdbc;
  private final Server engine;
  private final Server worker;
  private final StoredTasks tasks;
  private int batches;
  private Instant latestEnd = Instant.now();

  /** A run of a task, in seconds since 1970. */
  private record Span(double began, double ended) {}

  private FlowBenchmark(
      Arguments arguments, JdbcTemplate jdbc, Server engine, Server worker, StoredTasks tasks) {
    this.arguments = arguments;
    this.jdbc = jdbc;
    this.engine = engine;
    this.rest = new Rest(engine.address());
    this.worker = worker;
    this.tasks = tasks;
  }

  static void run(Arguments arguments) throws Exception {
    System.out.println("Logs: " + RunFolder.PATH);

    try (HikariDataSource database = arguments.database(20);
        StoredStack stack = new StoredStack(arguments, "flow");
        Warren warren = StoredStack.connect(arguments, "flow")) {
      Server engine = stack.addEngine(Map.of());
      Server worker = stack.addWorker(SLOTS);
      while (warren.pool(QUEUE).queue().consumers() == 0) {
        worker.mustBeAlive();
        Thread.sleep(100);
      }
      new FlowBenchmark(arguments, new JdbcTemplate(database), engine, worker, warren.stored())
          .measure(database);
    }
  }

  private void measure(HikariDataSource database) throws Exception {
    for (Deadline warm = Deadline.in(Duration.ofSeconds(arguments.number("warm-up", 60)));
        !warm.hasPassed(); ) {
      keyedLoad();
    }
    for (String part : arguments.list("parts", "dbos,fair,rate,backlog")) {
      switch (part) {
        case "dbos" -> besideDbos(database);
        case "fair" -> fairness();
        case "rate" -> rate();
        case "backlog" -> backlog();
        default -> throw new IllegalArgumentException("no part: " + part);
      }
    }
  }

  private double keyedLoad() throws Exception {
    long began = System.nanoTime();
    spans(
        enqueue(DbosKeys.TASKS, 0, (call, i) -> call.key("k" + i % DbosKeys.KEYS).inOrder()),
        DbosKeys.TASKS);
    return DbosKeys.TASKS * NANOS / (System.nanoTime() - began);
  }

  private void besideDbos(HikariDataSource database) throws Exception {
    try (DbosKeys dbos = new DbosKeys(database)) {
      for (Deadline warm = Deadline.in(Duration.ofSeconds(arguments.number("warm-up", 60) / 2));
          !warm.hasPassed(); ) {
        dbos.tasksPerSecond();
      }
      Report.inTurns(
          arguments,
          "%d ordered keys, from the first call to the last result: tasks/s"
              .formatted(DbosKeys.KEYS),
          "DBOS",
          dbos::tasksPerSecond,
          "Warren",
          this::keyedLoad);
    }
  }

  private void fairness() throws Exception {
    int millis = 50;
    limit("fair", "{\"concurrent\":0}");
    enqueue(
        arguments.number("flood", 100_000), millis, (call, i) -> call.key("flood").limits("fair"));
    awaitLanes();
    limit("fair", "{}");
    Thread.sleep(1000);
    double began = NothingWorker.nanosSince1970() / NANOS;
    List<Span> small =
        spans(enqueue(990, millis, (call, i) -> call.key("k" + i % 99).limits("fair")), 990);
    limit("fair", "{\"concurrent\":0}");
    double took = small.stream().mapToDouble(Span::ended).max().orElseThrow() - began;
    System.out.printf(
        "%n99 keys with 10 tasks each behind a flood: %.1f s, %.2f times the ideal%n",
        took, took / (990 * millis / 1e3 / SLOTS));
  }

  private void rate() throws Exception {
    int count = 100 * arguments.number("minute", 60);
    limit("rate", "{\"rate\":\"100/s\",\"burst\":10}");
    signal("STOP");
    String batch = enqueue(count, 0, (call, i) -> call.limits("rate"));
    Thread.sleep(3000);
    signal("CONT");
    List<Span> all = spans(batch, count);
    double ahead = 0;
    double most = 0;
    for (int i = 0; i < count; i++) { // the level of a leaky bucket
      ahead =
          1 + (i == 0 ? 0 : Math.max(0, ahead - 100 * (all.get(i).began - all.get(i - 1).began)));
      most = Math.max(most, ahead);
    }
    System.out.printf(
        "%n100/s with a burst of 10, after the worker was frozen: %.1f a second, at most %.1f ahead%n",
        (count - 10) / (all.get(count - 1).began - all.get(0).began), most);
  }

  private void signal(String name) throws Exception {
    new ProcessBuilder("kill", "-" + name, "" + worker.process().pid()).start().waitFor();
  }

  private void backlog() throws Exception {
    int backlog = arguments.number("backlog", 1_000_000);
    limit("large", "{\"concurrent\":0}");
    long heap = engineHeap();
    String large =
        enqueue(backlog, 0, (call, i) -> call.key("k" + i % (backlog / 10)).limits("large"));
    awaitLanes();
    System.out.printf(
        "%nThe engine's live heap: %,d kB, and %,d kB with %,d tasks waiting%n",
        heap, engineHeap(), backlog);
    Callable<Double> few =
        () -> {
          limit("small", "{\"concurrent\":0}");
          String batch = enqueue(1000, 0, (call, i) -> call.key("k" + i % 10).limits("small"));
          awaitLanes();
          return admissions("small", batch);
        };
    Report.inTurns(
        arguments,
        "Admissions a second, over 1,000 tasks",
        "10 keys",
        few,
        "%,d keys".formatted(backlog / 10),
        () -> admissions("large", large));
  }

  private double admissions(String limit, String batch) throws Exception {
    Instant from = Instant.now();
    limit(limit, "{}");
    List<Span> all = spans(batch, 1000, from);
    limit(limit, "{\"concurrent\":0}");
    await("select 1 from flow.turn where admitted = true limit 1");
    return 999 / (all.get(999).began - all.get(0).began);
  }

  private long engineHeap() throws Exception {
    String jcmd = Path.of(System.getProperty("java.home"), "bin", "jcmd").toString();
    Process histogram =
        new ProcessBuilder(jcmd, "" + engine.process().pid(), "GC.class_histogram").start();
    String total =
        histogram
            .inputReader(UTF_8)
            .lines()
            .filter(line -> line.startsWith("Total"))
            .findAny()
            .orElseThrow();
    return Long.parseLong(total.substring(total.lastIndexOf(' ') + 1)) >> 10;
  }

  // --- the engine --------------------------------------------------------------------------------

  private void limit(String name, String json) throws Exception {
    HttpResponse<String> answer = rest.send("PUT", "/api/v1/limits/" + name, json);
    if (answer.statusCode() > 201) {
      throw new IllegalStateException(answer.body());
    }
  }

  /**
   * Returns what marks the rows of these tasks: a time limit of their own, which needs no index.
   */
  private String enqueue(
      int count, int millis, BiFunction<TaskCall<Object>, Integer, TaskCall<Object>> options) {
    Duration mark = Duration.ofHours(1).plusMillis(++batches);
    TaskCall<Object> call = SPAN.with(millis).onQueue(QUEUE).softTimeLimit(mark);
    for (int from = 0; from < count; from += 10_000) {
      tasks.enqueueAll(
          IntStream.range(from, Math.min(count, from + 10_000))
              .mapToObj(i -> options.apply(call, i))
              .toList());
    }
    return "soft_time_limit_ms = " + mark.toMillis();
  }

  private List<Span> spans(String batch, int count) throws InterruptedException {
    return spans(batch, count, latestEnd);
  }

  /** Waits for so many tasks to end, and returns them by their starts. */
  private List<Span> spans(String batch, int count, Instant from) throws InterruptedException {
    String rows = " from flow.task where finished_at >= '%s' and %s".formatted(from, batch);
    await("select 1 where (select count(*)" + rows + ") < " + count);
    latestEnd = Instant.now();
    return jdbc.queryForList("select result" + rows, String.class).stream()
        .map(JsonMapper.shared()::readTree)
        .map(span -> new Span(span.path(0).asLong() / NANOS, span.path(1).asLong() / NANOS))
        .sorted(Comparator.comparingDouble(Span::began))
        .toList();
  }

  private void awaitLanes() throws InterruptedException {
    await("select 1 from flow.turn_request limit 1");
  }

  /** Waits while a query has a row. */
  private void await(String query) throws InterruptedException {
    Deadline patience = Deadline.in(Duration.ofMinutes(10));
    while (!jdbc.queryForList(query).isEmpty()) {
      if (patience.hasPassed()) {
        throw new IllegalStateException("still true after 10 minutes: " + query);
      }
      Thread.sleep(100);
    }
  }
}
