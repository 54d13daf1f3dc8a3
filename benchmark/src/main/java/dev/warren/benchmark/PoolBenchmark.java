package dev.warren.benchmark;

import dev.warren.Shared;
import dev.warren.StoredMap;
import dev.warren.TaskRef;
import dev.warren.Warren;
import dev.warren.payload.BlobCodec;
import dev.warren.payload.FolderBlobStore;
import dev.warren.time.Deadline;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.function.IntConsumer;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.jspecify.annotations.NullMarked;

/**
 * Measures batches, shared values and stored maps, each in turns with the way without it. One
 * worker has one slot, as for a GPU.
 *
 * <p>Arguments beside those of {@link Benchmark}: {@code items} (1000000), and {@code parts}: some
 * of {@code batch,share,map}.
 */
@NullMarked
record PoolBenchmark(Arguments arguments, Warren warren) {
  private static final String NAME = "pool";
  private static final int CALLERS = 256;
  private static final int REST_GROUP = 100_000;
  private static final TaskRef<Integer> SINGLE = TaskRef.of("bench.single", Integer.class);
  private static final TaskRef<Integer> BATCHED = TaskRef.of("bench.batched", Integer.class);
  private static final TaskRef<Integer> LOOK_UP = TaskRef.of("bench.look_up", Integer.class);

  static void run(Arguments arguments) throws Exception {
    System.out.println("Logs: " + RunFolder.PATH);
    Path blobs = Files.createDirectory(RunFolder.resolve("blobs"));
    try (StoredStack stack = new StoredStack(arguments, NAME);
        Warren warren =
            StoredStack.connect(arguments, NAME).codec(new BlobCodec(new FolderBlobStore(blobs)))) {
      stack.addWorker(1, Map.of("warren.payloads.blobs.folder", blobs.toString()));
      warren.pool().applyAsync(SINGLE, 0).get(Duration.ofMinutes(2));
      PoolBenchmark benchmark = new PoolBenchmark(arguments, warren);
      for (String part : arguments.list("parts", "batch,share,map")) {
        switch (part) {
          case "batch" -> benchmark.batches();
          case "share" -> benchmark.shared();
          case "map" -> benchmark.maps(stack.addEngine(Map.of()));
          default -> throw new IllegalArgumentException("no part: " + part);
        }
      }
    }
  }

  private void inTurns(String what, Callable<Double> without, Callable<Double> with)
      throws Exception {
    for (Deadline warm = Deadline.in(Duration.ofSeconds(arguments.number("warm-up", 30)));
        !warm.hasPassed(); ) {
      without.call();
      with.call();
    }
    Report.inTurns(arguments, what, "without", without, "with", with);
  }

  private void batches() throws Exception {
    inTurns("Batches, 256 callers: calls/s", () -> rate(SINGLE), () -> rate(BATCHED));
    Report.inTurns(
        arguments,
        "Batches, a lone call: p50 µs",
        "without",
        () -> median(SINGLE),
        "with",
        () -> median(BATCHED));
  }

  private long[] calls(TaskRef<Integer> task, int callers) throws Exception {
    return Callers.run(
        callers,
        Duration.ofSeconds(arguments.number("seconds", 5)),
        () -> {
          long began = System.nanoTime();
          warren.pool().apply(task, 1);
          return System.nanoTime() - began;
        });
  }

  private double rate(TaskRef<Integer> task) throws Exception {
    long began = System.nanoTime();
    return perSecond(calls(task, CALLERS).length, began);
  }

  private static double perSecond(long count, long since) {
    return count * 1e9 / (System.nanoTime() - since);
  }

  private double median(TaskRef<Integer> task) throws Exception {
    return Report.median(LongStream.of(calls(task, 1)).mapToDouble(nanos -> nanos / 1e3).toArray());
  }

  private void shared() throws Exception {
    String table = "x".repeat(10_000_000);
    inTurns(
        "10,000 items, one in a message, that share 10 MB: ms",
        () -> millis(() -> lookUp("x")),
        () ->
            millis(() -> {
              try (Shared<String> shared = warren.pool().share(table)) {
                return lookUp(shared);
              }
            }));
  }

  private Object lookUp(Object table) throws InterruptedException {
    return warren.pool().starmap(LOOK_UP, Collections.nCopies(10_000, List.of(table, 0)), 1);
  }

  private static double millis(Callable<?> work) throws Exception {
    long began = System.nanoTime();
    work.call();
    return (System.nanoTime() - began) / 1e6;
  }

  private void maps(Server engine) throws Exception {
    int items = arguments.number("items", 1_000_000);
    inTurns(
        "A stored map beside groups over REST, until the last result: items/s",
        () -> overRest(engine, items),
        () -> storedMap(items, i -> {}));
    List<Long> heaps = new ArrayList<>();
    storedMap(
        items,
        i -> {
          if (i % (items / 4) == 0) {
            System.gc();
            heaps.add(ManagementFactory.getMemoryMXBean().getHeapMemoryUsage().getUsed() >> 20);
          }
        });
    System.out.println("  The caller's live heap while it sends and reads, MB: " + heaps);
  }

  private double storedMap(int items, IntConsumer each) {
    long began = System.nanoTime();
    StoredMap<Integer> map =
        warren
            .stored()
            .map(
                NothingWorker.NOTHING.with(),
                () -> IntStream.range(0, items).peek(each).<Object>mapToObj(i -> i).iterator(),
                100); // as REST's default
    map.results().forEachRemaining(each::accept);
    return perSecond(items, began);
  }

  private static double overRest(Server engine, int items) throws Exception {
    long began = System.nanoTime();
    Rest rest = new Rest(engine.address());
    String body =
        IntStream.range(0, REST_GROUP)
            .mapToObj(String::valueOf)
            .collect(Collectors.joining(",", "{\"task\":\"bench.nothing\",\"items\":[", "]}"));
    List<String> groups = new ArrayList<>();
    for (int sent = 0; sent < items; sent += REST_GROUP) {
      groups.add(
          rest.send("POST", "/api/v1/groups", body).headers().firstValue("Location").orElseThrow());
    }
    long results = 0;
    for (String group : groups) {
      results += rest.countResults(group, line -> !line.isBlank());
    }
    return perSecond(results, began);
  }
}
