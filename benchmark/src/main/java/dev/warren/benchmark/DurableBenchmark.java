package dev.warren.benchmark;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Measures durable tasks beside DBOS, on one PostgreSQL, in turns. Each caller submits a task of
 * three steps and waits for its result. Warren has a producer, a worker and a client. DBOS has one
 * JVM, and starts each workflow there without a queue.
 *
 * <p>Arguments beside those of {@link Benchmark}: {@code callers} (32), {@code sleepers} (100000),
 * and {@code parts}: some of {@code rate,backlog,latency,resume,sleepers}.
 */
final class DurableBenchmark {
  private static final int BACKLOG = 4000;

  private final Arguments arguments;
  private final Path folder;
  private final Report report = new Report("durable");

  DurableBenchmark(Arguments arguments) throws IOException {
    this.arguments = arguments;
    this.folder = Files.createTempDirectory("warren-benchmark-");
  }

  void run() throws Exception {
    System.out.println("Logs: " + folder);
    int callers = arguments.number("callers", 32);

    try (StoredStack stack = new StoredStack(arguments, folder, "durable");
        RemoteClient peer = RemoteClient.peer(arguments, folder, DurableLoad.DBOS_SIDE)) {
      stack.addEngine(Map.of());
      Server worker = stack.addWorker(callers);
      RemoteClient warren = stack.addClient(DurableLoad.WARREN);

      Supplier<List<SideRounds>> sides =
          () ->
              List.of(
                  StoredStack.peer(arguments, "DBOS", peer, DurableLoad.STEPS),
                  stack.side("Warren", DurableLoad.STEPS));
      for (SideRounds side : sides.get()) {
        side.warmUp(callers, Duration.ofSeconds(arguments.number("warm-up", 30)));
      }
      for (String part : arguments.list("parts", "rate,backlog,latency,resume,sleepers")) {
        switch (part) {
          case "rate" -> measure("three steps, " + callers + " callers", sides.get(), callers);
          case DurableLoad.BACKLOG ->
              SideTable.measure(
                  arguments,
                  report,
                  "three steps; Warren has a backlog for its " + callers + " slots",
                  "tasks/s",
                  List.of(
                      new SideTable.Sized(sides.get().get(0), callers),
                      new SideTable.Sized(stack.side("Warren", part), BACKLOG)));
          case "latency" -> measure("three steps, one at a time", sides.get(), 1);
          case "resume" ->
              measure(
                  "p50 is from a signal to the result of a task that has recorded steps",
                  Stream.of(0, 100, 1000)
                      .map(steps -> stack.side(steps + " steps", DurableLoad.RESUME + steps))
                      .toList(),
                  1);
          case "sleepers" -> sleepers(stack, warren, worker, callers);
          default -> throw new IllegalArgumentException("no part: " + part);
        }
      }
    }
    report.write(arguments);
  }

  /** The sleepers are in one of two stores, so that the two can take turns. */
  private void sleepers(StoredStack stack, RemoteClient client, Server worker, int callers)
      throws Exception {
    int sleepers = arguments.number("sleepers", 100_000);
    try (StoredStack awake = new StoredStack(arguments, folder, "awake")) {
      awake.addEngine(Map.of());
      awake.addWorker(callers);
      awake.addClient(DurableLoad.WARREN);
      List<SideRounds> sides =
          List.of(
              awake.side("no sleepers", DurableLoad.PLAIN),
              stack.side("%,d sleepers".formatted(sleepers), DurableLoad.PLAIN));
      long before = threads(worker);
      client.round(DurableLoad.SLEEP, sleepers, Duration.ZERO);
      System.out.printf(
          "%nThreads of the worker: %d without sleepers, %d with them%n", before, threads(worker));
      Duration warmUp = Duration.ofSeconds(arguments.number("warm-up", 30));
      sides.get(0).warmUp(callers, warmUp.multipliedBy(2)); // its JVMs are new
      sides.get(1).warmUp(callers, warmUp.dividedBy(4));
      measure("ordinary stored tasks, " + callers + " callers", sides, callers);
    }
  }

  /** Returns -1 outside Linux. */
  private static long threads(Server worker) {
    try (Stream<Path> all = Files.list(Path.of("/proc/" + worker.process().pid() + "/task"))) {
      return all.count();
    } catch (IOException e) {
      return -1;
    }
  }

  private void measure(String what, List<SideRounds> sides, int size) throws Exception {
    SideTable.measure(arguments, report, what, sides, size);
  }
}
