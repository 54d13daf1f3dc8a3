package dev.warren.benchmark;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/**
 * A built checkout of Warren: this one, or an earlier one that takes turns with it.
 *
 * @param root the checkout's folder
 */
record Build(Path root, boolean isEarlier) {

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
    Path jar = root.resolve("benchmark/target/warren-benchmark-app.jar");
    return List.of("-jar", isEarlier ? jar.toString() : Server.OWN_JAR, role);
  }

  /** The program of the producer. */
  List<String> producer() {
    return List.of("-jar", root.resolve("producer/target/warren-producer-app.jar").toString());
  }

  /** The producer's settings for a schema of its own in PostgreSQL. */
  Map<String, String> postgres(String url) {
    return postgres(url, name("warren"));
  }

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
