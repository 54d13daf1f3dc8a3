package dev.warren.benchmark;

import dev.warren.Warren;
import dev.warren.WorkerPool;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.DoubleStream;
import org.springframework.boot.logging.LogLevel;
import org.springframework.boot.logging.LoggingSystem;

/**
 * Measures what more workers bring for tasks that wait: 1, 2, 4 and 8 worker processes, and tasks
 * that sleep, so that neither the machine nor the tasks are the bound. The workers of each number
 * have a queue of their own and run from the beginning to the end, so that rounds take turns.
 *
 * <p>Arguments: {@code broker} (an AMQP URI; required), {@code workers} (1,2,4,8), {@code slots} of
 * each (4), {@code millis} that a task sleeps (50), {@code rounds} (5), {@code seconds} of a round
 * (10), {@code warm-up} in seconds (5), {@code json} (a file).
 */
final class ScaleBenchmark {

  /** Tasks without an answer for each slot: one runs, one is at the worker, two wait. */
  private static final int WINDOW_OF_A_SLOT = 4;

  private static final String QUEUE = "bench-scale-";
  private static final List<String> SMALL =
      List.of("-Xmx64m", "-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1");

  private final Arguments arguments;
  private final int slots;
  private final int millis;
  private final List<Server> started = new ArrayList<>();

  ScaleBenchmark(Arguments arguments) {
    this.arguments = arguments;
    this.slots = arguments.number("slots", 4);
    this.millis = arguments.number("millis", 50);
  }

  void run() throws Exception {
    LoggingSystem.get(getClass().getClassLoader()).setLogLevel("dev.warren", LogLevel.WARN);
    System.out.println("Logs: " + RunFolder.PATH);
    int rounds = arguments.number("rounds", 5);
    Duration time = Duration.ofSeconds(arguments.number("seconds", 10));
    Map<Integer, Load> loads = new LinkedHashMap<>();
    try (Warren warren = Warren.connect(arguments.broker())) {
      for (String number : arguments.list("workers", "1,2,4,8")) {
        int workers = Integer.parseInt(number);
        loads.put(workers, load(warren, workers));
      }
      Duration warmUp = Duration.ofSeconds(arguments.number("warm-up", 5));
      if (!warmUp.isZero()) {
        for (Map.Entry<Integer, Load> one : loads.entrySet()) {
          rate(one.getValue(), one.getKey(), warmUp);
        }
      }
      Map<Integer, double[]> rates = new LinkedHashMap<>();
      for (int round = 0; round < rounds; round++) {
        for (Map.Entry<Integer, Load> one : loads.entrySet()) {
          rates.computeIfAbsent(one.getKey(), workers -> new double[rounds])[round] =
              rate(one.getValue(), one.getKey(), time);
        }
      }
      started.forEach(Server::mustBeAlive);
      print(rates, rounds, time);
    } finally {
      started.forEach(Server::close);
    }
  }

  private Load load(Warren warren, int workers) throws IOException {
    List<String> program = arguments.build().benchmark(NothingWorker.ROLE);
    for (int i = 1; i <= workers; i++) {
      Path log = RunFolder.resolve(workers + "-" + i + ".log");
      Map<String, String> settings = Workers.settings(arguments, QUEUE + workers, slots);
      started.add(Server.start(log, Server.java(Server.JDK, SMALL), program, settings));
    }
    WorkerPool pool = warren.pool(QUEUE + workers);
    Caller caller = (queue, done) -> done.after(pool.applyAsync(NothingWorker.SLEEP, millis));
    return new CallLoad(caller, Duration.ofDays(1)); // the first calls wait for the workers' start
  }

  private double rate(Load load, int workers, Duration time) throws Exception {
    RemoteClient.Round round =
        load.round(QUEUE + workers, WINDOW_OF_A_SLOT * slots * workers, time);
    return (double) round.tasks() / round.seconds();
  }

  private void print(Map<Integer, double[]> rates, int rounds, Duration time) throws Exception {
    Report report = new Report("scale");
    Report.Turns turns = new Report.Turns();
    Report.Figures one = new Report.Figures(turns, rates.values().iterator().next());
    int fewest = rates.keySet().iterator().next();
    System.out.printf(
        "%nTasks that sleep %d ms, %d slots a worker, %d rounds of %d s, in turns:"
            + " median (lowest - highest)%n%n"
            + "| workers | tasks/s | of the ideal | times the rate of %d |%n"
            + "| --- | --- | --- | --- |%n",
        millis, slots, rounds, time.toSeconds(), fewest);
    rates.forEach((workers, rate) -> {
      double ideal = workers * slots * 1000.0 / millis;
      double[] ofIdeal = DoubleStream.of(rate).map(each -> each / ideal).toArray();
      Report.Figures figures = new Report.Figures(turns, rate);
      double[] times = figures.of(one);
      report.add("scale-out", workers + " workers", "tasks/s", figures, times);
      System.out.printf(
          "| %d | %s | %s | %s |%n",
          workers,
          Report.spread("%.0f", rate),
          Report.spread("%.3f", ofIdeal),
          Report.spread("%.2f", times));
    });
    report.write(arguments);
  }
}
