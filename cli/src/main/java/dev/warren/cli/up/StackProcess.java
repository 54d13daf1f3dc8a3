package dev.warren.cli.up;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * A process of the stack, in a process group of its own, so that Ctrl-C reaches the launcher only.
 *
 * <p>A guard in the group waits on a pipe to the launcher. The pipe closes when the launcher
 * requests a stop or dies. The guard then sends SIGTERM, and after {@link #STOP_LIMIT} seconds
 * SIGKILL to the whole group. So a process never outlives its launcher.
 */
final class StackProcess {

  /** Longer than the 30 s in which a worker finishes its tasks. */
  static final int STOP_LIMIT = 40;

  private static final String GUARD =
      """
      exec 3<&0 </dev/null
      (
        trap '' HUP INT TERM
        exec >/dev/null 2>&1
        read -r line <&3
        if [ "$1" = group ]; then kill -s TERM -- "-$$"; else kill -s TERM "$$"; fi
        n=0
        while kill -s 0 "$$" && [ "$n" -lt "$2" ]; do sleep 0.1; n=$((n + 1)); done
        kill -s KILL -- "-$$"
      ) &
      exec 3<&-
      shift 2
      exec "$@"
      """;

  private final Process process;
  private final Thread reader;

  private StackProcess(Process process, Thread reader) {
    this.process = process;
    this.reader = reader;
  }

  /** What to start. */
  record Launch(List<String> command, Map<String, String> environment, boolean isWrapped) {}

  /**
   * Starts a process.
   *
   * @param name names the thread that reads its output
   * @param output receives each line of standard output and standard error
   */
  static StackProcess start(String name, Launch launch, Consumer<String> output) {
    List<String> command = new ArrayList<>(newSession());
    command.addAll(
        List.of(
            "sh",
            "-c",
            GUARD,
            "warren-guard",
            launch.isWrapped() ? "group" : "process",
            String.valueOf(STOP_LIMIT * 10)));
    command.addAll(launch.command());
    ProcessBuilder builder = new ProcessBuilder(command).redirectErrorStream(true);
    builder.environment().clear();
    builder.environment().putAll(launch.environment());
    try {
      Process process = builder.start();
      Thread reader = new Thread(() -> read(process, output), name + "-output");
      reader.setDaemon(true);
      reader.start();
      return new StackProcess(process, reader);
    } catch (IOException e) {
      throw new UncheckedIOException("cannot start " + name, e);
    }
  }

  /** Returns the command that starts another one as the leader of a process group. */
  private static List<String> newSession() {
    return Machine.find("setsid")
        .map(setsid -> List.of(setsid.toString()))
        .orElse(List.of("perl", "-e", "use POSIX; POSIX::setsid(); exec @ARGV or die \"$!\\n\""));
  }

  private static void read(Process process, Consumer<String> output) {
    try (BufferedReader lines = process.inputReader(StandardCharsets.UTF_8)) {
      for (String line = lines.readLine(); line != null; line = lines.readLine()) {
        output.accept(line);
      }
    } catch (IOException e) {
      output.accept("(its output is lost: " + e.getMessage() + ")");
    }
  }

  long pid() {
    return process.pid();
  }

  boolean isAlive() {
    return process.isAlive();
  }

  /** Asks the process to stop; returns at once. What is left of its group ends with it. */
  void stop() {
    try {
      process.getOutputStream().close();
    } catch (IOException e) {
      process.destroy(); // the guard is gone
    }
  }

  /** Kills the process and its group. */
  void kill() {
    process.destroyForcibly();
    stop();
  }

  /** Waits for the end and the last lines. Returns whether the process has ended in time. */
  boolean await(int seconds) throws InterruptedException {
    boolean ended = process.waitFor(seconds, TimeUnit.SECONDS);
    if (ended) {
      stop();
      reader.join(1000);
    }
    return ended;
  }

  /** Returns the exit status of a process that has ended. */
  int exitStatus() {
    return process.exitValue();
  }

  /** Describes how the process ended; null while it is alive. */
  @Nullable String end() {
    if (process.isAlive()) {
      return null;
    }
    int status = process.exitValue();
    return switch (status) {
      case 137 -> "killed by SIGKILL";
      case 143 -> "killed by SIGTERM";
      case 139 -> "killed by SIGSEGV";
      default -> status > 128 ? "killed by signal " + (status - 128) : "with exit status " + status;
    };
  }
}
