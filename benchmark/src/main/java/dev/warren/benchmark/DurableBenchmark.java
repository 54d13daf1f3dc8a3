package dev.warren.benchmark;

import dev.warren.StoredTasks;
import dev.warren.Warren;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;

/**
 * Measures durable tasks that wait or go on for long, with a producer, a worker and a client.
 *
 * <p>Arguments beside those of {@link Benchmark}: {@code callers} (32), {@code sleepers} (100000),
 * and {@code parts}: some of {@code resume,sleepers}. The parts {@code rehearse} and {@code
 * continue} run by themselves; {@code continues} is the number of rounds (10000).
 */
final class DurableBenchmark {
  private static final String HEAP = "64m";

  private final Arguments arguments;
  private final Report report = new Report("durable");

  DurableBenchmark(Arguments arguments) {
    this.arguments = arguments;
  }

  void run() throws Exception {
    System.out.println("Logs: " + RunFolder.PATH);
    int callers = arguments.number("callers", 32);
    List<String> parts = arguments.list("parts", "resume,sleepers");
    if (List.of("rehearse", "continue").containsAll(parts)) {
      alone(parts, callers);
      return;
    }

    try (StoredStack stack = new StoredStack(arguments, "durable")) {
      stack.addEngine(Map.of());
      Server worker = stack.addWorker(callers);
      RemoteClient warren = stack.addClient(DurableLoad.WARREN);

      warren.round(DurableLoad.STEPS, callers, Duration.ofSeconds(arguments.number("warm-up", 30)));
      for (String part : parts) {
        switch (part) {
          case "resume" ->
              SideTable.measure(
                  arguments,
                  report,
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

  private void alone(List<String> parts, int slots) throws Exception {
    try (StoredStack stack = new StoredStack(arguments, "long")) {
      stack.addEngine(Map.of());
      stack.addWorker(slots);
      if (parts.contains("continue")) {
        continues();
      }
      if (parts.contains("rehearse")) {
        rehearse(stack);
        stack
            .addClient(DurableLoad.WARREN)
            .round(DurableLoad.SLEEP, arguments.number("sleepers", 100_000), Duration.ZERO);
        rehearse(stack);
      }
    }
  }

  /** The heap is the same with any number of tasks. */
  private static void rehearse(StoredStack stack) throws Exception {
    long began = System.nanoTime();
    String result = stack.rehearse(HEAP);
    System.out.printf(
        "%.1f s with the start of its JVM, in a heap of %s: %s%n",
        (System.nanoTime() - began) / 1e9, HEAP, result);
  }

  private void continues() throws Exception {
    int tenth = Math.max(1, arguments.number("continues", 10_000) / 10);
    try (Warren warren = StoredStack.connect(arguments, "long")) {
      StoredTasks tasks = warren.stored();
      long[] marks =
          tasks
              .result(tasks.enqueue(NothingWorker.LOOP.with(0, 10 * tenth, new long[11])))
              .get(Duration.ofHours(1));
      System.out.printf(
          "Milliseconds for a round of a task that continues %,d times, by tenths:", 10 * tenth);
      for (int i = 1; i < Objects.requireNonNull(marks).length; i++) {
        System.out.printf(" %.1f", (marks[i] - marks[i - 1]) / 1e6 / tenth);
      }
      System.out.println();
    }
  }

  /** The sleepers are in one of two stores, so that the two can take turns. */
  private void sleepers(StoredStack stack, RemoteClient client, Server worker, int callers)
      throws Exception {
    int sleepers = arguments.number("sleepers", 100_000);
    try (StoredStack awake = new StoredStack(arguments, "awake")) {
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
      SideTable.measure(
          arguments, report, "ordinary stored tasks, " + callers + " callers", sides, callers);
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
}
