package dev.warren.benchmark;

import dev.warren.Warren;
import dev.warren.benchmark.SideTable.Sized;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Measures the cost of a task in a small installation, in turns with installations that are large
 * in one respect. It leaves thousands of queues behind: give it a broker of its own.
 *
 * <p>Arguments: {@code handles} that are pending beside the window (99000, which reaches
 * warren.max-pending), {@code queues} for tasks, each with three queues beside it (2500), {@code
 * workers} on one queue (1000), {@code rows} in the store (1000000), {@code parts} (store,broker);
 * the others as {@link ThroughputBenchmark}'s.
 */
final class GrowthBenchmark {

  private static final int WINDOW = 1_000;
  private static final int CALLERS = 32;

  private static final String FINISHED_TASKS =
      """
      insert into task (id, task, queue, state, max_retries, attempts, retries, submitted_at,
        finished_at, accepted, cancel_requested, result)
      select lpad(to_hex(n), 32, '0')::uuid, 'text.word_count', '%s', 'SUCCEEDED', 0, 1, 0,
        clock_timestamp() - interval '1 hour', clock_timestamp() - interval '1 hour', true, false, '3'
      from generate_series(1, %d) n
      """;

  private final Arguments arguments;
  private final Path folder = Files.createTempDirectory("warren-benchmark-");
  private final Report report = new Report("growth");
  private final List<Server> producers = new ArrayList<>();
  private final List<RemoteClient> clients = new ArrayList<>();

  GrowthBenchmark(Arguments arguments) throws IOException {
    this.arguments = arguments;
  }

  void run() throws Exception {
    System.out.println("Logs: " + folder);
    for (String part : arguments.list("parts", "store,broker")) {
      try {
        switch (part) {
          case "store" -> store();
          case "broker" -> broker();
          default -> throw new IllegalArgumentException("--parts has store or broker, not " + part);
        }
      } finally {
        clients.forEach(RemoteClient::close);
        producers.forEach(Server::close);
      }
    }
    report.write(arguments);
  }

  private void store() throws Exception {
    String url = arguments.text("postgres");
    if (url == null) {
      System.out.println("The store is left out: it needs --postgres, or a Docker engine");
      return;
    }
    try (Workers workers = new Workers(arguments, folder, "bench-growth")) {
      workers.start(arguments.build(), Workers.Kind.PACKAGED, "classic");
      String queue = workers.queue(arguments.build(), Workers.Kind.PACKAGED, "classic");
      List<Sized> sides =
          List.of(stored(url, queue, 0), stored(url, queue, arguments.number("rows", 1_000_000)));
      workers.awaitAll();
      measure("REST, with PostgreSQL as \"broker\" and the producer as \"worker\"", sides);
    }
  }

  private Sized stored(String url, String queue, int rows) throws Exception {
    String schema = "growth_" + rows;
    Map<String, String> settings = new LinkedHashMap<>(Build.postgres(url, schema));
    settings.put("spring.rabbitmq.addresses", arguments.broker());
    settings.put("warren.default-queue", queue);
    Server producer =
        Server.start(folder.resolve(schema + ".log"), arguments.build().producer(), settings);
    producers.add(producer.awaitAnswer("/api/v1/queues"));
    fill(url, schema, queue, rows);
    RemoteClient client = client("rest-wait", "--address=" + producer.address());
    return new Sized(
        new SideRounds(
            "%,d rows".formatted(rows),
            client,
            queue,
            arguments.process("postgres-pid"),
            List.of(producer)),
        CALLERS);
  }

  private static void fill(String url, String schema, String queue, int rows) throws SQLException {
    try (Connection database = DriverManager.getConnection(url);
        Statement statement = database.createStatement()) {
      database.setSchema(schema);
      statement.execute(FINISHED_TASKS.formatted(queue, rows));
      statement.execute("vacuum analyze task");
    }
  }

  private void broker() throws Exception {
    int handles = arguments.number("handles", 99_000);
    int queues = arguments.number("queues", 2_500);
    int workers = arguments.number("workers", 1_000);
    try (Warren warren = Warren.connect(arguments.broker());
        SimulatedWorkers simulated = new SimulatedWorkers(arguments.broker())) {
      List<Sized> sides = new ArrayList<>();
      for (Size size :
          List.of(
              new Size(0, 1, 1),
              new Size(handles, 1, 1),
              new Size(0, queues, 1),
              new Size(0, 1, workers))) {
        String name = "bench-growth-" + sides.size();
        List<String> names = SpreadCaller.queues(name, size.queues);
        names.forEach(warren::pool);
        simulated.add(size.workers, names);
        RemoteClient client =
            client("warren-spread", "--queues=" + size.queues, "--pending=" + size.handles);
        sides.add(
            new Sized(
                new SideRounds(size.title(), client, name, arguments.brokerProcess(), List.of()),
                WINDOW));
      }
      measure("`applyAsync` with simulated workers", sides);
    }
  }

  private record Size(int handles, int queues, int workers) {

    String title() {
      return "%,d more handles, %,d queues, %,d workers".formatted(handles, queues, workers);
    }
  }

  private RemoteClient client(String kind, String... more) throws IOException {
    Path log = folder.resolve("client-%d.log".formatted(clients.size()));
    RemoteClient client = RemoteClient.java(arguments.build(), log, kind, more);
    clients.add(client);
    return client;
  }

  private void measure(String what, List<Sized> sides) throws Exception {
    for (Sized one : sides) {
      one.warmUp(Duration.ofMillis(100)); // declares the queues
      one.warmUp(Duration.ofSeconds(arguments.number("warm-up", 10)));
    }
    SideTable.measure(arguments, report, what, "tasks/s", sides);
  }
}
