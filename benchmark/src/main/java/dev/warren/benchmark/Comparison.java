package dev.warren.benchmark;

import static dev.warren.benchmark.Side.APP;
import static dev.warren.benchmark.Side.DBOS;
import static dev.warren.benchmark.Side.DB_SCHEDULER;
import static dev.warren.benchmark.Side.DB_SCHEDULER_REST;
import static dev.warren.benchmark.Side.FLOOR;
import static dev.warren.benchmark.Side.FLOOR_BROKER;
import static dev.warren.benchmark.Side.JAVA;
import static dev.warren.benchmark.Side.ONE;
import static dev.warren.benchmark.Side.REST;
import static dev.warren.benchmark.Side.REST_QUORUM;

import dev.warren.time.Deadline;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.function.IntToDoubleFunction;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.springframework.jdbc.core.JdbcTemplate;

/**
 * Measures Warren beside its peers and the {@link Floor}, for the README and the performance page.
 * The first side of a table is the peer. {@code benchmark/run} lists the arguments.
 */
final class Comparison {
  private static final String TABLES =
      "cold,enqueue,rest,steps,transaction,batch,busy,paced,cold-delay,instances,direct,map";
  private static final List<String> WARMED_TOGETHER =
      List.of("enqueue", "rest", "steps", "transaction", "batch");
  private static final String LOADS = "10kB,100kB,far,quorum,200";
  private static final int CALLERS = 32;
  private static final int MANY_CALLERS = 200;
  private static final int BATCH_PER_SECOND = 5000;

  /** Lets a side that was frozen renew its lease and run its overdue timers. */
  private static final Duration LEAD_IN = Duration.ofMillis(250);

  /** For so long after a freeze, a worker on RabbitMQ asks its engine before each task. */
  private static final Duration AFTER_THAW = Duration.ofMillis(5500);

  private final Arguments arguments;
  private final RunningSides running;
  private final Tables tables;
  private final Processes database;
  private final Processes broker;
  private final Duration window;
  private final Map<String, Supplier<List<Tables.Row>>> pending = new LinkedHashMap<>();
  private final long began = System.nanoTime();

  /** What a side is asked to do in a round: see {@link Way}. */
  private record Order(String way, int size, Duration time) {
    RemoteClient.Round run(Side side, Program program) throws Exception {
      return program.round(side.isRest() ? way + "+REST" : way, size, time);
    }
  }

  Comparison(Arguments arguments) throws Exception {
    Locale.setDefault(Locale.ROOT);
    System.out.println("Logs: " + RunFolder.PATH);
    JdbcTemplate jdbc = new JdbcTemplate(arguments.database(1));
    this.arguments = arguments;
    running = new RunningSides(arguments, jdbc);
    database = new Processes(arguments.processes("postgres-pid"));
    broker = new Processes(arguments.processes("broker-pid"));
    window = Duration.ofSeconds(arguments.number("seconds", 2));
    tables =
        new Tables(
            arguments.root().resolve("benchmark/target/results"),
            "%d cores, JDK %d, %s, PostgreSQL %s"
                .formatted(
                    Runtime.getRuntime().availableProcessors(),
                    Runtime.version().feature(),
                    RawRelay.brokerVersion(arguments.broker()),
                    jdbc.queryForObject("show server_version", String.class)));
  }

  void run() throws IOException {
    try {
      for (String name : arguments.list("tables", TABLES)) {
        if (!WARMED_TOGETHER.contains(name)) {
          measurePending();
        }
        table(name);
      }
      measurePending();
    } finally {
      running.stopAll();
    }
    tables.printTotals();
    if (!running.failures().isEmpty()) {
      System.err.println("These sides have failed: " + running.failures());
      System.exit(1);
    }
  }

