package dev.warren.benchmark;

import dev.warren.AsyncResult;
import dev.warren.TaskCall;
import dev.warren.TaskRef;
import dev.warren.Warren;
import dev.warren.WarrenSettings;
import dev.warren.WorkerPool;
import dev.warren.time.Deadline;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.springframework.boot.logging.LogLevel;
import org.springframework.boot.logging.LoggingSystem;

/**
 * Measures how fast a backlog drains after kills of its broker, as a share of its rate without
 * them. Worker, engine and client live through the kills. {@code benchmark/run} starts the broker
 * again.
 *
 * <p>Arguments: {@code types} of queues, {@code parts} (direct, stored, batched), {@code kills}
 * (5), {@code items} (6000; four times as many if batched), {@code millis} of a single task (10).
 */
@NullMarked
final class CrashBenchmark {
  private static final TaskRef<Integer> BATCHED = TaskRef.of("bench.slow_batch", Integer.class);
  private static final Duration PATIENCE = Duration.ofMinutes(5);

  private final Arguments arguments;

  CrashBenchmark(Arguments arguments) {
    this.arguments = arguments;
  }

  void run() throws Exception {
    LoggingSystem.get(getClass().getClassLoader()).setLogLevel("ROOT", LogLevel.OFF);
    System.out.printf(
        "Logs: %s%n%n| queue | tasks | tasks/s | after the kills | ratio |%n| --- | --- | --- | --- | --- |%n",
        RunFolder.PATH);
    for (String type : arguments.list("types", "classic,quorum")) {
      Map<String, String> shared = new HashMap<>(StoredStack.settings(arguments, type));
      shared.put("warren.queues." + StoredStack.queue(type) + ".type", type);
      shared.put("warren.queues." + StoredStack.queue(type) + ".max-length", "1000000");
      Map<String, String> ofEngine = new HashMap<>(shared);
      ofEngine.put("warren.producer.data", RunFolder.resolve(type).toString());
      try (StoredStack stack = new StoredStack(arguments, type);
          Server engine =
              Server.start(
                  RunFolder.resolve(type + "-engine.log"),
                  arguments.build().producer(),
                  ofEngine)) {
        stack.addWorker(4, shared);
        engine.awaitAnswer("/api/v1/queues");
        measure(type);
      }
    }
  }

  private void measure(String type) throws Exception {
    // The handle of a stored task waits so long for an engine, and the kills leave it little time
    // to answer.
    WarrenSettings settings = StoredStack.clientSettings(type).withPublishTimeout(PATIENCE);
    try (Warren warren = Warren.connect(arguments.broker(), settings)) {
      for (String part : arguments.list("parts", "direct,stored,batched")) {
        double normal = drain(submit(warren, part), 0);
        double after = drain(submit(warren, part), arguments.number("kills", 5));
        System.out.printf(
            "| %s | %s | %.0f | %.0f | %.2f |%n", type, part, normal, after, after / normal);
      }
    }
  }

  private List<AsyncResult<Integer>> submit(Warren warren, String part) {
    int items = arguments.number("items", 6_000);
    TaskCall<Integer> call = NothingWorker.SLEEP.with(arguments.number("millis", 10));
    WorkerPool pool = warren.pool();
    List<AsyncResult<Integer>> handles =
        switch (part) {
          case "direct" -> Stream.generate(() -> pool.applyAsync(call)).limit(items).toList();
          case "batched" ->
              Stream.generate(() -> pool.applyAsync(BATCHED, 1)).limit(4L * items).toList();
          case "stored" ->
              warren.stored().enqueueAll(Collections.nCopies(items, call)).stream()
                  .map(warren.stored()::result)
                  .toList();
          default -> throw new IllegalArgumentException("no part: " + part);
        };
    handles.forEach(handle -> handle.acceptance().join());
    return handles;
  }

  /**
   * Returns the rate between a quarter and nine tenths of what is left after the kills. Throws if a
   * task fails.
   */
  private double drain(List<AsyncResult<Integer>> handles, int kills) throws Exception {
    AtomicInteger ended = new AtomicInteger();
    for (AsyncResult<Integer> handle : handles) {
      var _ =
          handle.toCompletableFuture().whenComplete((value, failure) -> ended.incrementAndGet());
    }
    for (int kill = 0; kill < kills; kill++) {
      await(ended, ended.get() + handles.size() / 50);
      String pid = Files.readString(Path.of(arguments.text("pid-file", ""))).strip();
      ProcessHandle.of(Long.parseLong(pid)).orElseThrow().destroyForcibly();
      Thread.sleep(2_000); // results that are on their way must not look like a new start
    }
    int left = handles.size() - ended.get();
    int first = await(ended, handles.size() - left * 3 / 4);
    long began = System.nanoTime();
    double rate =
        (await(ended, handles.size() - left / 10) - first) * 1e9 / (System.nanoTime() - began);
    for (AsyncResult<Integer> handle : handles) {
      handle.get(PATIENCE);
    }
    return rate;
  }

  private static int await(AtomicInteger ended, int count) throws InterruptedException {
    Deadline end = Deadline.in(PATIENCE);
    while (ended.get() < count) {
      if (end.hasPassed()) {
        throw new IllegalStateException(ended + " tasks have ended, and not " + count);
      }
      Thread.sleep(5);
    }
    return ended.get();
  }
}
