package dev.warren.benchmark;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.SpringApplication;

/**
 * Measures, in one run and in turns so that a busy moment of the machine meets all of them:
 *
 * <ul>
 *   <li>{@code POST /api/v1/tasks} with H2 on a file, with PostgreSQL, and of {@link
 *       BarePublisher}. Nobody consumes.
 *   <li>A group of 100,000 items with both databases, and one worker with two slots.
 * </ul>
 *
 * {@code benchmark/run} starts a broker and a PostgreSQL and runs this. Arguments, each {@code
 * --name=value}: {@code broker} (an AMQP URI; required), {@code postgres} (a JDBC URL with user and
 * password; left out if absent), {@code connections} (32), {@code rounds} (5), {@code seconds} of a
 * round (5), {@code warm-up} in seconds (10), {@code before} (another checkout), {@code items} of
 * the group (100000; 0: no groups), {@code root} (where the project is; the working directory).
 *
 * <p>With {@code throughput}, {@code stored}, {@code items}, {@code map}, {@code isolation}, {@code
 * scale}, {@code backlog}, {@code growth} or {@code footprint} as the first argument: {@link
 * ThroughputBenchmark}, {@link StoredBenchmark}, {@link ItemsBenchmark}, {@link MapBenchmark},
 * {@link IsolationBenchmark}, {@link ScaleBenchmark}, {@link BacklogBenchmark}, {@link
 * GrowthBenchmark}, {@link FootprintBenchmark}.
 */
public final class Benchmark {

  private static final String BARE = "bare";
  private static final String BARE_TITLE = "bare Spring MVC endpoint";
  private static final String POSTS =
      "POST /api/v1/tasks, with PostgreSQL as \"broker\" and the server as \"worker\"";
  private static final String H2 = "Warren, H2";
  private static final String POSTGRES = "Warren, PostgreSQL";

  private final Arguments arguments;
  private final Path root;
  private final Path folder;
  private final Map<String, Server> servers = new LinkedHashMap<>();
  private final Report report = new Report("producer");

  private Benchmark(Arguments arguments) throws IOException {
    this.arguments = arguments;
    this.root = arguments.root();
    this.folder = Files.createTempDirectory("warren-benchmark-");
  }

  /** Measures, and prints tables. */
  public static void main(String[] args) throws Exception {
    if (args.length > 0 && args[0].equals(BARE)) {
      SpringApplication.run(BarePublisher.class, Arrays.copyOfRange(args, 1, args.length));
      return;
    }
    if (args.length > 0 && args[0].equals(NothingWorker.ROLE)) {
      SpringApplication.run(NothingWorker.class, Arrays.copyOfRange(args, 1, args.length));
      return;
    }
    if (args.length > 0 && args[0].equals(SpringRelay.ROLE)) {
      SpringApplication.run(SpringRelay.class, Arrays.copyOfRange(args, 1, args.length));
      return;
    }
    if (args.length > 1 && args[0].equals(LoadClient.ROLE)) {
      LoadClient.run(args[1], Arguments.of(List.of(args).subList(2, args.length)));
      System.exit(0);
    }
    boolean isNamed = args.length > 0 && !args[0].startsWith("--");
    Arguments arguments = Arguments.of(List.of(args).subList(isNamed ? 1 : 0, args.length));
    switch (isNamed ? args[0] : "") {
      case "" -> new Benchmark(arguments).run();
      case "isolation" -> new IsolationBenchmark(arguments).run();
      case RawRelay.ROLE ->
          RawRelay.work(
              arguments.broker(),
              arguments.text("queue", "raw"),
              arguments.text("type", "classic"),
              RawRelay.Pace.valueOf(arguments.text("pace", "TUNED")));
      case DatabaseJobs.ROLE -> DatabaseJobs.work(arguments);
      case "throughput" -> new ThroughputBenchmark(arguments).run();
      case "flow" -> FlowBenchmark.run(arguments);
      case "pool" -> PoolBenchmark.run(arguments);
      case "stored" -> new StoredBenchmark(arguments).run();
      case "peers" -> new PeerBenchmark(arguments).run();
      case "steering" -> new SteeringBenchmark(arguments).run();
      case "durable" -> new DurableBenchmark(arguments).run();
      case "items" -> new ItemsBenchmark(arguments).run();
      case "map" -> new MapBenchmark(arguments).run();
      case "scale" -> new ScaleBenchmark(arguments).run();
      case "growth" -> new GrowthBenchmark(arguments).run();
      case "backlog" -> new BacklogBenchmark(arguments).run();
      case "crash" -> new CrashBenchmark(arguments).run();
      case "telemetry" -> new TelemetryBenchmark(arguments).run();
      case "footprint" -> new FootprintBenchmark(arguments).run();
      default -> throw new IllegalArgumentException("no benchmark: " + args[0]);
    }
    System.exit(0);
  }