  /** Later tables need less warm-up, because the earlier ones have compiled most of their code. */
  private void table(String name) throws IOException {
    switch (name) {
      case "cold" -> cold("", "CALLS", DB_SCHEDULER, ONE, APP, REST);
      case "cold-delay" -> cold(", with delay", "CALLS+DELAY", DB_SCHEDULER, ONE, APP);
      case "enqueue" ->
          speed("`enqueue`", 1, calls(""), DB_SCHEDULER, ONE, APP, JAVA, FLOOR, FLOOR_BROKER);
      case "rest" -> speed("over REST", 1, calls(""), DB_SCHEDULER_REST, REST, Side.FLOOR_REST);
      case "untuned" -> untuned();
      case "steps" ->
          speed("three steps", 0.5, calls("+STEPS"), DBOS, ONE, APP, FLOOR, FLOOR_BROKER);
      case "transaction" ->
          speed("in a transaction", 0.25, calls("+TRANSACTION"), DB_SCHEDULER, ONE, APP, JAVA);
      case "batch" -> speed("`enqueueAll`", 0.1, batch(), DB_SCHEDULER, ONE, APP);
      case "busy" -> {
        Order limited = new Order("LIMITED", StoredLoad.LIMITED_MILLIS, window);
        List<Side> warm = warmUp(0.15, List.of(new Order("LIMITED", 0, window)), ONE, APP, JAVA);
        tables.busy(rounds(warm, List.of(limited), ONE, APP, JAVA));
      }
      case "instances" -> {
        running.stopAll(); // their connections are needed

        Order sleeping = new Order("SLEEPING", StoredLoad.LIMITED_MILLIS, window.multipliedBy(3));
        List<Side> warm =
            warmUp(0.3, List.of(new Order("SLEEPING", 1, window)), Side.ALONE, Side.THREE);
        tables.rates("tasks of 50 ms", rounds(warm, List.of(sleeping), Side.ALONE, Side.THREE));
      }
      case "paced" -> {
        paced("", "PACED", DB_SCHEDULER, ONE, APP, REST);
        paced(", with delay", "PACED+DELAY", DB_SCHEDULER, ONE, APP);
      }
      case "direct" -> {
        running.stopAll();
        List<Order> orders =
            List.of(new Order("", 1000, window), new Order("", 1, window.dividedBy(3)));
        speed("direct tasks", 0.7, orders, Side.RELAY, Side.DIRECT);
      }
      case "map" -> {
        running.stopAll();
        Order map = new Order("", 1_000_000, window.dividedBy(3));
        speed("`map`", 0.25, List.of(map), Side.PYTHON, Side.THREADS, Side.PROCESSES);
      }
      case "h2" -> {
        Objects.requireNonNull(arguments.text("before"), "the table h2 needs --before");
        List<Order> orders =
            List.of(
                new Order("WAITING", CALLERS, window),
                new Order("WAITING", 1, window.dividedBy(3)));
        speed("one process on H2", 1, orders, Side.H2_BEFORE, Side.H2);
      }
      case "rabbitmq" -> besideEarlierBuild();
      default ->
          throw new IllegalArgumentException(
              "no table " + name + "; choose untuned, h2, rabbitmq, or from " + TABLES);
    }
  }

