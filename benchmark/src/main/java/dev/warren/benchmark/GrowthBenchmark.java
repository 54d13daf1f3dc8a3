package dev.warren.benchmark;

import dev.warren.Warren;
import dev.warren.benchmark.SideRounds.Role;
import dev.warren.benchmark.SideTable.Sized;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * Measures the cost of a task in a small installation, in turns with installations that are large
 * in one respect. It leaves thousands of queues behind: give it a broker of its own.
 *
 * <p>Arguments: {@code handles} that are pending beside the window (99000, which reaches
 * warren.max-pending), {@code queues} for tasks, each with three queues beside it (2500), {@code
 * workers} on one queue (1000), {@code parts} (store,broker); those of {@link AgedStore}; the
 * others as {@link ThroughputBenchmark}'s.
 */
final class GrowthBenchmark {

  private static final int WINDOW = 1_000;

  private final Arguments arguments;
  private final Report report = new Report("growth");
  private final List<RemoteClient> clients = new ArrayList<>();

  GrowthBenchmark(Arguments arguments) {
    this.arguments = arguments;
  }

  void run() throws Exception {
    System.out.println("Logs: " + RunFolder.PATH);
    for (String part : arguments.list("parts", "store,broker")) {
      try {
        switch (part) {
          case "store" -> store();
          case "broker" -> broker();
          default -> throw new IllegalArgumentException("--parts has store or broker, not " + part);
        }
      } finally {
        clients.forEach(RemoteClient::close);
      }
    }
    report.write(arguments);
  }

  private void store() throws Exception {
    if (arguments.text("postgres") == null) {
      System.out.println("The store is left out: it needs --postgres, or a Docker engine");
      return;
    }
    new AgedStore(arguments, report).run();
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
            new Sized(new SideRounds(size.title(), client, name, Role.broker(arguments)), WINDOW));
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
    Path log = RunFolder.resolve("client-%d.log".formatted(clients.size()));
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
