package dev.warren.cli.output;

import java.io.PrintWriter;
import java.time.Duration;
import java.util.Locale;

/**
 * The last line of a terminal, which is written anew while something takes long. Elsewhere it is
 * not shown. Thread-safe.
 */
public final class StatusLine {

  private static final String ERASE = "\r\u001b[K";
  private static final int BAR = 20;
  private static final int USUAL_WIDTH = 80;

  private final PrintWriter out;
  private final Terminal terminal;
  private String shown = "";

  /** Creates the line of the terminal that {@code out} writes to. */
  public StatusLine(PrintWriter out, Terminal terminal) {
    this.out = out;
    // A line that wraps cannot be erased.
    int width = terminal.width() == Integer.MAX_VALUE ? USUAL_WIDTH : terminal.width();
    boolean canErase = terminal.interactive() && !"dumb".equals(System.getenv("TERM"));
    this.terminal = new Terminal(canErase, width - 1, terminal.colours());
  }

  /** Returns a bar with its numbers; only the first number if the total is unknown, which is 0. */
  public static String bar(long done, long total) {
    if (total <= 0) {
      return String.valueOf(done);
    }
    int full = (int) (BAR * Math.max(0, Math.min(1, (double) done / total)));
    return "[" + "#".repeat(full) + "-".repeat(BAR - full) + "] " + done + "/" + total;
  }

  /** Returns the time since a reading of {@link System#nanoTime}, as {@code 1:05}. */
  public static String since(long began) {
    long seconds = Duration.ofNanos(System.nanoTime() - began).toSeconds();
    return String.format(Locale.ROOT, "%d:%02d", seconds / 60, seconds % 60);
  }

  /** Whether anybody sees the line. */
  public boolean isVisible() {
    return terminal.interactive();
  }

  /** Replaces the line's text. */
  public synchronized void show(String text) {
    String line = terminal.cut(SafeText.line(text));
    if (isVisible() && !line.equals(shown)) {
      shown = line;
      out.print(ERASE + line);
      out.flush();
    }
  }

  /** Writes text that stays, above the line. */
  public synchronized void above(String text) {
    out.println(shown.isEmpty() ? text : ERASE + text);
    out.print(shown);
    out.flush();
  }

  /** Erases the line, until it is shown again. */
  public void erase() {
    show("");
  }
}
