package dev.warren.benchmark;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A built checkout of Warren: this one, or an earlier one that takes turns with it.
 *
 * @param root the checkout's folder
 * @param libraries where {@code benchmark/run} has unpacked the jars that are not Warren's
 */
record Build(Path root, boolean isEarlier, Path libraries) {

  /** The name of a queue, a schema or a file that belongs to this build alone. */
  String name(String common) {
    return isEarlier ? common + "_before" : common;
  }

  /** The title of a side. */
  String title(String common) {
    return isEarlier ? common + " (before)" : common;
  }

  /** The program that has the benchmark's clients and workers, in one of its roles. */
  List<String> benchmark(String role) {
    return isEarlier
        ? program(role, "benchmark", Stream.of())
        : List.of("-jar", Server.OWN_JAR, role);
  }

  /** As above, with the engine. */
  List<String> application(String role) {
    return program(
        role,
        "application",
        Stream.of("engine/target/classes", "starters/engine/src/main/resources"));
  }

  /**
   * Runs this benchmark's code on the classes of this build, so that all builds get the same load.
   */
  private List<String> program(String role, String folder, Stream<String> more) {
    String warren =
        Stream.concat(
                Stream.of("common", "worker", "jdbc").map(module -> module + "/target/classes"),
                more)
            .map(path -> root.resolve(path).toString())
            .collect(Collectors.joining(":"));
    return List.of(
        "-cp", warren + ":" + libraries.resolve(folder + "/*"), Benchmark.class.getName(), role);
  }

  /** The program of the producer. */
  List<String> producer() {
    return List.of("-jar", root.resolve("producer/target/warren-producer-app.jar").toString());
  }

  /** The producer's settings for a schema of its own in PostgreSQL. */
  static Map<String, String> postgres(String url, String schema) {
    return Map.of(
        "spring.datasource.url",
        url,
        "spring.datasource.hikari.schema",
        schema,
        "spring.flyway.schemas",
        schema);
  }
}
