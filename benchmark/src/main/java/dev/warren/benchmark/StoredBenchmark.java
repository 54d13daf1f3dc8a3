package dev.warren.benchmark;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/**
 * Measures stored tasks beside db-scheduler and DBOS, on one PostgreSQL, in turns. A task counts
 * when its end is committed. Warren has a producer, a worker and a client. The others have one JVM
 * each, and db-scheduler keeps no result.
 *
 * <p>Arguments beside those of {@link Benchmark}: {@code callers} (32), {@code batch} (100000),
 * {@code heap} (1000000 tasks), and {@code parts}: some of {@code
 * calls,batch,transaction,rest,one,start,heap,engines,results,before}.
 */
final class StoredBenchmark {

  static final int SLOTS = 2;

  private final Arguments arguments;
  private final Path folder;
  private final Report report = new Report("stored");
  private final int callers;
  private final Duration warmUp;

  StoredBenchmark(Arguments arguments) throws IOException {
    this.arguments = arguments;
    this.folder = Files.createTempDirectory("warren-benchmark-");
    this.callers = arguments.number("callers", 32);
    this.warmUp = Duration.ofSeconds(arguments.number("warm-up", 30));
  }

  void run() throws Exception {
    System.out.println("Logs: " + folder);
    try (StoredStack warren = new StoredStack(arguments, folder, "stored");
        RemoteClient peer = RemoteClient.peer(arguments, folder, StoredLoad.DB_SCHEDULER)) {
      warren.addEngine(Map.of());
      warren.addWorker(SLOTS);
      RemoteClient client = warren.addClient(StoredLoad.WARREN);
      Function<String, List<SideRounds>> sides =
          way -> List.of(peer("db-scheduler", peer, way), warren.side("Warren", way));
      sides.apply(StoredLoad.CALLS).get(0).warmUp(callers, warmUp.dividedBy(2));
      sides.apply(StoredLoad.CALLS).get(1).warmUp(callers, warmUp);
      for (String part :
          arguments.list("parts", "calls,batch,transaction,rest,one,start,heap,engines")) {
        switch (part) {
          case StoredLoad.CALLS ->
              measure("one task a call, " + callers + " callers", sides.apply(part), callers);
          case StoredLoad.BATCH ->
              measure(
                  "all tasks in one call", sides.apply(part), arguments.number("batch", 100_000));
          case StoredLoad.TRANSACTION -> {
            for (SideRounds side : sides.apply(part)) {
              side.warmUp(callers, warmUp.dividedBy(4));
            }
            measure(
                "in a transaction with one insert of the caller, " + callers + " callers",
                sides.apply(part),
                callers);
          }
          case StoredLoad.REST -> {
            SideRounds rest = warren.side("Warren over REST", part);
            rest.warmUp(callers, warmUp);
            measure(
                "one task a request, " + callers + " callers",
                List.of(peer("db-scheduler", peer, StoredLoad.CALLS), rest),
                callers);
          }
          case StoredLoad.ONE -> oneAtATime(warren);
          case StoredLoad.START ->
              measure(
                  "one at a time; p50 is from the call of commit to the task's start",
                  List.of(warren.side("Warren", part)),
                  1);
          case StoredLoad.HEAP -> heap(client);
          case "engines" -> twoEngines(warren);
          case "results" -> threeEngines(warren);
          case "before" -> besideEarlier(warren);
          default -> throw new IllegalArgumentException("no part: " + part);
        }
      }
    }
    report.write(arguments);
  }

  private SideRounds peer(String title, RemoteClient client, String way) {
    return StoredStack.peer(arguments, title, client, way);
  }

  private void oneAtATime(StoredStack warren) throws Exception {
    try (RemoteClient dbos = RemoteClient.peer(arguments, folder, DurableLoad.DBOS_SIDE)) {
      List<SideRounds> sides =
          List.of(
              peer("DBOS", dbos, DurableLoad.PLAIN),
              warren.side("Warren", StoredLoad.ONE),
              warren.side("Warren over REST", StoredLoad.ONE_OVER_REST));
      for (SideRounds side : sides) {
        side.warmUp(callers, warmUp.dividedBy(4));
        side.warmUp(1, warmUp.dividedBy(8));
      }
      measure("one at a time; p50 is from the call to its result", sides, 1);
    }
  }

  /** Compares with the build of {@code --before}, after the same warm-up, in the {@code ways}. */
  private void besideEarlier(StoredStack now) throws Exception {
    try (StoredStack earlier =
        new StoredStack(arguments, arguments.builds().get(0), folder, "before")) {
      earlier.addEngine(Map.of());
      earlier.addWorker(SLOTS);
      earlier.addClient(StoredLoad.WARREN);
      earlier.side("before", StoredLoad.CALLS).warmUp(callers, warmUp);
      for (String way : arguments.list("ways", "calls,transaction")) {
        List<SideRounds> sides = List.of(earlier.side("before", way), now.side("now", way));
        for (SideRounds side : sides) {
          side.warmUp(callers, warmUp.dividedBy(2));
        }
        measure(way + ", " + callers + " callers", sides, callers);
      }
    }
  }

  private void twoEngines(StoredStack one) throws Exception {
    try (StoredStack two = new StoredStack(arguments, folder, "two")) {
      two.addEngine(Map.of());
      two.addEngine(Map.of());
      two.addWorker(SLOTS);
      two.addClient(StoredLoad.WARREN);
      SideRounds side = two.side("two engines", StoredLoad.CALLS);
      side.warmUp(callers, warmUp.multipliedBy(2));
      measure(
          "engines on one database, " + callers + " callers",
          List.of(one.side("one engine", StoredLoad.CALLS), side),
          callers);
    }
  }

  /** Two in three results are recorded by another engine than the one at which the caller waits. */
  private void threeEngines(StoredStack one) throws Exception {
    try (StoredStack three = new StoredStack(arguments, folder, "three")) {
      for (int i = 0; i < 3; i++) {
        three.addEngine(Map.of());
      }
      three.addWorker(SLOTS);
      three.addClient(StoredLoad.WARREN);
      List<SideRounds> sides =
          List.of(one.side("one engine", StoredLoad.ONE), three.side("three", StoredLoad.ONE));
      sides.get(0).warmUp(1, warmUp.dividedBy(2));
      sides.get(1).warmUp(1, warmUp.multipliedBy(2));
      measure("one at a time; p50 is from the call to its result", sides, 1);
    }
  }

  private void measure(String what, List<SideRounds> sides, int size) throws Exception {
    SideTable.measure(arguments, report, what, sides, size);
  }

  private void heap(RemoteClient warren) throws IOException {
    int step = arguments.number("heap", 1_000_000) / 10;
    System.out.printf("%nThe client's live heap%n%n| tasks enqueued | kB |%n| --- | --- |%n");
    for (int i = 1; i <= 10; i++) {
      System.out.printf(
          "| %,d | %,d |%n", i * step, warren.round(StoredLoad.HEAP, step, Duration.ZERO).tasks());
    }
  }
}
