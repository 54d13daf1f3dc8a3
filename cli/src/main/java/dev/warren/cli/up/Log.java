package dev.warren.cli.up;

import dev.warren.cli.output.SafeText;
import dev.warren.cli.output.StatusLine;
import dev.warren.cli.output.Terminal;
import java.io.PrintStream;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Locale;
import java.util.Timer;
import java.util.TimerTask;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;

/** The launcher's output: each line begins with the name of its process. Thread-safe. */
final class Log {

  private static final int[] WORKER_COLOURS = {32, 33, 35, 36, 31};

  private static final Duration REFRESH = Duration.ofMillis(250);
  private static final Duration REMINDER = Duration.ofSeconds(15);

  private final PrintStream out;
  private final Terminal terminal;
  private final StatusLine status;

  Log(PrintStream out, Terminal terminal) {
    this.out = out;
    this.terminal = terminal;
    this.status = new StatusLine(new PrintWriter(out, true, StandardCharsets.UTF_8), terminal);
  }

  /**
   * Shows what takes long, with the time that has passed: in the last line of a terminal, and
   * elsewhere in a line every 15 s.
   *
   * @param words are read on another thread
   * @return ends the phase
   */
  Runnable phase(Supplier<String> words) {
    long began = System.nanoTime();
    long period = (status.isVisible() ? REFRESH : REMINDER).toMillis();
    Timer timer = new Timer("phase", true);
    AtomicBoolean isOver = new AtomicBoolean();
    timer.schedule(
        new TimerTask() {
          @Override
          public void run() {
            String text = StatusLine.since(began) + "  " + words.get();
            synchronized (status) {
              if (isOver.get()) {
                return;
              }
              if (status.isVisible()) {
                status.show(text);
              } else {
                line("warren", text);
              }
            }
          }
        },
        period,
        period);
    return () -> {
      timer.cancel();
      isOver.set(true);
      status.erase();
    };
  }

  /** Writes a line of the launcher itself. */
  void say(String format, Object... arguments) {
    line("warren", String.format(Locale.ROOT, format, arguments));
  }

  /** Writes a line of a process. */
  void line(String name, String text) {
    status.above(prefix(name) + SafeText.lines(text));
  }

  /** Writes text without a prefix. */
  void text(String text) {
    status.above(text);
  }

  /** Whether nobody reads the output any more. */
  boolean isClosed() {
    return out.checkError();
  }

  private String prefix(String name) {
    String padded = String.format(Locale.ROOT, "%-9s |", name);
    return terminal.colours()
        ? "\u001b[" + colour(name) + "m" + padded + "\u001b[0m "
        : padded + " ";
  }

  private static int colour(String name) {
    if (name.startsWith("worker-")) {
      int number = Integer.parseInt(name.substring("worker-".length()));
      return WORKER_COLOURS[(number - 1) % WORKER_COLOURS.length];
    }
    return switch (name) {
      case "warren" -> 1;
      case "producer" -> 34;
      default -> 90;
    };
  }
}
