package dev.warren.benchmark;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A {@link LoadClient}, or a program that understands the same lines, in another process. */
final class RemoteClient implements AutoCloseable {

  private static final String RESULT = "result";

  private final Process process;
  private final BufferedReader answers;
  private final Path log;

  /**
   * One round.
   *
   * @param p50 median latency, microseconds
   * @param p99 99th percentile of the latency, microseconds
   * @param unanswered calls that had no answer, and are not among the tasks
   * @param timeLine median microseconds from a call until it returned, its task began, its task
   *     returned, and the caller had the result; empty if no caller waited
   */
  record Round(
      long tasks, double seconds, long p50, long p99, long unanswered, List<Long> timeLine) {

    Round(long tasks, double seconds, long p50, long p99, long unanswered) {
      this(tasks, seconds, p50, p99, unanswered, List.of());
    }

    Round with(List<Long> medians) {
      return new Round(tasks, seconds, p50, p99, unanswered, medians);
    }

    /** Sums up a round from the latency of each request. */
    static Round of(long tasks, long[] nanos, double seconds) {
      long[] sorted = LongStream.of(nanos).sorted().toArray();
      return new Round(tasks, seconds, micros(sorted, 0.5), micros(sorted, 0.99), 0);
    }

    private static long micros(long[] sorted, double quantile) {
      return sorted.length == 0 ? 0 : sorted[(int) (quantile * sorted.length)] / 1000;
    }

    /** As the process tells it. */
    String line() {
      return String.format(
              Locale.ROOT, "%s %d %.6f %d %d %d", RESULT, tasks, seconds, p50, p99, unanswered)
          + timeLine.stream().map(micros -> " " + micros).collect(Collectors.joining());
    }
  }

  /**
   * Starts a {@link LoadClient}, which inherits the variable with the broker's URI.
   *
   * @param more arguments behind its kind
   */
  static RemoteClient java(Build build, Path log, String kind, String... more) throws IOException {
    return java(build.benchmark(LoadClient.ROLE), log, kind, List.of(more));
  }

  static RemoteClient java(List<String> program, Path log, String kind, List<String> more)
      throws IOException {
    List<String> command = new ArrayList<>(Workers.JAVA);
    command.addAll(program);
    command.add(kind);
    command.addAll(more);
    return new RemoteClient(log, command);
  }

  RemoteClient(Path log, List<String> command) throws IOException {
    this.log = log;
    process = new ProcessBuilder(command).redirectError(log.toFile()).start();
    Runtime.getRuntime().addShutdownHook(new Thread(process::destroyForcibly));
    answers = process.inputReader(StandardCharsets.UTF_8);
  }

  /** Measures; blocks until it is done. */
  Round round(String queue, int size, Duration time) throws IOException {
    try {
      OutputStream orders = process.getOutputStream();
      orders.write(
          "%s %d %d%n".formatted(queue, size, time.toMillis()).getBytes(StandardCharsets.UTF_8));
      orders.flush();
    } catch (IOException e) {
      throw ended(e);
    }
    for (String line = answers.readLine(); line != null; line = answers.readLine()) {
      String[] words = line.split(" ");
      if (words[0].equals(RESULT)) {
        return new Round(
            Long.parseLong(words[1]),
            Double.parseDouble(words[2]),
            Long.parseLong(words[3]),
            Long.parseLong(words[4]),
            Long.parseLong(words[5]),
            Stream.of(words).skip(6).map(Long::valueOf).toList());
      }
    }
    throw ended(null);
  }

  private IllegalStateException ended(@Nullable IOException cause) {
    return new IllegalStateException("a client has ended; see " + log, cause);
  }

  ProcessHandle process() {
    return process.toHandle();
  }

  @Override
  public void close() {
    process.destroy();
  }
}
