package dev.warren.benchmark;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.function.BiFunction;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Measures durable tasks beside DBOS, on one PostgreSQL, in turns. Each caller submits a task of
 * three steps and waits for its result. Warren has a producer, a worker and a client. DBOS has one
 * JVM, and starts each workflow there without a queue.
 *
 * <p>Arguments beside those of {@link Benchmark}: {@code callers} (32), {@code sleepers} (100000),
 * and {@code parts}: some of {@code rate,latency,resume,sleepers}.
 */
final class DurableBenchmark {
  private final Arguments arguments;
  private final Path folder;
  private final Report report = new Report("durable");

  DurableBenchmark(Arguments arguments) throws IOException {
    this.arguments = arguments;
    this.folder = Files.createTempDirectory("warren-benchmark-");
  }

  void run() throws Exception {
    System.out.println("Logs: " + folder);
    String url = arguments.text("postgres", "");
    int callers = arguments.number("callers", 32);

    try (Server engine =
            Server.engine(arguments, folder, DurableLoad.QUEUE, StoredBenchmark.SCHEMA);
        Server worker = Server.worker(arguments, folder, DurableLoad.QUEUE, callers);
        RemoteClient warren = client(DurableLoad.WARREN, url);
        RemoteClient peer = client(DurableLoad.DBOS_SIDE, url)) {
      ProcessHandle database = arguments.process("postgres-pid");
      List<ProcessHandle> both =
          Stream.of(database, arguments.brokerProcess()).filter(Objects::nonNull).toList();
      BiFunction<String, String, SideRounds> ours =
          (title, way) -> new SideRounds(title, warren, way, both, List.of(engine, worker));
      Supplier<List<SideRounds>> sides =
          () ->
              List.of(
                  new SideRounds("DBOS", peer, DurableLoad.STEPS, database, List.of()),
                  ours.apply("Warren", DurableLoad.STEPS));
      for (SideRounds side : sides.get()) {
        side.warmUp(callers, Duration.ofSeconds(arguments.number("warm-up", 30)));
      }
      for (String part : arguments.list("parts", "rate,latency,resume,sleepers")) {
        switch (part) {
          case "rate" -> measure("three steps, " + callers + " callers", sides.get(), callers);
          case "latency" -> measure("three steps, one at a time", sides.get(), 1);
          case "resume" ->
              measure(
                  "p50 is from a signal to the result of a task that has recorded steps",
                  Stream.of(0, 100, 1000)
                      .map(steps -> ours.apply(steps + " steps", DurableLoad.RESUME + steps))
                      .toList(),
                  1);
          case "sleepers" ->
              sleepers(warren, worker, () -> ours.apply("Warren", DurableLoad.PLAIN), callers);
          default -> throw new IllegalArgumentException("no part: " + part);
        }
      }
    }
    report.write(arguments);
  }

  private void sleepers(
      RemoteClient warren, Server worker, Supplier<SideRounds> others, int callers)
      throws Exception {
    int sleepers = arguments.number("sleepers", 100_000);
    others.get().warmUp(callers, Duration.ofSeconds(arguments.number("warm-up", 30)));
    measure(
        "ordinary stored tasks, with %d threads in the worker".formatted(threads(worker)),
        List.of(others.get()),
        callers);
    warren.round(DurableLoad.SLEEP, sleepers, Duration.ZERO);
    measure(
        "the same beside %,d sleeping tasks, with %d threads".formatted(sleepers, threads(worker)),
        List.of(others.get()),
        callers);
  }

  /** Returns -1 outside Linux. */
  private static long threads(Server worker) {
    try (Stream<Path> all = Files.list(Path.of("/proc/" + worker.process().pid() + "/task"))) {
      return all.count();
    } catch (IOException e) {
      return -1;
    }
  }

  private RemoteClient client(String kind, String url) throws IOException {
    return RemoteClient.java(
        arguments.build(), folder.resolve(kind + ".log"), kind, "--postgres=" + url);
  }

  private void measure(String what, List<SideRounds> sides, int size) throws Exception {
    SideTable.measure(
        arguments,
        report,
        what,
        "tasks/s",
        sides.stream().map(side -> new SideTable.Sized(side, size)).toList());
  }
}
