package dev.warren.benchmark;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Measures an application that has client, engine and worker in one JVM beside db-scheduler and
 * DBOS, on one PostgreSQL, in turns. The application runs with and without RabbitMQ.
 *
 * <p>Arguments beside those of {@link Benchmark}: {@code libraries} (the class path of such an
 * application), {@code callers} (32), {@code batch} (30000), and {@code parts}: some of {@code
 * calls,batch,one,queue,steps}. The part {@code tune} compares the {@code tunings} of {@link
 * DbSchedulerOneJvm}.
 */
final class PeerBenchmark {
  private static final String TUNINGS =
      "20-50-20-wake,20-50-20-poll,8-50-100-poll,8-10-20-poll,4-10-20-wake,32-50-100-poll";

  private final Arguments arguments;
  private final Path folder;
  private final Report report = new Report("peers");
  private final int callers;
  private final Duration warmUp;
  private final List<Program> running = new ArrayList<>();

  /** A JVM that submits and runs tasks. */
  private record Program(String title, RemoteClient client, boolean usesBroker) {}

  PeerBenchmark(Arguments arguments) throws IOException {
    this.arguments = arguments;
    this.folder = Files.createTempDirectory("warren-benchmark-");
    this.callers = arguments.number("callers", 32);
    this.warmUp = Duration.ofSeconds(arguments.number("warm-up", 60));
  }

  void run() throws Exception {
    System.out.println("Logs: " + folder);
    List<String> parts = new ArrayList<>(arguments.list("parts", "calls,batch,one,queue,steps"));
    try {
      if (parts.remove("tune")) {
        tune();
        stopAll();
      }
      if (parts.remove(StoredLoad.STEPS)) {
        steps();
        stopAll();
      }
      if (!parts.isEmpty()) {
        plain(parts);
      }
    } finally {
      stopAll();
    }
    report.write(arguments);
  }

  private void tune() throws Exception {
    List<Program> all = new ArrayList<>();
    for (String tuning : arguments.list("tunings", TUNINGS)) {
      all.add(dbScheduler(tuning));
    }
    measure("one task a call", all, StoredLoad.CALLS, callers);
    measure("all tasks in one call", all, StoredLoad.BATCH, arguments.number("batch", 30_000));
    measure("one at a time", all, StoredLoad.ONE, 1);
  }

  private void steps() throws Exception {
    Program dbos = dbos(DurableLoad.DBOS_SIDE, StoredLoad.STEPS, callers);
    List<Program> all = beside(dbos, warren(StoredLoad.STEPS, callers));
    measure("three steps, " + callers + " callers that wait", all, StoredLoad.STEPS, callers);
    measure("three steps, one at a time", all, StoredLoad.STEPS, 1);
  }

  private void plain(List<String> parts) throws Exception {
    List<Program> warren = warren(StoredLoad.CALLS, StoredBenchmark.SLOTS);
    int batch = arguments.number("batch", 30_000);
    for (String part : parts) {
      Program peer =
          switch (part) {
            case StoredLoad.CALLS -> dbScheduler(StoredLoad.FOR_RATE);
            case StoredLoad.BATCH -> dbScheduler(StoredLoad.FOR_BATCH);
            case StoredLoad.ONE -> dbScheduler(StoredLoad.FOR_LATENCY);
            case "queue" -> dbos(DbosQueueLoad.KIND, StoredLoad.ONE, 1);
            default -> throw new IllegalArgumentException("no part: " + part);
          };
      List<Program> all = beside(peer, warren);
      switch (part) {
        case StoredLoad.CALLS ->
            measure("one task a call, " + callers + " callers", all, part, callers);
        case StoredLoad.BATCH -> measure("all tasks in one call", all, part, batch);
        case StoredLoad.ONE -> {
          measure("one at a time, from the call to its end", all, part, 1);
          paced(all);
        }
        default -> measure("one at a time through a queue", all, StoredLoad.ONE, 1);
      }
      running.remove(peer);
      peer.client.close(); // its polls would disturb the other parts
    }
  }

  private void paced(List<Program> programs) throws Exception {
    List<SideTable.Sized> sides = new ArrayList<>();
    for (Program one : programs) {
      RemoteClient.Round most = one.client.round(StoredLoad.ONE, callers, warmUp.dividedBy(8));
      int half = (int) (most.tasks() / most.seconds() / 2);
      sides.add(new SideTable.Sized(side(one, StoredLoad.PACED), half));
    }
    SideTable.measure(
        arguments, report, "calls arrive at half of each side's highest rate", "tasks/s", sides);
  }

  private Program dbos(String kind, String way, int size) throws IOException {
    Program dbos = new Program("DBOS", RemoteClient.peer(arguments, folder, kind), false);
    running.add(dbos);
    dbos.client.round(way, size, warmUp.dividedBy(2));
    return dbos;
  }

  private Program dbScheduler(String tuning) throws IOException {
    RemoteClient client =
        RemoteClient.java(
            arguments.build(),
            folder.resolve(tuning + ".log"),
            StoredLoad.DB_SCHEDULER,
            "--postgres=" + arguments.text("postgres", ""),
            "--tuning=" + tuning);
    return started(
        new Program("db-scheduler " + tuning, client, false),
        StoredLoad.CALLS,
        warmUp.dividedBy(3));
  }

  /**
   * Starts the application without a broker, and with one. Without one, each run waits for its
   * claim.
   */
  private List<Program> warren(String way, int slots) throws IOException {
    List<Program> both = new ArrayList<>();
    for (boolean usesBroker : List.of(false, true)) {
      String store = way + (usesBroker ? "_broker" : "_alone");
      List<String> command = Server.java(Path.of(System.getProperty("java.home")), Workers.JVM);
      command.addAll(List.of("-cp", arguments.text("libraries", ""), Benchmark.class.getName()));
      command.addAll(List.of(LoadClient.ROLE, StoredLoad.WARREN));
      Map.of(
              "postgres",
              arguments.text("postgres", ""),
              "store",
              store,
              "slots",
              usesBroker ? slots : callers,
              "embedded",
              !usesBroker)
          .forEach((name, value) -> command.add("--" + name + "=" + value));
      RemoteClient client = new RemoteClient(folder.resolve(store + ".log"), command);
      String title = usesBroker ? "Warren on RabbitMQ" : "Warren without a broker";
      both.add(started(new Program(title, client, usesBroker), way, warmUp));
    }
    return both;
  }

  private Program started(Program program, String way, Duration time) throws IOException {
    running.add(program);
    program.client.round(way, callers, time);
    return program;
  }

  private static List<Program> beside(Program peer, List<Program> warren) {
    return Stream.concat(Stream.of(peer), warren.stream()).toList();
  }

  private SideRounds side(Program program, String way) {
    return new SideRounds(
        program.title,
        program.client,
        way,
        program.usesBroker
            ? List.of(StoredStack.database(arguments), StoredStack.broker(arguments))
            : List.of(StoredStack.database(arguments)));
  }

  private void measure(String what, List<Program> programs, String way, int size) throws Exception {
    List<SideRounds> sides = programs.stream().map(one -> side(one, way)).toList();
    for (SideRounds side : sides) {
      side.warmUp(size, warmUp.dividedBy(12));
    }
    SideTable.measure(arguments, report, what, sides, size);
  }

  private void stopAll() {
    running.forEach(program -> program.client.close());
    running.clear();
  }
}
