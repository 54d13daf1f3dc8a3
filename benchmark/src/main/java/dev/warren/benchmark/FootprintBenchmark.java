package dev.warren.benchmark;

import dev.warren.AsyncResult;
import dev.warren.TaskRef;
import dev.warren.Warren;
import dev.warren.WorkerPool;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.springframework.boot.logging.LogLevel;
import org.springframework.boot.logging.LoggingSystem;

/**
 * Measures how soon the packaged applications are of use after the start of their process, and how
 * much memory is resident then, on one or more JDKs in turns:
 *
 * <ul>
 *   <li>a worker, until the client has the result of a task that waited for it; its memory then and
 *       after 1,000 tasks;
 *   <li>a producer, until it answers a request;
 *   <li>a child of the worker ({@link ChildStarts}).
 * </ul>
 *
 * Arguments: {@code broker} (an AMQP URI; required), {@code java} (homes of JDKs, with commas; the
 * one this runs on), {@code rounds} (5), {@code starts} of children in a round (3), {@code options}
 * of the JVM for worker and producer, {@code child-options}, both separated by commas, {@code
 * parts} ({@code worker,producer,child}), {@code root}, {@code before}, {@code json} (a file).
 */
final class FootprintBenchmark {

  private static final TaskRef<Integer> COUNT = TaskRef.of("text.word_count", Integer.class);
  private static final String QUEUE = "bench-footprint";
  private static final int TASKS = 1000;
  private static final Duration LONGEST = Duration.ofMinutes(2);

  private final Arguments arguments;
  private final List<String> parts;

  /** What was measured, by what it is: in the order in which the table has it. */
  private final Map<String, List<Double>> measured = new LinkedHashMap<>();

  FootprintBenchmark(Arguments arguments) {
    this.arguments = arguments;
    this.parts = List.of(arguments.text("parts", "worker,producer,child").split(","));
  }

  void run() throws Exception {
    LoggingSystem.get(getClass().getClassLoader()).setLogLevel("dev.warren", LogLevel.WARN);
    System.out.println("Logs and data: " + RunFolder.PATH);
    int rounds = arguments.number("rounds", 5);
    try (Warren warren = Warren.connect(arguments.broker())) {
      WorkerPool pool = warren.pool(QUEUE);
      for (int round = 0; round <= rounds; round++) {
        for (String home : arguments.list("java", Server.JDK.toString())) {
          for (Build build : arguments.builds()) {
            round(pool, new Side(Path.of(home), build));
          }
        }
        if (round == 0) { // it fills the file system's cache, declares, and makes archives
          measured.clear();
        }
      }
    }
    System.out.printf(
        "%nMedian (lowest - highest) of %d rounds, in turns%n%n| | |%n| --- | --- |%n", rounds);
    Report report = new Report("footprint");
    measured.forEach((what, values) -> {
      Report.Figures figures = new Report.Turns().figures(values);
      System.out.printf("| %s | %s |%n", what, figures.text("%.0f"));
      report.add("footprint", what, what.contains("MB") ? "MB" : "ms", figures, null);
    });
    report.write(arguments);
  }

  /** A build on a JDK. */
  private record Side(Path home, Build build) {

    String name() {
      return build.name(home.getFileName().toString());
    }
  }

  private void round(WorkerPool pool, Side side) throws Exception {
    if (parts.contains("worker")) {
      worker(pool, side);
    }
    if (parts.contains("producer")) {
      producer(side);
    }
    if (parts.contains("child")) {
      child(pool, side);
    }
  }

  private void add(Side side, String what, double value) {
    measured.computeIfAbsent(side.name() + ": " + what, name -> new ArrayList<>()).add(value);
  }

  // --- worker ------------------------------------------------------------------------------------

  private void worker(WorkerPool pool, Side side) throws Exception {
    long began = System.nanoTime();
    AsyncResult<Integer> first = pool.applyAsync(COUNT, "waits for a worker");
    try (Server worker = start("worker", side, "worker", Map.of())) {
      first.get(LONGEST);
      add(side, "worker: first task, ms", millisSince(began));
      add(side, "worker: MB after the first task", Memory.megabytes(worker.process()));
      List<AsyncResult<Integer>> all = new ArrayList<>();
      for (int i = 0; i < TASKS; i++) {
        all.add(pool.applyAsync(COUNT, "one of many"));
      }
      for (AsyncResult<Integer> one : all) {
        one.get(LONGEST);
      }
      add(side, "worker: MB after 1,000 tasks", Memory.megabytes(worker.process()));
    }
  }

  // --- producer ----------------------------------------------------------------------------------

  private void producer(Side side) throws Exception {
    long began = System.nanoTime();
    Map<String, String> own =
        Map.of("warren.producer.data", RunFolder.resolve("data-" + side.name()).toString());
    try (Server producer = start("producer", side, "producer", own)) {
      producer.awaitAnswer("/api/v1/queues");
      add(side, "producer: answers, ms", millisSince(began));
      add(side, "producer: MB then", Memory.megabytes(producer.process()));
    }
  }

  // --- child -------------------------------------------------------------------------------------

  private void child(WorkerPool pool, Side side) throws Exception {
    Map<String, String> own = new LinkedHashMap<>();
    own.put("warren.worker.isolation", "process");
    own.put("logging.level.dev.warren.worker.process", "debug");
    Path cache = RunFolder.resolve("cache-" + side.name());
    own.put("warren.worker.child.cache", cache.toString());
    own.put("warren.worker.child.jvm-args", arguments.text("child-options", ""));
    AsyncResult<Integer> first = pool.applyAsync(COUNT, "starts the first child");
    try (Server worker = start("children", side, "worker", own)) {
      first.get(LONGEST);
      ChildStarts starts = new ChildStarts(RunFolder.resolve("children.log"));
      starts.awaitArchive(cache);
      for (ChildStarts.Start start : starts.measure(arguments.number("starts", 3))) {
        add(side, "child: takes tasks, ms", start.millis());
        add(side, "child: MB then", start.megabytes());
      }
      worker.mustBeAlive();
    }
  }

  private Server start(String name, Side side, String application, Map<String, String> own)
      throws IOException {
    Map<String, String> settings = new LinkedHashMap<>(own);
    settings.put("spring.rabbitmq.addresses", arguments.broker());
    settings.put("warren.default-queue", QUEUE);
    settings.put("warren.worker.concurrency", "2");
    String options = arguments.text("options", "");
    return Server.start(
        RunFolder.resolve(name + ".log"),
        Server.java(side.home, options.isEmpty() ? List.of() : List.of(options.split(","))),
        application.equals("worker") ? Server.demoWorker(side.build.root()) : side.build.producer(),
        settings);
  }

  private static double millisSince(long began) {
    return (System.nanoTime() - began) / 1e6;
  }
}
