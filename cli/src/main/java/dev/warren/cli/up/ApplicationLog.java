package dev.warren.cli.up;

import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The log of the producer or of a worker. All of it goes to a file, which is begun anew at 10 MB
 * and with each stack; the one before it is kept. The terminal gets warnings and errors, or all if
 * asked. Thread-safe.
 */
final class ApplicationLog {

  private static final long MOST_CHARACTERS = 10_000_000;
  private static final int LAST_LINES = 30;

  /** Spring Boot's line: time, level, thread and logger, message. */
  private static final Pattern WARNING = Pattern.compile("\\S+ +(WARN|ERROR) .*? : (.+)");

  private final String name;
  private final Path path;
  private final Log log;
  private final boolean showsAll;
  private final Deque<String> last = new ArrayDeque<>();
  private PrintWriter file;
  private long written;

  ApplicationLog(String name, Path path, Log log, boolean showsAll) throws IOException {
    this.name = name;
    this.path = path;
    this.log = log;
    this.showsAll = showsAll;
    this.file = begin(path);
  }

  private static PrintWriter begin(Path path) throws IOException {
    Files.createDirectories(path.getParent());
    if (Files.exists(path)) {
      Files.move(
          path,
          path.resolveSibling(path.getFileName() + ".1"),
          StandardCopyOption.REPLACE_EXISTING);
    }
    return new PrintWriter(Files.newBufferedWriter(path), true);
  }

  /** Takes a line of the process. One that {@code isExpected} is only for the file. */
  synchronized void add(String line, boolean isExpected) {
    write(line);
    if (isExpected) {
      return;
    }
    if (showsAll) {
      log.line(name, line);
      return;
    }
    last.add(line);
    if (last.size() > LAST_LINES) {
      last.remove();
    }
    Matcher warning = WARNING.matcher(line);
    if (warning.matches()) {
      log.line(name, warning.group(1) + " " + warning.group(2));
    }
  }

  /** Shows the last lines, which say why a process has ended. */
  synchronized void showLast() {
    last.forEach(line -> log.line(name, line));
  }

  private void write(String line) {
    file.println(line);
    written += line.length() + 1;
    if (written > MOST_CHARACTERS) {
      written = 0;
      try {
        PrintWriter full = file;
        file = begin(path);
        full.close();
      } catch (IOException e) {
        log.say("cannot begin %s anew, so the old file grows: %s", path, e);
      }
    }
  }
}
