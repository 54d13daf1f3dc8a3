package dev.warren.benchmark;

import com.zaxxer.hikari.HikariDataSource;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.logging.LogLevel;
import org.springframework.boot.logging.LoggingSystem;

/** The arguments of a benchmark, each {@code --name=value}. */
record Arguments(Map<String, String> values) {

  /** The variable that has the URI of the broker. */
  private static final String BROKER = "WARREN_BROKER";

  static Arguments of(List<String> all) {
    Map<String, String> values = new LinkedHashMap<>();
    for (String argument : all) {
      String[] pair = argument.split("=", 2);
      if (pair.length != 2 || !pair[0].startsWith("--")) {
        throw new IllegalArgumentException("--name=value is expected: " + argument);
      }
      if (pair[0].equals("--broker")) {
        throw new IllegalArgumentException("the broker's URI is expected in " + BROKER);
      }
      values.put(pair[0].substring(2), pair[1]);
    }
    return new Arguments(values);
  }

  /** Returns a copy in which one argument has this value. */
  Arguments with(String name, String value) {
    Map<String, String> changed = new LinkedHashMap<>(values);
    changed.put(name, value);
    return new Arguments(changed);
  }

  @Nullable String text(String name) {
    return values.get(name);
  }

  String text(String name, String otherwise) {
    return values.getOrDefault(name, otherwise);
  }

  int number(String name, int otherwise) {
    return Integer.parseInt(values.getOrDefault(name, String.valueOf(otherwise)));
  }

  /** Values with commas between them. */
  List<String> list(String name, String otherwise) {
    return List.of(text(name, otherwise).split(","));
  }

  /** The process whose id an argument has, if it is on this machine. */
  List<ProcessHandle> processes(String name) {
    String pid = values.get(name);
    return pid == null ? List.of() : ProcessHandle.of(Long.parseLong(pid)).stream().toList();
  }

  /** An AMQP URI. It is no argument, because every user of the machine can read arguments. */
  String broker() {
    String value = System.getenv(BROKER);
    if (value == null) {
      throw new IllegalArgumentException(BROKER + " is not set; see benchmark/run");
    }
    return value;
  }

  /** Returns a pool for the database of {@code --postgres}, which connects at its first use. */
  HikariDataSource database(int connections) {
    // Without Spring, Logback would write each debug line of the libraries.
    LoggingSystem.get(getClass().getClassLoader()).setLogLevel(null, LogLevel.WARN);
    HikariDataSource database = new HikariDataSource();
    database.setJdbcUrl(text("postgres", ""));
    database.setMaximumPoolSize(connections);
    return database;
  }

  private Path libraries() {
    return Path.of(text("libraries", ""));
  }

  /** The build of the project. */
  Build build() {
    return new Build(root(), false, libraries());
  }

  /** The build that {@code --before} names, if any, and the build of the project. */
  List<Build> builds() {
    String before = text("before");
    return before == null
        ? List.of(build())
        : List.of(new Build(Path.of(before), true, libraries()), build());
  }

  /** The command that runs one of the benchmark's Python scripts. */
  List<String> python(String script, String argument) {
    Path file = root().resolve("benchmark/src/main/python").resolve(script);
    return List.of(text("python", "python3"), "-B", file.toString(), argument);
  }

  /** Where the project is. */
  Path root() {
    return Path.of(values.getOrDefault("root", ""));
  }
}
