package dev.warren.cli.up;

import java.io.IOException;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.Consumer;
import java.util.regex.Pattern;

/**
 * The log of the stack's own broker: all of it goes to a file, and warnings and errors to the
 * terminal as well.
 */
final class BrokerLog implements Consumer<String>, AutoCloseable {

  /**
   * Lines of lower levels, the banner, details of messages, a new store's notice, and errors that
   * the client reports.
   */
  private static final Pattern QUIET =
      Pattern.compile(
          "^$|^ |\\[(debug|info|notice)\\]|\\] <[0-9.]*>  | Channel error on connection "
              + "| a channel exception |^epmd: .* partial packet|rebuilding indices from scratch");

  private final PrintWriter file;
  private final Log log;
  private volatile boolean isStarted;

  BrokerLog(Path path, Log log) throws IOException {
    Files.createDirectories(path.getParent());
    this.file = new PrintWriter(Files.newBufferedWriter(path, StandardCharsets.UTF_8), true);
    this.log = log;
  }

  /** Forgets an earlier start. */
  void starting() {
    isStarted = false;
  }

  /** Whether the broker has logged the end of its start. */
  boolean isStarted() {
    return isStarted;
  }

  @Override
  public void accept(String line) {
    file.println(line);
    if (line.contains("Server startup complete")) {
      isStarted = true;
    }
    if (!QUIET.matcher(line).find()) {
      log.line("broker", line);
    }
  }

  @Override
  public void close() {
    file.close();
  }
}