  /** Measures variants of the table {@code rest}. Only the quorum queue needs JVMs of its own. */
  private void untuned() throws IOException {
    record Variant(String title, List<Order> orders, Side warren) {}
    List<Order> crowd =
        List.of(
            new Order("CALLS", MANY_CALLERS, window),
            new Order("WAITING", MANY_CALLERS, window.dividedBy(2)));
    List<Variant> variants =
        arguments.list("loads", LOADS).stream()
            .map(load ->
                switch (load) {
                  case "10kB" -> new Variant("arguments of 10 kB", calls("+ARGUMENT_10_KB"), REST);
                  case "100kB" ->
                      new Variant("arguments of 100 kB", calls("+ARGUMENT_100_KB"), REST);
                  case "far" -> new Variant("a database 1 ms away", calls("+DELAY"), REST);
                  case "quorum" -> new Variant("a quorum queue", calls(""), REST_QUORUM);
                  case "200" -> new Variant("200 callers, also for p50", crowd, REST);
                  default ->
                      throw new IllegalArgumentException(
                          "no load " + load + "; choose from " + LOADS);
                })
            .toList();
    Side peer = arguments.text("before") == null ? DB_SCHEDULER_REST : Side.REST_BEFORE;
    running.freezes(peer == DB_SCHEDULER_REST);
    Stream<Side> sides = Stream.concat(Stream.of(peer), variants.stream().map(Variant::warren));
    warmUp(0.8, calls(""), sides.distinct().toArray(Side[]::new));
    for (Variant variant : variants) {
      speed(variant.title, 0.15, variant.orders, peer, variant.warren);
      measurePending();
    }
    running.freezes(true);
  }

  private void besideEarlierBuild() throws IOException {
    Objects.requireNonNull(arguments.text("before"), "the table rabbitmq needs --before");
    running.stopAll();
    running.freezes(false);
    speed("`enqueue`, one application", 1, calls(""), Side.APP_BEFORE, APP);
    speed("three steps", 0.5, calls("+STEPS"), Side.APP_BEFORE, APP);
    speed("in a transaction, one application", 0.25, calls("+TRANSACTION"), Side.APP_BEFORE, APP);
    speed("`enqueueAll`", 0.1, batch(), Side.APP_BEFORE, APP);
    measurePending();
    running.stopAll();
    speed("`enqueue`, three JVMs", 1, calls(""), Side.JAVA_BEFORE, JAVA);
    speed("in a transaction, three JVMs", 0.25, calls("+TRANSACTION"), Side.JAVA_BEFORE, JAVA);
    speed("over REST", 1, calls(""), Side.REST_BEFORE, REST);
    measurePending();
    running.stopAll();
    running.freezes(true);
  }

  private List<Order> batch() {
    return List.of(new Order("BATCH", BATCH_PER_SECOND * (int) window.toSeconds(), window));
  }

  /** Returns a round for the rate, and one for the latency. */
  private List<Order> calls(String more) {
    return List.of(
        new Order("CALLS" + more, CALLERS, window),
        new Order("WAITING" + more, 1, window.dividedBy(3)));
  }

  private void cold(String title, String way, Side... sides) throws IOException {
    running.stopAll();
    int seconds = arguments.number("cold", 20);
    Order order = new Order(way, CALLERS, Duration.ofSeconds(seconds));
    List<Tables.Row> rows = rows(sides);
    for (Tables.Row row : rows) {
      running.take(row.side(), program -> row.loaded().add(sample(row.side(), program, order)));
    }
    tables.rates("first " + seconds + " seconds" + title, rows);
  }

  private void paced(String title, String way, Side... sides) throws IOException {
    int arrivals = arguments.number("arrivals", 300);
    List<Side> warm = warmUp(0, List.of(new Order(way, arrivals, window.dividedBy(2))), sides);
    Order order = new Order(way, arrivals, window);
    tables.paced(arrivals + " calls a second" + title, rounds(warm, List.of(order), sides));
  }

  /** Warms up now, and measures later, so that a table gains from the warm-up of the next ones. */
  private void speed(String title, double warmUp, List<Order> orders, Side... sides) {
    List<Side> warm = warmUp(warmUp, orders, sides);
    pending.put(title, () -> rounds(warm, orders, sides));
  }

  private void measurePending() throws IOException {
    for (Map.Entry<String, Supplier<List<Tables.Row>>> table : pending.entrySet()) {
      tables.speed(table.getKey(), table.getValue().get());
    }
    pending.clear();
  }

