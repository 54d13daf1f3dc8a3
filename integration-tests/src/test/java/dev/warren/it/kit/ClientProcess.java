package dev.warren.it.kit;

import java.io.File;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** A main class of these tests as a program of its own, on the class path of these tests. */
public final class ClientProcess extends AppProcess {

  private static final String QUIET = "-Dlogback.configurationFile=quiet-logback.xml";

  private ClientProcess(String name, List<String> program) {
    super(name, Stream.concat(Stream.of(QUIET), program.stream()).toList(), Map.of());
  }

  /** Starts a program. */
  public static ClientProcess start(Class<?> main, String... args) {
    return start(classPath -> classPath, main, args);
  }

  /**
   * Starts a program with a heap such as {@code 768m}, and with the compiler that is fast at AES.
   */
  public static ClientProcess startWithHeap(String heap, Class<?> main, String... args) {
    List<String> program =
        new ArrayList<>(
            List.of(
                "-Xmx" + heap,
                "-XX:TieredStopAtLevel=4",
                "-cp",
                System.getProperty("java.class.path"),
                main.getName()));
    program.addAll(List.of(args));
    return new ClientProcess(main.getSimpleName(), program);
  }

  /** Starts a program that needs only the libraries of the packaged worker, which is faster. */
  public static ClientProcess startPackaged(Class<?> main, String... args) {
    List<String> program = new ArrayList<>(AppProcess.main(main));
    program.addAll(List.of(args));
    return new ClientProcess(main.getSimpleName(), program);
  }

  /** Starts a program with another class path than that of these tests. */
  public static ClientProcess start(
      UnaryOperator<List<String>> classPath, Class<?> main, String... args) {
    List<String> own = List.of(System.getProperty("java.class.path").split(File.pathSeparator));
    List<String> program = new ArrayList<>();
    program.add("-cp");
    program.add(String.join(File.pathSeparator, classPath.apply(own)));
    program.add(main.getName());
    program.addAll(List.of(args));
    return new ClientProcess(main.getSimpleName(), program);
  }

  /** The lines of its output so far that begin with a word; without the word. */
  public List<String> lines(String word) {
    return linesAfter(word + " ").toList();
  }

  /** Waits until it prints a line that begins like that; returns the rest of it. */
  public String awaitLine(String beginning) {
    return Deadline.awaitValue(
        "a line '" + beginning + "'",
        Deadline.APP_START,
        () -> {
          boolean wasAlive = isAlive(); // first, because it may print the line and then end
          String rest = linesAfter(beginning).findFirst().orElse(null);
          if (rest == null && !wasAlive) {
            mustBeAlive();
          }
          return rest;
        });
  }

  private Stream<String> linesAfter(String beginning) {
    return log()
        .lines()
        .filter(line -> line.startsWith(beginning))
        .map(line -> line.substring(beginning.length()));
  }
}