  private void run() throws Exception {
    System.out.println("Logs and data: " + folder);
    try {
      startServers();
      posts();
      int items = arguments.number("items", 100_000);
      if (items > 0) {
        groups(items);
      }
    } finally {
      servers.values().forEach(Server::close);
    }
    report.write(arguments);
  }

  // --- what is measured --------------------------------------------------------------------------

  private void startServers() throws IOException, InterruptedException {
    servers.put(
        BARE_TITLE,
        start(
            BARE,
            List.of("-jar", Server.OWN_JAR, BARE),
            Map.of(
                "bench.queue", "bench-bare",
                "spring.rabbitmq.publisher-confirm-type", "correlated",
                "spring.rabbitmq.publisher-returns", "true",
                "spring.rabbitmq.cache.channel.size", "64")));
    String url = arguments.text("postgres");
    for (Build build : arguments.builds()) {
      String data = folder.resolve(build.name("h2")).toString();
      servers.put(build.title(H2), producer(build, "h2", Map.of("warren.producer.data", data)));
      if (url != null) {
        servers.put(build.title(POSTGRES), producer(build, "pg", build.postgres(url)));
      }
    }
    for (Server server : servers.values()) {
      server.awaitAnswer("/api/v1/queues");
    }
  }

  private Server producer(Build build, String kind, Map<String, String> database)
      throws IOException {
    String name = build.name(kind);
    Map<String, String> settings = new LinkedHashMap<>(database);
    settings.put("warren.default-queue", "bench-" + name);
    settings.put("warren.queues." + groupQueue(name) + ".type", "classic");
    return start(name, build.producer(), settings);
  }

  private static String groupQueue(String name) {
    return "bench-" + name + "-groups";
  }

  private Server start(String name, List<String> program, Map<String, String> settings)
      throws IOException {
    Map<String, String> all = new LinkedHashMap<>(settings);
    all.put("spring.rabbitmq.addresses", arguments.broker());
    return Server.start(folder.resolve(name + ".log"), program, all);
  }

  // --- posts -------------------------------------------------------------------------------------

  private void posts() throws Exception {
    int connections = arguments.number("connections", 32);
    try (RemoteClient client =
        RemoteClient.java(arguments.build(), folder.resolve("callers.log"), "rest-post")) {
      List<SideTable.Sized> sides = new ArrayList<>();
      for (Map.Entry<String, Server> one : servers.entrySet()) {
        Server server = one.getValue();
        ProcessHandle database =
            one.getKey().startsWith(POSTGRES) ? arguments.process("postgres-pid") : null;
        SideRounds side =
            new SideRounds(one.getKey(), client, server.address(), database, List.of(server));
        side.warmUp(connections, Duration.ofSeconds(arguments.number("warm-up", 10)));
        sides.add(new SideTable.Sized(side, connections));
      }
      SideTable.measure(arguments, report, POSTS, "requests/s", sides);
    }
  }

  // --- groups ------------------------------------------------------------------------------------

  private void groups(int items) throws IOException, InterruptedException {
    System.out.printf(
        "%nA group of %,d items, one worker with 2 slots%n%n"
            + "| | 202 after | all have run after | all results read after | items/s |%n"
            + "| --- | --- | --- | --- | --- |%n",
        items);
    group(H2, "h2", items);
    group(POSTGRES, "pg", items);
  }

  private void group(String name, String database, int items)
      throws IOException, InterruptedException {
    @Nullable Server producer = servers.get(name);
    if (producer == null) {
      return;
    }
    Map<String, String> settings =
        Map.of("warren.default-queue", groupQueue(database), "warren.worker.concurrency", "2");
    try (Server worker = start("worker-" + database, Server.demoWorker(root), settings)) {
      GroupRun run = new GroupRun(producer.address());
      run.run(groupQueue(database), Math.min(items, 10_000)); // also waits for the worker
      GroupRun.Times times = run.run(groupQueue(database), items);
      worker.mustBeAlive();
      System.out.printf(
          "| %s | %.1f s | %.1f s | %.1f s | %.0f |%n",
          name, times.accepted(), times.finished(), times.read(), items / times.finished());
      Report.Turns turns = new Report.Turns(); // of its own: a group has no turns with another
      String what = "group of " + items;
      report.add(what, name, "s until 202", turns.figures(List.of(times.accepted())), null);
      report.add(
          what, name, "s until all have run", turns.figures(List.of(times.finished())), null);
      report.add(what, name, "s until all are read", turns.figures(List.of(times.read())), null);
    }
  }
}
