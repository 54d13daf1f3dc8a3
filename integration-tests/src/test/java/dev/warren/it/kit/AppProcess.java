package dev.warren.it.kit;

import dev.warren.cli.up.ExtractedJar;
import java.io.File;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/** One of Warren's applications as a JVM of its own; dead when it is closed. */
public abstract class AppProcess implements AutoCloseable {

  static final String JAVA = Path.of(System.getProperty("java.home"), "bin", "java").toString();

  /** A small heap on purpose: what a process takes must be bounded whatever comes in. */
  private static final String HEAP = "-Xmx192m";

  /** For {@link #classPath}: none. */
  static final Pattern NO_LIBRARIES = Pattern.compile("(?!)");

  private final LoggedProcess process;

  AppProcess(String name, List<String> program, Map<String, String> settings) {
    List<String> command = new ArrayList<>();
    command.add(JAVA);
    command.addAll(List.of(ShortLivedJvm.options(HEAP)));
    command.addAll(program);
    settings.forEach((property, value) -> command.add("--" + property + "=" + value));
    ProcessBuilder builder = new ProcessBuilder(command);
    // What a developer has set for himself must not steer the applications under test.
    builder
        .environment()
        .keySet()
        .removeIf(
            v -> v.startsWith("WARREN_") || v.startsWith("SPRING_") || v.equals("SERVER_PORT"));
    this.process = LoggedProcess.start(name, builder);
    ClassCosts.countStart("JVM");
  }

  /** The options and the jar of a packaged application. */
  static List<String> jar(AppJar app) {
    ExtractedJar code = AppCode.of(app);
    List<String> words = new ArrayList<>(code.jvmOptions());
    words.addAll(List.of("-jar", code.jar().toString()));
    return words;
  }

  /** A main class of these tests, with the packaged worker as a library. */
  static List<String> main(Class<?> main) {
    return main(main, NO_LIBRARIES);
  }

  /** As above, with those libraries of these tests whose names match. */
  static List<String> main(Class<?> main, Pattern libraries) {
    List<String> words = new ArrayList<>(AppCode.of(AppJar.WORKER).jvmOptions());
    words.addAll(List.of("-cp", classPath(libraries), main.getName()));
    return words;
  }

  /** The packaged worker, the classes of these tests, and those of their libraries that match. */
  static String classPath(Pattern libraries) {
    List<String> classPath = new ArrayList<>();
    classPath.add(AppCode.of(AppJar.WORKER).jar().toString());
    classPath.add(ProjectFiles.module("integration-tests/target/test-classes").toString());
    for (String own : System.getProperty("java.class.path").split(File.pathSeparator)) {
      if (libraries.matcher(Path.of(own).getFileName().toString()).matches()) {
        classPath.add(own);
      }
    }
    return String.join(File.pathSeparator, classPath);
  }

  /** Its process id. */
  public long pid() {
    return process.pid();
  }

  /** Whether the process is there. */
  public boolean isAlive() {
    return process.isAlive();
  }

  /** All that it has logged so far. */
  public String log() {
    return process.log();
  }

  /** Fails with the log's end if the process has ended. */
  void mustBeAlive() {
    process.mustBeAlive();
  }

  /** Ends it as a crash does. */
  public void kill9() {
    Signals.send(Signals.KILL, pid());
    process.awaitExit(Deadline.APP_STOP);
  }

  /** Calls back as soon as it has ended, on a thread of the kit's. */
  public void whenEnded(Runnable action) {
    process.whenEnded(action);
  }

  /** Asks it to end; returns at once. */
  public void sigterm() {
    Signals.send(Signals.TERM, pid());
  }

  /** Stops it in its tracks. */
  public void sigstop() {
    Signals.send(Signals.STOP, pid());
  }

  /** Sends a signal, such as STOP, to the processes that it has started. */
  public void signalDescendants(String signal) {
    for (ProcessHandle one : ProcessHandle.of(pid()).orElseThrow().descendants().toList()) {
      try {
        Signals.send(signal, one.pid());
      } catch (IllegalStateException e) {
        if (one.isAlive()) {
          throw e;
        }
      }
    }
  }

  /** Lets it go on. */
  public void sigcont() {
    Signals.send(Signals.CONT, pid());
  }

  /** Waits for its end; the exit code is 128 + n after signal n. */
  public int awaitExit() {
    return awaitExit(Deadline.APP_STOP);
  }

  /** As {@link #awaitExit()}, with another limit. */
  public int awaitExit(Duration limit) {
    return process.awaitExit(limit);
  }

  @Override
  public void close() {
    process.destroyTree();
  }

  /** What to start an application with. */
  public abstract static class Spec<S extends Spec<S>> {

    final Map<String, String> settings = new LinkedHashMap<>();
    final List<String> jvmOptions = new ArrayList<>();

    Spec(String uri) {
      set("spring.rabbitmq.addresses", uri);
    }

    /** Sets one of the application's properties. */
    public S set(String property, Object value) {
      settings.put(property, String.valueOf(value));
      return self();
    }

    /** Starts its JVM with these options as well. */
    public S jvm(String... options) {
      jvmOptions.addAll(List.of(options));
      return self();
    }

    /** Makes this the queue of all tasks. */
    public S queue(String name) {
      return set("warren.default-queue", name);
    }

    /** Makes this the queue of all tasks, in which at most so many wait. */
    public S queue(String name, int maxLength) {
      return queue(name).set("warren.queues." + name + ".max-length", maxLength);
    }

    /** Starts the process and does not wait. */
    public abstract AppProcess start();

    /** Starts the application in this JVM instead, and waits until it takes tasks. */
    public abstract EmbeddedApp startEmbedded();

    abstract S self();
  }
}
