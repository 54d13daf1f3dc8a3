package dev.warren.benchmark;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Function;
import java.util.function.ToDoubleFunction;
import java.util.stream.IntStream;

/**
 * Prints the tables of {@link Comparison}, and after each rewrites {@code speed.md} and {@code
 * speed.svg}.
 */
final class Tables {
  private final Path folder;
  private final StringBuilder page;
  private final StringBuilder timeLines =
      head(
          "ms after the call is made",
          "side",
          "call returned",
          "task began",
          "task returned",
          "caller has result");
  private final StringBuilder summary =
      head(
          "load",
          "side",
          "a second",
          "one at a time, ms",
          "peer",
          "rate ÷ peer's",
          "time ÷ peer's");
  private final Chart chart = new Chart();

  /**
   * A round, with its microseconds of processor time a task. Those of the JIT are part of the
   * JVMs'.
   */
  record Sample(RemoteClient.Round round, double database, double broker, double jvms, double jit) {
    double rate() {
      return (double) round.tasks() / round.seconds();
    }
  }

  /**
   * The rounds of a side under load, and with one task at a time. A side that has failed has none.
   */
  record Row(Side side, boolean isPeer, List<Sample> loaded, List<RemoteClient.Round> single) {
    double[] each(ToDoubleFunction<Sample> figure) {
      return loaded.stream().mapToDouble(figure).toArray();
    }

    double[] rates() {
      return each(Sample::rate);
    }

    double[] p50() {
      return single.stream().mapToDouble(round -> (double) round.p50() / 1e3).toArray();
    }

    double[] p99() {
      return each(sample -> (double) sample.round.p99() / 1e3);
    }

    String title() {
      return loaded.isEmpty() ? side.title + ": FAILED" : side.title;
    }
  }

  Tables(Path folder, String machine) throws IOException {
    this.folder = Files.createDirectories(folder);
    this.page = new StringBuilder(machine + "\n");
  }

  void speed(String title, List<Row> rows) throws IOException {
    StringBuilder table =
        head(
            title,
            "a second",
            "÷ peer's",
            "p50 ms",
            "÷ peer's",
            "processor µs: database + broker + JVMs",
            "of that JIT");
    chart.heading(title.replace("`", ""));
    for (Row row : rows) {
      double[] faster = ratios(rows, row, Row::rates);
      double[] later = ratios(rows, row, Row::p50);
      String rate = median("%,.0f", row.rates());
      String p50 = median("%.2f", row.p50());
      table.append(
          line(
              row.title(),
              rate,
              spread("%.2f", faster),
              p50,
              spread("%.2f", later),
              micros(row, Sample::database)
                  + " + "
                  + micros(row, Sample::broker)
                  + " + "
                  + micros(row, Sample::jvms),
              micros(row, Sample::jit)));
      if (!row.single.isEmpty() && !row.single.get(0).timeLine().isEmpty()) {
        timeLines.append(
            line(title, row.title(), mark(row, 0), mark(row, 1), mark(row, 2), mark(row, 3)));
      }
      boolean isWarren = row.side.title.startsWith("Warren");
      if (faster.length > 0) {
        chart.bar(row.title() + " ÷ " + rows.get(0).title(), Report.median(faster), isWarren);
        if (isWarren) {
          summary.append(
              line(
                  title,
                  row.title(),
                  rate,
                  p50,
                  rows.get(0).title(),
                  median("%.2f", faster),
                  median("%.2f", later)));
        }
      }
    }
    add(table);
  }

  void rates(String title, List<Row> rows) throws IOException {
    StringBuilder table = head(title, "a second", "÷ peer's");
    for (Row row : rows) {
      table.append(
          line(
              row.title(),
              median("%,.0f", row.rates()),
              median("%.2f", ratios(rows, row, Row::rates))));
    }
    add(table);
  }

  void paced(String title, List<Row> rows) throws IOException {
    StringBuilder table = head(title, "p50 ms", "p99 ms", "÷ peer's");
    for (Row row : rows) {
      double[] p50 = row.each(sample -> (double) sample.round.p50() / 1e3);
      table.append(
          line(
              row.title(),
              median("%.1f", p50),
              spread("%.1f", row.p99()),
              median("%.2f", ratios(rows, row, Row::p99))));
    }
    add(table);
  }

  void busy(List<Row> rows) throws IOException {
    StringBuilder table = head("under a limit", "% of the time that its slots are busy");
    for (Row row : rows) {
      double[] percent =
          row.each(
              sample -> 100 * sample.rate() * (double) sample.round.p50() / 1e6 / StoredLoad.LIMIT);
      table.append(line(row.title(), spread("%.0f", percent)));
    }
    add(table);
  }

  void printTotals() {
    System.out.println(totals() + "\nAll tables, and the chart: " + folder + "/speed.{md,svg}");
  }

  private String totals() {
    return "\n" + timeLines + "\n" + summary;
  }

  private void add(StringBuilder table) throws IOException {
    System.out.println("\n" + table);
    Files.writeString(folder.resolve("speed.md"), page.append('\n').append(table) + totals());
    Files.writeString(folder.resolve("speed.svg"), chart.svg());
  }

  /**
   * Divides by the peer's figure of the same round. Returns nothing for the peer, or without one.
   */
  private static double[] ratios(List<Row> rows, Row row, Function<Row, double[]> figure) {
    double[] own = figure.apply(row);
    double[] peer = figure.apply(rows.get(0));
    int rounds = rows.get(0).isPeer && !row.isPeer ? Math.min(own.length, peer.length) : 0;
    return IntStream.range(0, rounds).mapToDouble(i -> own[i] / peer[i]).toArray();
  }

  private static String micros(Row row, ToDoubleFunction<Sample> figure) {
    boolean isTiny = row.loaded.stream().allMatch(sample -> sample.jvms < 10);
    return median(isTiny ? "%.2f" : "%,.0f", row.each(figure));
  }

  private static String mark(Row row, int index) {
    return median(
        "%.2f",
        row.single.stream().mapToDouble(round -> round.timeLine().get(index) / 1e3).toArray());
  }

  private static String median(String format, double[] rounds) {
    return rounds.length == 0 ? "" : format.formatted(Report.median(rounds));
  }

  private static String spread(String format, double[] rounds) {
    return rounds.length == 0 ? "" : Report.spread(format, rounds);
  }

  private static StringBuilder head(String... names) {
    return new StringBuilder(line(names) + "| --- ".repeat(names.length) + "|\n");
  }

  private static String line(String... cells) {
    return "| " + String.join(" | ", cells) + " |\n";
  }
}
