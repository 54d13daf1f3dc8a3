package dev.warren.benchmark;

import java.io.BufferedReader;
import java.io.IOException;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/**
 * Compares {@code Warren.local()} with CPython's pool and queue. The sides take turns, each in a
 * new process.
 */
public final class LocalRates {
  private LocalRates() {}

  /** Prints a table. The arguments are {@code --rounds} (7) and {@code --python}. */
  public static void main(String[] args) throws IOException, InterruptedException {
    Arguments arguments = Arguments.of(List.of(args));
    int rounds = arguments.number("rounds", 7);
    String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
    List<List<String>> sides =
        List.of(
            arguments.python("pool_rates.py", ""),
            List.of(java, "-cp", Server.OWN_JAR, LocalLoads.class.getName(), "children"),
            List.of(java, "-cp", Server.OWN_JAR, LocalLoads.class.getName(), "threads"));
    Map<String, double[][]> byLoad = new LinkedHashMap<>();
    for (int round = 0; round < rounds; round++) {
      for (int side = 0; side < sides.size(); side++) {
        for (String[] line : lines(sides.get(side))) {
          byLoad.computeIfAbsent(line[0], load -> new double[sides.size()][rounds])[side][round] =
              Double.parseDouble(line[1]);
        }
      }
    }
    System.out.println("| load | CPython, a second | children ÷ CPython | threads ÷ CPython |");
    System.out.println("| --- | --- | --- | --- |");
    byLoad.forEach((load, rates) ->
        System.out.printf(
            "| %s | %s | %s | %s |%n",
            load,
            Report.spread("%,.0f", rates[0]),
            ratio(rates[1], rates[0]),
            ratio(rates[2], rates[0])));
  }

  private static String ratio(double[] own, double[] peer) {
    return Report.spread(
        "%.2f", IntStream.range(0, own.length).mapToDouble(i -> own[i] / peer[i]).toArray());
  }

  private static List<String[]> lines(List<String> command)
      throws IOException, InterruptedException {
    Process side = new ProcessBuilder(command).redirectErrorStream(true).start();
    try (BufferedReader output = side.inputReader()) {
      List<String> lines = output.lines().toList();
      if (side.waitFor() != 0) {
        throw new IllegalStateException(
            command.get(0) + " has failed:\n" + String.join("\n", lines));
      }
      return lines.stream()
          .filter(line -> line.contains("\t"))
          .map(line -> line.split("\t", 2))
          .toList();
    }
  }
}
