package dev.warren.process;

import dev.warren.concurrent.Threads;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.OutputStream;
import java.io.Reader;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One worker process. Its output is logged here, line by line.
 *
 * <p>The process ends with this JVM, however this JVM ends. A shutdown hook kills the process. The
 * process also halts by itself when its standard input ends, which is a pipe from this JVM.
 * Thread-safe.
 */
final class WorkerProcess {

  private static final Logger log = LoggerFactory.getLogger(WorkerProcess.class);

  /** The output of the processes: their own logs, and everything that tasks print. */
  private static final Logger output = LoggerFactory.getLogger("dev.warren.pool.output");

  private static final int LAST_WORDS_MILLIS = 500;

  private static final Set<Process> ALL = ConcurrentHashMap.newKeySet();

  static {
    Runtime.getRuntime()
        .addShutdownHook(
            new Thread(() -> ALL.forEach(Process::destroyForcibly), "warren-pool-exit"));
  }

  private final Process process;
  private final CompletableFuture<Void> exit;
  private final LastLines last = new LastLines();
  private final CompletableFuture<Void> ready = new CompletableFuture<>();
  private final CompletableFuture<Void> outputEnd = new CompletableFuture<>();

  private volatile boolean late;

  private WorkerProcess(Process process) {
    this.process = process;
    this.exit = Threads.exitOf(process);
  }

  static WorkerProcess start(JvmCommand command, ProcessOrders orders) throws IOException {
    Path arguments = Files.createTempFile("warren-process-", ".args"); // only for its owner
    Process process;
    try {
      ProcessBuilder builder = new ProcessBuilder(command.words(arguments));
      builder.environment().keySet().removeAll(JvmCommand.VARIABLES);
      process = builder.redirectErrorStream(true).start();
    } catch (IOException | RuntimeException e) {
      Files.delete(arguments);
      throw e;
    }
    ALL.add(process);
    WorkerProcess owned = new WorkerProcess(process);
    owned.exit.thenRun(() -> ALL.remove(process));
    CompletableFuture.anyOf(owned.ready, owned.exit).thenRun(arguments.toFile()::delete);
    String line = command.inherit(orders).toLine();
    Threads.perJob("warren-pool-process-" + process.pid()).execute(() -> owned.attend(line));
    return owned;
  }

  /** Completes when the process is ready to take tasks; never if the process ends before that. */
  CompletableFuture<Void> ready() {
    return ready;
  }

  boolean isReady() {
    return ready.isDone();
  }

  /** Completes with the exit code when the process has ended and its last output was read. */
  CompletableFuture<Integer> end() {
    return exit.thenCompose( // a child of the process may keep its output open
            gone -> outputEnd.completeOnTimeout(null, LAST_WORDS_MILLIS, TimeUnit.MILLISECONDS))
        .thenApply(heard -> process.exitValue());
  }

  /** Asks the process to end. {@link Process#destroy} would close its standard input as well. */
  void terminate() {
    process.toHandle().destroy();
  }

  void kill() {
    process.toHandle().destroyForcibly(); // Process.destroyForcibly would drop unread output
  }

  /** Kills the process because it was not ready in time. */
  void killAsLate() {
    late = true;
    kill();
  }

  boolean isLate() {
    return late;
  }

  /**
   * The reason why the process ended, from its last lines. These begin where an application
   * explains its failure, if it does.
   */
  String lastOutput() {
    String words = last.toString();
    int description = words.lastIndexOf("\nDescription:");
    int refusal = words.lastIndexOf("Warren does not start: ");
    return words.substring(Math.max(0, Math.max(description, refusal))).strip();
  }

  @Override
  public String toString() {
    return "worker process " + process.pid();
  }

  private void attend(String orders) {
    try {
      OutputStream input = process.getOutputStream(); // stays open for as long as this JVM lives
      input.write((orders + "\n").getBytes(StandardCharsets.UTF_8));
      input.flush();
    } catch (IOException e) {
      log.debug(
          "Failed to send the settings to {}", this, e); // it has ended; its last output says why
    }
    try (Reader output =
        new InputStreamReader(process.getInputStream(), Charset.defaultCharset())) {
      last.readAll(output, this::heard);
    } catch (IOException e) {
      log.debug("Failed to read the output of {}", this, e);
    } finally {
      outputEnd.complete(null);
    }
  }

  private void heard(String line) {
    if (line.equals(ProcessOrders.READY)) {
      ready.complete(null);
    } else if (!line.isEmpty()) {
      last.remember(line);
      output.info("{}: {}", this, line);
    }
  }
}
