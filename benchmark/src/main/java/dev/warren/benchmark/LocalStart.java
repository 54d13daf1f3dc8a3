package dev.warren.benchmark;

import dev.warren.TaskRef;
import dev.warren.Warren;
import dev.warren.WorkerPool;
import dev.warren.worker.Task;
import java.io.BufferedReader;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/**
 * Measures {@code Warren.local()} from the start of a JVM to the first result. {@code benchmark/run
 * local} gives it the class path of a program that depends on {@code warren-worker} alone.
 */
public final class LocalStart {

  private static final int CHILDREN = 4;

  private LocalStart() {}

  /** Prints a table. The one argument is {@code --rounds} (7). */
  public static void main(String[] args) throws IOException, InterruptedException {
    int rounds = Arguments.of(List.of(args)).number("rounds", 7);
    List<String> ways = List.of("nothing", "threads", "children");
    double[][] seconds = new double[ways.size()][rounds];
    for (int round = 0; round < rounds; round++) {
      for (int way = 0; way < ways.size(); way++) {
        seconds[way][round] = secondsToResult(ways.get(way));
      }
    }
    System.out.println("| tasks run in | seconds to the first result |\n| --- | --- |");
    for (int way = 0; way < ways.size(); way++) {
      System.out.printf("| %s | %s |%n", ways.get(way), Report.spread("%.2f", seconds[way]));
    }
  }

  private static double secondsToResult(String way) throws IOException, InterruptedException {
    String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
    long began = System.nanoTime();
    Process program =
        new ProcessBuilder(java, "-cp", Server.OWN_JAR, Program.class.getName(), way)
            .redirectErrorStream(true)
            .start();
    StringBuilder output = new StringBuilder();
    double seconds = Double.NaN;
    try (BufferedReader lines = program.inputReader()) {
      for (String line = lines.readLine(); line != null; line = lines.readLine()) {
        output.append(line).append('\n');
        if (line.equals("49")) {
          seconds = (System.nanoTime() - began) / 1e9;
        }
      }
    }
    if (program.waitFor() != 0 || Double.isNaN(seconds)) {
      throw new IllegalStateException("the program gave no result:\n" + output);
    }
    return seconds;
  }

  /** The program that is measured. */
  public static final class Program {

    /** The task. */
    @Task("square")
    public int square(int number) {
      return number * number;
    }

    /** Prints 49. Without tasks, it shows what the JVM itself takes. */
    public static void main(String[] args) throws InterruptedException {
      if (args[0].equals("nothing")) {
        System.out.println(49);
        return;
      }
      boolean inThreads = args[0].equals("threads");
      try (Warren warren = inThreads ? Warren.local(new Program()) : Warren.local()) {
        WorkerPool pool = inThreads ? warren.pool() : warren.pool(CHILDREN, Program.class);
        System.out.println(pool.apply(TaskRef.of("square", Integer.class), 7));
      }
    }
  }
}
