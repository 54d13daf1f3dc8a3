package dev.warren.benchmark;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/**
 * What meters and traces cost a task that does nothing, in turns: without both; with meters; with
 * meters and spans of which none is sampled.
 *
 * <p>Arguments: {@code broker}, {@code broker-pid}, {@code window} (1000), {@code rounds} (31),
 * {@code seconds} of a round (2), {@code warm-up} in seconds (20) for each side, {@code slots} (2),
 * {@code json}.
 */
final class TelemetryBenchmark {

  private final Arguments arguments;
  private final Report report = new Report("telemetry");

  TelemetryBenchmark(Arguments arguments) {
    this.arguments = arguments;
  }

  void run() throws Exception {
    System.out.println("Logs: " + RunFolder.PATH);
    List<RemoteClient> clients = new ArrayList<>();
    try (Workers workers = new Workers(arguments, "bench-telemetry")) {
      SideRounds plain =
          side(workers, Workers.Kind.THREAD, "warren-coalesced", "no telemetry", clients);
      SideRounds metered =
          side(workers, Workers.Kind.METERED, "warren-coalesced", "meters", clients);
      SideRounds traced =
          side(workers, Workers.Kind.TRACED, "warren-traced", "meters, unsampled spans", clients);
      workers.awaitAll();
      List<SideRounds> sides = List.of(plain, metered, traced);
      List<SideRounds> turns = new ArrayList<>(sides);
      int window = arguments.number("window", 1_000);
      for (int i = 0; i < 2; i++) {
        for (SideRounds side : turns) {
          side.warmUp(window, Duration.ofSeconds(arguments.number("warm-up", 20)).dividedBy(2));
        }
      }
      for (int round = 0; round < arguments.number("rounds", 31); round++) {
        for (SideRounds side : turns) {
          side.measure(window, Duration.ofSeconds(arguments.number("seconds", 2)));
        }
        Collections.rotate(turns, 1); // no side always follows the same one
      }
      workers.mustBeAlive();
      print(window, sides);
    } finally {
      clients.forEach(RemoteClient::close);
    }
    report.write(arguments);
  }

  private SideRounds side(
      Workers workers, Workers.Kind kind, String client, String title, List<RemoteClient> clients)
      throws Exception {
    RemoteClient load =
        RemoteClient.java(arguments.build(), RunFolder.resolve("client-" + kind + ".log"), client);
    clients.add(load);
    return workers.side(title, load, arguments.build(), kind, "classic");
  }

  private void print(int window, List<SideRounds> sides) {
    Report.Turns turns = new Report.Turns();
    System.out.printf("%n%s%n", SideRounds.head("| ", "tasks/s", "first"));
    for (SideRounds side : sides) {
      side.print(report, turns, "window " + window, "tasks/s", "| ", sides.get(0));
    }
    compare("meters", turns, sides.get(0), sides.get(1));
    compare("unsampled spans, with the header", turns, sides.get(1), sides.get(2));
  }

  /** The processor time of the side without, divided by that of the side with it. */
  private void compare(String what, Report.Turns turns, SideRounds without, SideRounds with) {
    Report.Figures before = turns.figures(without.allMicros());
    Report.Figures after = turns.figures(with.allMicros());
    double[] ratios = before.of(after);
    report.add("cost", what, "µs of processor time, all", after, ratios);
    System.out.printf(
        "%n%s: %.1f µs of processor time in place of %.1f; ratio %s%n",
        what, after.median(), before.median(), Report.spread("%.3f", ratios));
  }
}