  /**
   * Repeats the rounds that will be measured, because the JIT compiler discards code when the load
   * changes. Returns the sides that have not failed.
   */
  private List<Side> warmUp(double share, List<Order> orders, Side... sides) {
    List<Side> warm = new ArrayList<>();
    for (Side side : chosen(sides)) {
      Duration time =
          Duration.ofMillis((long) (share * side.warmUp * arguments.number("warm-up", 30) * 1000));
      if (running.take(side, program -> warmUp(side, program, orders, time))) {
        warm.add(side);
      }
    }
    return warm;
  }

  private void warmUp(Side side, Program program, List<Order> orders, Duration time)
      throws Exception {
    // Beside dozens of busy threads, a compiler of normal priority needs minutes.
    boolean isFavoured = program.processes().reniceCompilers(-15);
    progress(
        side,
        isFavoured
            ? "warms up"
            : "warms up slowly, because only root may favour its compilers; raise --warm-up");
    Deadline end = Deadline.in(time);
    for (int i = 0; i < orders.size() || !end.hasPassed(); i++) {
      orders.get(i % orders.size()).run(side, program);
      // At first for the planner's statistics, and at last for the dead rows.
      if (program.isStored() && !time.isZero() && (i == 0 || end.hasPassed())) {
        program.round(Way.VACUUM.name(), 0, Duration.ZERO);
      }
    }
    program.processes().reniceCompilers(0);
  }

  /** Lets the warm sides take turns. The second order, if any, has one task at a time. */
  private List<Tables.Row> rounds(List<Side> warm, List<Order> orders, Side... sides) {
    List<Tables.Row> rows = rows(sides);
    Order leadIn =
        new Order(orders.get(0).way, orders.get(0).way.startsWith("PACED") ? CALLERS : 1, LEAD_IN);
    for (int round = 0; round < arguments.number("rounds", 3); round++) {
      for (Tables.Row row : rows) {
        RunningSides.Turn turn =
            program -> {
              if (running.freezes() && List.of(APP, JAVA, REST, REST_QUORUM).contains(row.side())) {
                Thread.sleep(AFTER_THAW.toMillis());
              }
              if (program.isStored()) {
                leadIn.run(row.side(), program);
              }
              row.loaded().add(sample(row.side(), program, orders.get(0)));
              if (orders.size() > 1) {
                row.single().add(orders.get(1).run(row.side(), program));
              }
            };
        if (warm.contains(row.side()) && !running.take(row.side(), turn)) {
          warm.remove(row.side());
          row.loaded().clear();
          row.single().clear();
        }
      }
    }
    return rows;
  }

  private Tables.Sample sample(Side side, Program program, Order order) throws Exception {
    double[] before = micros(program);
    RemoteClient.Round round = order.run(side, program);
    double[] after = micros(program);
    if (round.unanswered() > 0) {
      throw new IllegalStateException(round.unanswered() + " calls had no answer");
    }
    IntToDoubleFunction each = i -> (after[i] - before[i]) / (double) round.tasks();
    Tables.Sample sample =
        new Tables.Sample(
            round,
            each.applyAsDouble(0),
            each.applyAsDouble(1),
            each.applyAsDouble(2),
            each.applyAsDouble(3));
    progress(side, "%s %,.0f a second".formatted(order.way, sample.rate()));
    return sample;
  }

  private double[] micros(Program program) throws IOException {
    Processes own = program.processes();
    return new double[] {database.micros(), broker.micros(), own.micros(), own.compilerMicros()};
  }

  private List<Side> chosen(Side... sides) {
    return Stream.of(sides)
        .filter(side -> arguments.list("sides", side.option()).contains(side.option()))
        .toList();
  }

  private List<Tables.Row> rows(Side... sides) {
    return chosen(sides).stream()
        .map(side -> new Tables.Row(side, side == sides[0], new ArrayList<>(), new ArrayList<>()))
        .toList();
  }

  private void progress(Side side, String text) {
    System.out.printf(
        "%4.0f s  %s: %s%n", (System.nanoTime() - began) / 1e9, side.title, text.strip());
  }
}
