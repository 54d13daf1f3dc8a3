package dev.warren.benchmark;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;

/**
 * Measures round trips of tasks that do nothing, in turns: of a tuned relay, which is the limit, of
 * Warren, of what Spring users write, and of Celery. Client and worker of each side are processes
 * of their own, with the same heap and collector; each side has queues of its own.
 *
 * <p>Arguments: {@code broker} (an AMQP URI; required), {@code broker-pid} (to tell its processor
 * time), {@code types} (classic,quorum), {@code windows} of tasks without an answer
 * (1,100,1000,10000), {@code rounds} (5), {@code seconds} of a round (5), {@code warm-up} in
 * seconds (10) for each side and type, {@code slots} of Warren's workers (2), {@code sides} (all),
 * {@code json} (a file), {@code before} (another checkout), {@code python} with Celery (python3).
 */
final class ThroughputBenchmark {

  /** What is measured, with its client's kind and its worker. */
  private enum Side {
    TUNED(RawRelay.TITLE, "tuned", Workers.Kind.TUNED),
    PLAIN("Warren, plain replies", "warren-plain", Workers.Kind.THREAD),
    COALESCED("Warren", "warren-coalesced", Workers.Kind.THREAD),
    TYPED("Warren, typed calls", "warren-typed", Workers.Kind.THREAD),
    PROCESS("Warren, process mode", "warren-coalesced", Workers.Kind.PROCESS),
    SPRING_CONFIRMED("AsyncRabbitTemplate with confirms", "spring", Workers.Kind.SPRING),
    CELERY("Celery", "client", Workers.Kind.CELERY);

    private final String title;
    private final String client;
    private final Workers.Kind worker;

    Side(String title, String client, Workers.Kind worker) {
      this.title = title;
      this.client = client;
      this.worker = worker;
    }

    boolean isWarren() {
      return worker == Workers.Kind.THREAD || worker == Workers.Kind.PROCESS;
    }
  }

  /** A side as one build has it. */
  private record Entrant(Side side, Build build) {}

  private final Arguments arguments;
  private final Workers workers;
  private final Report report = new Report("throughput");
  private final Map<Entrant, RemoteClient> clients = new LinkedHashMap<>();

  ThroughputBenchmark(Arguments arguments) {
    this.arguments = arguments;
    this.workers = new Workers(arguments, "bench-throughput");
  }

  void run() throws Exception {
    System.out.println("Logs: " + RunFolder.PATH);
    try (workers) {
      String all = String.join(",", Stream.of(Side.values()).map(Enum::name).toList());
      for (String name : arguments.list("sides", all)) {
        startClients(Side.valueOf(name.toUpperCase(Locale.ROOT)));
      }
      for (String type : arguments.list("types", "classic,quorum")) {
        measure(type);
      }
    } finally {
      clients.values().forEach(RemoteClient::close);
    }
    report.write(arguments);
  }

  private void startClients(Side side) throws IOException {
    boolean isInEachBuild = side.isWarren() && side != Side.TYPED;
    for (Build build : isInEachBuild ? arguments.builds() : List.of(arguments.build())) {
      Path log = RunFolder.resolve(build.name("client-" + side) + ".log");
      clients.put(
          new Entrant(side, build),
          side == Side.CELERY
              ? new RemoteClient(log, arguments.python(Workers.CELERY_SCRIPT, side.client))
              : RemoteClient.java(build, log, side.client));
    }
  }

  private void measure(String type) throws Exception {
    for (Entrant one : clients.keySet()) {
      workers.start(one.build, one.side.worker, type);
    }
    workers.awaitAll();
    Duration warmUp = Duration.ofSeconds(arguments.number("warm-up", 10));
    for (int i = 0; i < 2; i++) {
      for (SideRounds side : sides(type).values()) {
        side.warmUp(1_000, warmUp.dividedBy(2));
      }
    }
    System.out.printf(
        "%n%s queues, median (lowest - highest) of %d rounds of %d s, in turns%n%n%s%n",
        type,
        arguments.number("rounds", 5),
        arguments.number("seconds", 5),
        SideRounds.head("| window ", "tasks/s", limit().side.title));
    for (String window : arguments.list("windows", "1,100,1000,10000")) {
      measure(type, Integer.parseInt(window));
    }
  }

  private void measure(String type, int window) throws Exception {
    Map<Entrant, SideRounds> sides = sides(type);
    SideTable.takeTurns(
        arguments, sides.values().stream().map(side -> new SideTable.Sized(side, window)).toList());
    workers.mustBeAlive();
    Report.Turns turns = new Report.Turns();
    SideRounds limit = Objects.requireNonNull(sides.get(limit()));
    String what = type + ", window " + window;
    for (SideRounds side : sides.values()) {
      side.print(report, turns, what, "tasks/s", "| " + window + " ", limit);
    }
  }

  /** What all ratios refer to: the tuned relay, or without it the first side. */
  private Entrant limit() {
    Entrant relay = new Entrant(Side.TUNED, arguments.build());
    return clients.containsKey(relay) ? relay : clients.keySet().iterator().next();
  }

  /** All sides, without a round. */
  private Map<Entrant, SideRounds> sides(String type) throws IOException {
    Map<Entrant, SideRounds> sides = new LinkedHashMap<>();
    for (Map.Entry<Entrant, RemoteClient> one : clients.entrySet()) {
      Side side = one.getKey().side;
      Build build = one.getKey().build;
      sides.put(
          one.getKey(),
          workers.side(build.title(side.title), one.getValue(), build, side.worker, type));
    }
    return sides;
  }
}
