package dev.warren.process;

import dev.warren.wire.codec.OneLine;
import java.io.IOException;
import java.io.Reader;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.function.Consumer;

/**
 * Reads a process's output to its end and keeps the last lines. Memory is bounded, whatever the
 * process writes: a huge line comes in parts, and only the beginnings of {@value #KEPT} lines are
 * kept. Characters that control a terminal are replaced. Thread-safe.
 */
public final class LastLines {

  static final int KEPT = 20;
  static final int LONGEST = 2_000;
  static final int MAX_PART = 1 << 20;

  private final Deque<String> lines = new ArrayDeque<>(); // guarded by this

  /**
   * Reads until the end; blocks.
   *
   * @param each called with every line
   */
  public void readAll(Reader output, Consumer<String> each) throws IOException {
    StringBuilder line = new StringBuilder();
    char[] buffer = new char[4_096];
    for (int count = output.read(buffer); count >= 0; count = output.read(buffer)) {
      for (int i = 0; i < count; i++) {
        if (buffer[i] == '\n') {
          each.accept(taken(line));
        } else {
          if (line.length() >= MAX_PART && !Character.isLowSurrogate(buffer[i])) {
            each.accept(taken(line));
          }
          line.append(buffer[i]);
        }
      }
    }
    if (!line.isEmpty()) {
      each.accept(taken(line));
    }
  }

  private static String taken(StringBuilder line) {
    String text = OneLine.clean(line.toString().stripTrailing());
    line.setLength(0);
    return text;
  }

  /** Keeps a line, and drops the oldest one if there are too many. */
  public synchronized void remember(String line) {
    if (lines.size() == KEPT) {
      lines.removeFirst();
    }
    lines.addLast(line.substring(0, Math.min(line.length(), LONGEST)));
  }

  /** The kept lines, the oldest first. */
  @Override
  public synchronized String toString() {
    return String.join("\n", lines);
  }
}
