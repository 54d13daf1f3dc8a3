package dev.warren.it.kit;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** {@code ./warren up} in a folder, without the script that starts it. */
public final class StackLauncher implements AutoCloseable {

  private final LoggedProcess process;

  private StackLauncher(LoggedProcess process) {
    this.process = process;
  }

  /** Makes a folder look like a checkout in which everything is built. */
  public static Path checkout(Path folder) throws IOException {
    for (AppJar jar : List.of(AppJar.PRODUCER, AppJar.WORKER)) {
      Path link = folder.resolve(jar.path());
      Files.createDirectories(link.getParent());
      Files.createSymbolicLink(link, jar.file());
    }
    Files.createDirectories(folder.resolve(".warren"));
    Files.createFile(folder.resolve(".warren/built"));
    return folder;
  }

  /** Starts a stack and does not wait. */
  public static StackLauncher start(Path checkout, String... options) {
    List<String> command = new ArrayList<>();
    command.add(AppProcess.JAVA);
    command.add("-Dwarren.checkout=" + checkout);
    command.addAll(List.of("-jar", AppJar.CLI.file().toString(), "up"));
    command.addAll(List.of(options));
    ProcessBuilder builder = new ProcessBuilder(command);
    builder.environment().put("JAVA_TOOL_OPTIONS", String.join(" ", ShortLivedJvm.options()));
    return new StackLauncher(LoggedProcess.start("up", builder));
  }

  /** The launcher's process id. */
  public long pid() {
    return process.pid();
  }

  /** All that it has printed so far. */
  public String log() {
    return process.log();
  }

  /** Waits until it has printed a text. */
  public void awaitLine(String text) {
    awaitLine(text, 1);
  }

  /** Waits until it has printed a text so many times. */
  public void awaitLine(String text, int times) {
    Deadline.await(
        "'" + text + "' is printed " + times + " times",
        Deadline.APP_START,
        () -> {
          boolean printed = log().lines().filter(line -> line.contains(text)).count() >= times;
          if (!printed) {
            process.mustBeAlive();
          }
          return printed;
        });
  }

  /** Kills the latest process of a name, with all that it started. */
  public void kill9(String name) {
    Matcher starts = Pattern.compile(name + " is starting \\(pid (\\d+)\\)").matcher(log());
    long pid = 0;
    while (starts.find()) {
      pid = Long.parseLong(starts.group(1));
    }
    ProcessHandle process = ProcessHandle.of(pid).orElseThrow();
    process.descendants().forEach(ProcessHandle::destroyForcibly);
    process.destroyForcibly();
  }

  /** Kills the launcher itself. */
  public void kill9() {
    Signals.send(Signals.KILL, pid());
  }

  /** Asks it to stop; returns at once. */
  public void sigterm() {
    Signals.send(Signals.TERM, pid());
  }

  /** Waits for its end; returns the exit code. */
  public int awaitExit() {
    return process.awaitExit(Deadline.APP_STOP);
  }

  @Override
  public void close() {
    if (process.isAlive()) {
      sigterm();
      awaitExit();
    }
  }
}
