package dev.warren.benchmark;

import dev.warren.WarrenSettings;
import dev.warren.benchmark.Calls.Measured;
import dev.warren.process.ProcessOrders;
import dev.warren.wire.WireFormat;
import dev.warren.worker.WorkerProperties.ChildProperties;
import dev.warren.worker.execute.TaskRegistry;
import dev.warren.worker.execute.ThreadExecutor;
import dev.warren.worker.process.ChildSettings;
import dev.warren.worker.process.ProcessExecutor;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import org.springframework.boot.logging.LogLevel;
import org.springframework.boot.logging.LoggingSystem;

/**
 * Measures what it costs to run a task in a process, beside a thread, in turns: calls of the
 * executors, one and several at a time.
 *
 * <p>Arguments: {@code slots} (2), {@code rounds} (5), {@code seconds} of a round (5), {@code
 * warm-up} in seconds (10), twice for each mode. What a child takes to start, {@link
 * FootprintBenchmark} measures.
 */
final class IsolationBenchmark {

  private static final String THREAD = "thread";
  private static final String PROCESS = "process";

  private final Arguments arguments;
  private final Report report = new Report("isolation");
  private final int slots;
  private final int rounds;
  private final Duration time;
  private final Duration warmUp;

  IsolationBenchmark(Arguments arguments) {
    this.arguments = arguments;
    this.slots = arguments.number("slots", 2);
    this.rounds = arguments.number("rounds", 5);
    this.time = Duration.ofSeconds(arguments.number("seconds", 5));
    this.warmUp = Duration.ofSeconds(arguments.number("warm-up", 10));
  }

  void run() throws Exception {
    LoggingSystem.get(getClass().getClassLoader()).setLogLevel("dev.warren", LogLevel.WARN);
    System.out.println("Logs and data: " + RunFolder.PATH);
    System.out.printf(
        "%nMedian (lowest - highest) of %d rounds of %d s, in turns%n%n"
            + "| | mode | tasks/s | processor time of worker and children, µs a task | tasks/s, of thread's |%n"
            + "| --- | --- | --- | --- | --- |%n",
        rounds, time.toSeconds());
    calls();
    report.write(arguments);
  }

  private void calls() throws Exception {
    WireFormat wire = new WireFormat(WarrenSettings.defaults().maxMessageBytes());
    TaskRegistry registry = new TaskRegistry(wire);
    NothingWorker worker = new NothingWorker();
    registry.register(
        NothingWorker.NOTHING.name(), worker, NothingWorker.class.getMethod("nothing", int.class));
    ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor();
    try (ThreadExecutor threads = new ThreadExecutor(registry, timer);
        ProcessExecutor processes =
            new ProcessExecutor(registry, wire, children(), () -> orders())) {
      Calls inThreads = new Calls(threads, wire);
      Calls inProcesses = new Calls(processes, wire);
      for (int i = 0; i < 2; i++) {
        inThreads.round(slots, warmUp);
        inProcesses.round(slots, warmUp);
      }
      for (int callers : slots == 1 ? new int[] {1} : new int[] {1, slots}) {
        measure(inThreads, inProcesses, callers);
      }
    } finally {
      timer.shutdownNow();
    }
  }

  /** Measures in turns, so that a busy moment of the machine meets both, and prints their lines. */
  private void measure(Calls inThreads, Calls inProcesses, int callers) throws Exception {
    List<Measured> ofThreads = new ArrayList<>();
    List<Measured> ofProcesses = new ArrayList<>();
    for (int i = 0; i < rounds; i++) {
      ofThreads.add(inThreads.round(callers, time));
      ofProcesses.add(inProcesses.round(callers, time));
    }
    String what = "calls, " + callers + " at a time";
    print(what, THREAD, ofThreads, ofThreads);
    print(what, PROCESS, ofProcesses, ofThreads);
  }

  private void print(String what, String mode, List<Measured> own, List<Measured> base) {
    Report.Turns turns = new Report.Turns();
    Report.Figures rates = turns.figures(own.stream().map(Measured::perSecond).toList());
    Report.Figures micros = turns.figures(own.stream().map(Measured::cpuMicros).toList());
    double[] ratios = rates.of(turns.figures(base.stream().map(Measured::perSecond).toList()));
    report.add(what, mode, "tasks/s", rates, ratios);
    report.add(what, mode, "µs of processor time a task", micros, null);
    System.out.printf(
        "| %s | %s | %s | %s | %s |%n",
        what, mode, rates.text("%.0f"), micros.text("%.1f"), Report.spread("%.2f", ratios));
  }

  private ChildSettings children() {
    ChildProperties child =
        ChildProperties.defaults().withEnvironment(List.of("PATH")).withCache(RunFolder.PATH);
    return new ChildSettings(slots, child, WarrenSettings.defaults().maxMessageBytes());
  }

  private static ProcessOrders orders() {
    return new ProcessOrders(Map.of(), Map.of(), List.of(NothingWorker.class.getName()));
  }
}
