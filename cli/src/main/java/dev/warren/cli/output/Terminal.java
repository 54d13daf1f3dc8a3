package dev.warren.cli.output;

import java.io.Console;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * What is known about standard output or standard error.
 *
 * @param interactive whether it is a terminal
 * @param width its width in characters; unlimited if it is no terminal
 * @param colours whether to use colours; not if {@code NO_COLOR} is set
 */
public record Terminal(boolean interactive, int width, boolean colours) {

  private static final Map<Integer, Terminal> KNOWN = new ConcurrentHashMap<>();

  /** Returns the terminal of standard output. */
  public static Terminal current() {
    return KNOWN.computeIfAbsent(1, Terminal::find);
  }

  /** Returns the terminal of standard error. */
  public static Terminal ofErrors() {
    return KNOWN.computeIfAbsent(2, Terminal::find);
  }

  /** Whether somebody can read a question and type the answer. */
  public static boolean canAsk() {
    return current().interactive() || (isTerminal(0) && isTerminal(2));
  }

  /** Returns a text that fits into a line. */
  String cut(String text) {
    return text.codePointCount(0, text.length()) <= width
        ? text
        : text.substring(0, text.offsetByCodePoints(0, Math.max(0, width - 1))) + "…";
  }

  private static Terminal find(int descriptor) {
    if (!isTerminal(descriptor)) {
      return new Terminal(false, Integer.MAX_VALUE, false);
    }
    String noColour = System.getenv("NO_COLOR");
    return new Terminal(true, columns(), noColour == null || noColour.isEmpty());
  }

  /** Java's own console exists only if both input and output are a terminal. */
  private static boolean isTerminal(int descriptor) {
    String given = System.getProperty("warren.terminal");
    if (given != null) {
      return Boolean.parseBoolean(given);
    }
    try {
      Path link = Path.of("/proc/self/fd/" + descriptor);
      if (Files.isSymbolicLink(link)) {
        return Files.readSymbolicLink(link).toString().matches("/dev/(pts/|tty|console).*");
      }
      Process test = new ProcessBuilder("sh", "-c", "test -t " + descriptor).inheritIO().start();
      return test.onExit().join().exitValue() == 0;
    } catch (IOException e) {
      Console console = System.console(); // Windows
      return console != null && console.isTerminal();
    }
  }

  private static int columns() {
    String columns = System.getProperty("warren.columns");
    if (columns == null) {
      try {
        Process stty = new ProcessBuilder("sh", "-c", "stty size </dev/tty").start();
        String size = new String(stty.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        columns = size.strip().replaceFirst(".* ", "");
      } catch (IOException e) {
        columns = "";
      }
    }
    return columns.matches("[1-9]\\d{0,4}") ? Integer.parseInt(columns) : Integer.MAX_VALUE;
  }
}
