package dev.warren.worker.log;

import dev.warren.wire.LogLine;
import dev.warren.worker.outcome.Outcome;
import dev.warren.worker.outcome.SecretTexts;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;

/** The latest lines that one attempt has logged: at most 200 lines and 32 kB. Thread-safe. */
public final class TaskLog {

  static final int MOST_LINES = 200;
  static final int MOST_BYTES = 32 * 1024;

  private static final int LONGEST_TEXT = 8_000;
  private static final int LONGEST_NAME = 200;

  private final Deque<LogLine> lines = new ArrayDeque<>(0); // most tasks log nothing
  private final SecretTexts secrets = SecretTexts.ofThisThread(); // the task's thread creates this
  private long last;
  private int bytes;

  /** Adds a line, and drops the oldest ones beyond the limits. A long text is cut. */
  synchronized void add(long at, String level, String logger, String text) {
    LogLine line =
        new LogLine(
            ++last,
            at,
            level,
            Outcome.text(logger, LONGEST_NAME),
            Outcome.text(secrets.hideIn(text), LONGEST_TEXT));
    lines.add(line);
    bytes += bytes(line);
    while (lines.size() > MOST_LINES || bytes > MOST_BYTES) {
      bytes -= bytes(lines.remove());
    }
  }

  private static int bytes(LogLine line) {
    return line.text().getBytes(StandardCharsets.UTF_8).length
        + line.logger().getBytes(StandardCharsets.UTF_8).length;
  }

  synchronized List<LogLine> lines() {
    return List.copyOf(lines);
  }
}
