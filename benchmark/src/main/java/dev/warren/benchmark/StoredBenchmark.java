package dev.warren.benchmark;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Measures stored tasks beside db-scheduler, on one PostgreSQL, in turns. A task counts when its
 * end is committed. Warren has a producer, a worker and a client; db-scheduler has one JVM, and
 * keeps no result.
 *
 * <p>Arguments beside those of {@link Benchmark}: {@code callers} (32), {@code batch} (100000),
 * {@code heap} (1000000 tasks), and {@code parts}: some of {@code
 * calls,batch,transaction,start,heap}.
 */
final class StoredBenchmark {

  static final String QUEUE = "bench-stored";
  static final String SCHEMA = "warren";

  private final Arguments arguments;
  private final Path folder;
  private final Report report = new Report("stored");

  StoredBenchmark(Arguments arguments) throws IOException {
    this.arguments = arguments;
    this.folder = Files.createTempDirectory("warren-benchmark-");
  }

  void run() throws Exception {
    System.out.println("Logs: " + folder);
    String url = arguments.text("postgres", "");

    try (Server engine = Server.engine(arguments, folder, QUEUE, SCHEMA);
        Server worker = Server.worker(arguments, folder, QUEUE, 2);
        RemoteClient warren = client(StoredLoad.WARREN, url);
        RemoteClient peer = client(StoredLoad.DB_SCHEDULER, url)) {
      ProcessHandle database = arguments.process("postgres-pid");
      List<ProcessHandle> both =
          Stream.of(database, arguments.brokerProcess()).filter(Objects::nonNull).toList();
      Function<String, List<SideRounds>> sides =
          way ->
              List.of(
                  new SideRounds("db-scheduler", peer, way, database, List.of()),
                  new SideRounds("Warren", warren, way, both, List.of(engine, worker)));
      int callers = arguments.number("callers", 32);
      for (SideRounds side : sides.apply(StoredLoad.CALLS)) {
        side.warmUp(callers, Duration.ofSeconds(arguments.number("warm-up", 30)));
      }
      for (String part : arguments.list("parts", "calls,batch,transaction,start,heap")) {
        switch (part) {
          case StoredLoad.CALLS ->
              measure("one task a call, " + callers + " callers", sides.apply(part), callers);
          case StoredLoad.BATCH ->
              measure(
                  "all tasks in one call", sides.apply(part), arguments.number("batch", 100_000));
          case StoredLoad.TRANSACTION ->
              measure(
                  "in a transaction with one insert of the caller, " + callers + " callers",
                  sides.apply(part),
                  callers);
          case StoredLoad.START ->
              measure(
                  "one at a time; p50 is from the call of commit to the task's start",
                  sides.apply(part).subList(1, 2),
                  1);
          case "heap" -> heap(warren);
          default -> throw new IllegalArgumentException("no part: " + part);
        }
      }
    }
    report.write(arguments);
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

  private void heap(RemoteClient warren) throws IOException {
    int step = arguments.number("heap", 1_000_000) / 10;
    System.out.printf("%nThe client's live heap%n%n| tasks enqueued | kB |%n| --- | --- |%n");
    for (int i = 1; i <= 10; i++) {
      System.out.printf(
          "| %,d | %,d |%n", i * step, warren.round(StoredLoad.HEAP, step, Duration.ZERO).tasks());
    }
  }
}
