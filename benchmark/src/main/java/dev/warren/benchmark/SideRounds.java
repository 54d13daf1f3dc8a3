package dev.warren.benchmark;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * One side of a comparison: a client, what serves it, and the rounds that they have done. The first
 * side of a comparison is the limit, which the others are compared with.
 */
final class SideRounds {

  /** Processes whose processor time is shown as one figure. */
  record Role(String name, List<ProcessHandle> processes) {

    static Role broker(Arguments arguments) {
      return new Role("broker", arguments.processes("broker-pid"));
    }

    static Role of(String name, List<Server> servers) {
      return new Role(name, servers.stream().map(Server::process).toList());
    }
  }

  private final String title;
  private final RemoteClient client;
  private final String target;
  private final List<Role> roles;
  private final List<Double> rates = new ArrayList<>();
  private final List<Double> medians = new ArrayList<>();
  private final List<Double> slow = new ArrayList<>();
  private final List<Double> unanswered = new ArrayList<>();
  private final List<List<Double>> micros = new ArrayList<>(); // by role and round

  /**
   * A side.
   *
   * @param target the queue or the address that the client uses
   * @param servers the processes beside the client; a role without any is left out
   */
  SideRounds(String title, RemoteClient client, String target, Role... servers) {
    this.title = title;
    this.client = client;
    this.target = target;
    this.roles =
        Stream.concat(Stream.of(servers), Stream.of(new Role("client", List.of(client.process()))))
            .filter(role -> !role.processes.isEmpty())
            .toList();
    roles.forEach(role -> micros.add(new ArrayList<>()));
  }

  /**
   * The head of a table with lines of {@link #print}.
   *
   * @param begin the caller's columns
   * @param limit names the side that the others are compared with
   */
  static String head(String begin, String unit, String limit) {
    String names =
        ("%1$s| | %2$s | of the %3$s | p50 ms | of the %3$s | p99 ms"
                + " | processor time of one, µs | %3$s ÷ side |")
            .formatted(begin, unit, limit);
    return names + System.lineSeparator() + names.replaceAll("[^|]+", " --- ");
  }

  /** A round that is not counted. */
  void warmUp(int size, Duration time) throws Exception {
    client.round(target, size, time);
  }

  /** A round. */
  void measure(int size, Duration time) throws Exception {
    double[] before = processorMicros();
    RemoteClient.Round done = client.round(target, size, time);
    double[] after = processorMicros();
    for (int i = 0; i < before.length; i++) {
      micros.get(i).add((after[i] - before[i]) / done.tasks());
    }
    unanswered.add((double) done.unanswered());
    rates.add(done.tasks() / done.seconds());
    medians.add(done.p50() == 0 ? Double.NaN : done.p50() / 1e3);
    slow.add(done.p99() == 0 ? Double.NaN : done.p99() / 1e3);
  }

  /** The processor time of a task in each round, in all processes that are known. */
  List<Double> allMicros() {
    return IntStream.range(0, rates.size())
        .mapToObj(round -> micros.stream().mapToDouble(process -> process.get(round)).sum())
        .toList();
  }

  /**
   * Adds all rounds to a report, and prints a line of a table.
   *
   * @param what is measured
   * @param unit of the rates
   * @param begin of the line, up to the columns of this class
   * @param limit which has taken turns with this side
   */
  void print(
      Report report, Report.Turns turns, String what, String unit, String begin, SideRounds limit) {
    Report.Figures rate = turns.figures(rates);
    Report.Figures median = turns.figures(medians);
    Report.Figures high = turns.figures(slow);
    double[] rateRatios = rate.of(turns.figures(limit.rates));
    double[] ratios = median.of(turns.figures(limit.medians));
    report.add(what, title, unit, rate, rateRatios);
    report.add(what, title, "p50 ms", median, ratios);
    report.add(what, title, "p99 ms", high, null);
    report.add(what, title, "calls without an answer", turns.figures(unanswered), null);
    double lost = unanswered.stream().mapToDouble(Double::doubleValue).sum();

    StringBuilder cpu = new StringBuilder();
    for (int i = 0; i < roles.size(); i++) {
      Report.Figures one = turns.figures(micros.get(i));
      report.add(what, title, "µs of processor time, " + roles.get(i).name, one, null);
      cpu.append(i == 0 ? "" : " + ").append("%s %.1f".formatted(roles.get(i).name, one.median()));
    }
    System.out.printf(
        "%s| %s | %s | %s | %s | %s | %s | %s | %s |%n",
        begin,
        lost == 0 ? title : "%s: %.0f CALLS HAD NO ANSWER".formatted(title, lost),
        rate.text("%.0f"),
        ratio(rateRatios),
        Double.isNaN(median.median()) ? "-" : median.text("%.2f"),
        ratio(ratios),
        number("%.1f", high.median()),
        cpu,
        ratio(turns.figures(limit.allMicros()).of(turns.figures(allMicros()))));
  }

  private static String number(String format, double value) {
    return Double.isNaN(value) ? "-" : format.formatted(value);
  }

  private static String ratio(double[] ratios) {
    return Double.isNaN(Report.median(ratios)) ? "-" : Report.spread("%.2f", ratios);
  }

  /** Of the processes and their descendants. */
  private double[] processorMicros() {
    return roles.stream().mapToDouble(role -> new Processes(role.processes).liveMicros()).toArray();
  }
}
