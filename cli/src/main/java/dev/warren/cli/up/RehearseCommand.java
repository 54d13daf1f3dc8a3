package dev.warren.cli.up;

import dev.warren.cli.exit.CliException;
import dev.warren.cli.exit.ExitCode;
import dev.warren.cli.output.SafeText;
import java.io.BufferedReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/**
 * {@code warren rehearse}: starts an application so that it only rehearses, and prints its
 * findings.
 */
@Command(
    name = "rehearse",
    mixinStandardHelpOptions = true,
    sortOptions = false,
    description = "Says what a new build would do to the unfinished stored tasks.",
    footer = {
      "",
      "The application starts with its own settings, takes no task and begins no step.",
      "Its beans do start, and the code of durable tasks outside steps does run.",
      "  warren rehearse shop.jar -- --spring.profiles.active=production",
      "",
      "Exit codes: 0 safe, 1 not safe, 2 wrong usage, 4 timed out, 7 not rehearsed."
    })
public final class RehearseCommand implements Callable<Integer> {
  /** The worker begins each line of its report with this. */
  private static final String MARK = "[rehearsal] ";

  private static final int LAST_LINES = 40;

  @Parameters(
      index = "0",
      paramLabel = "JAR",
      description = "A Spring Boot application with a worker")
  private Path jar;

  @Parameters(index = "1..*", paramLabel = "SETTING", description = "--NAME=VALUE, after --")
  private List<String> settings = List.of();

  @Option(
      names = "--broker",
      paramLabel = "URI",
      description =
          "amqp://user:password@host:port/vhost. Default: WARREN_BROKER, or the application's")
  private @Nullable String broker;

  @Option(names = "--timeout", paramLabel = "DURATION", description = "Default: 30m")
  private Duration timeout = Duration.ofMinutes(30);

  @Spec private CommandSpec spec;

  @Override
  public Integer call() throws IOException, InterruptedException {
    if (!Files.isRegularFile(jar)) {
      throw CliException.usage("there is no file " + jar + "; build the application first");
    }

    Process process = application().start();
    Thread stop = new Thread(process::destroyForcibly);
    Runtime.getRuntime().addShutdownHook(stop);
    CompletableFuture<Boolean> inTime =
        process
            .onExit()
            .thenApply(ended -> true)
            .completeOnTimeout(false, timeout.toMillis(), TimeUnit.MILLISECONDS);
    var _ = inTime.thenRun(process.toHandle()::destroyForcibly);
    Deque<String> last = new ArrayDeque<>();
    boolean hasReported = report(process, last);
    int exitCode = process.waitFor();
    Runtime.getRuntime().removeShutdownHook(stop);
    if (hasReported) {
      return exitCode;
    }
    last.forEach(line -> spec.commandLine().getErr().println(SafeText.lines(line)));
    throw inTime.join()
        ? new CliException(
            ExitCode.UNAVAILABLE,
            "the application has ended without a rehearsal; its last output is above")
        : new CliException(
            ExitCode.TIMED_OUT,
            "the application has not rehearsed in time; enable its worker, or raise --timeout");
  }

  private ProcessBuilder application() {
    List<String> command = new ArrayList<>(List.of(Machine.java(), "-jar", jar.toString()));
    command.addAll(Applications.requireSettings(settings));
    command.add("--warren.worker.rehearse=only");
    ProcessBuilder builder = new ProcessBuilder(command).redirectErrorStream(true);
    // The running release may have the application's ports.
    builder.environment().putAll(Map.of("SERVER_PORT", "0", "MANAGEMENT_SERVER_PORT", "0"));
    String uri = broker != null ? broker : System.getenv("WARREN_BROKER");
    if (uri != null && !uri.isBlank()) { // not as a word of the command, which other users can read
      builder.environment().put("SPRING_RABBITMQ_ADDRESSES", GivenBroker.normalized(uri.strip()));
    }
    return builder;
  }

  /** Prints the report, keeps the last other lines, and returns whether there was a report. */
  private boolean report(Process process, Deque<String> last) throws IOException {
    boolean hasReported = false;
    try (BufferedReader output = process.inputReader()) {
      for (String line = output.readLine(); line != null; line = output.readLine()) {
        if (line.startsWith(MARK)) {
          hasReported = true;
          spec.commandLine().getOut().println(SafeText.lines(line.substring(MARK.length())));
        } else {
          last.addLast(line);
          if (last.size() > LAST_LINES) {
            last.removeFirst();
          }
        }
      }
    }
    return hasReported;
  }
}
