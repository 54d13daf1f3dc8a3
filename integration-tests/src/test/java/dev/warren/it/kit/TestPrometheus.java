package dev.warren.it.kit;

import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Assumptions;
import tools.jackson.databind.JsonNode;

/**
 * An installed Prometheus that scrapes and evaluates every second. Rules wait for a second instead
 * of minutes before they fire.
 */
public final class TestPrometheus implements AutoCloseable {

  private final LoggedProcess process;
  private final Rest rest;

  private TestPrometheus(LoggedProcess process, Rest rest) {
    this.process = process;
    this.rest = rest;
  }

  /** Whether the program is on the path. */
  public static boolean isInstalled() {
    return Stream.of(System.getenv("PATH").split(File.pathSeparator))
        .anyMatch(folder -> new File(folder, "prometheus").canExecute());
  }

  /** Skips the test if the program is missing; with the environment's {@code CI=true}, fails it. */
  public static void require() {
    if (!isInstalled()) {
      String message = "NO PROMETHEUS IS INSTALLED: dashboard and alerts were not tried";
      System.err.println("[kit] " + message);
      Assumptions.assumeTrue("true".equals(System.getenv("CI")), message);
      throw new IllegalStateException(message);
    }
  }

  /**
   * Starts one.
   *
   * @param rules a file with alerts
   * @param targets what to scrape, as {@code host:port/path}
   */
  public static TestPrometheus start(Path rules, List<String> targets) {
    try {
      Path folder = LoggedProcess.folder().resolve(TestBroker.uniqueName("prometheus"));
      Files.createDirectories(folder);
      Files.writeString(
          folder.resolve("rules.yml"),
          Files.readString(rules).replaceAll("\\n( +)for: \\w+", "\n$1for: 1s"));
      Files.writeString(folder.resolve("prometheus.yml"), configuration(targets));
      int port = FreePort.next();
      LoggedProcess process =
          LoggedProcess.start(
              "prometheus",
              new ProcessBuilder(
                  "prometheus",
                  "--config.file=" + folder.resolve("prometheus.yml"),
                  "--storage.tsdb.path=" + folder.resolve("data"),
                  "--web.listen-address=127.0.0.1:" + port));
      TestPrometheus started = new TestPrometheus(process, new Rest("http://127.0.0.1:" + port));
      Deadline.await(
          "Prometheus is ready",
          Deadline.APP_START,
          () -> {
            process.mustBeAlive();
            return started.rest.answers("/-/ready", 200);
          });
      return started;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static String configuration(List<String> targets) {
    return """
    global: { scrape_interval: 1s, evaluation_interval: 1s }
    rule_files: [rules.yml]
    scrape_configs:
    """
        + targets.stream()
            .map(target ->
                """
                - job_name: "%s"
                  metrics_path: "%s"
                  static_configs: [{ targets: ["%s"] }]
                """
                    .formatted(
                        target,
                        target.substring(target.indexOf('/')),
                        target.substring(0, target.indexOf('/'))))
            .collect(Collectors.joining());
  }

  /** Whether an expression has a result now. */
  public boolean hasData(String expression) {
    Rest.Answer answer =
        rest.get("/api/v1/query?query=" + URLEncoder.encode(expression, StandardCharsets.UTF_8));
    if (answer.status() != 200) {
      throw new AssertionError(expression + ": " + answer.body());
    }
    return !answer.json().path("data").path("result").isEmpty();
  }

  /** The alerts that fire now, each as {@code name{queue}}. */
  public Set<String> firing() {
    Set<String> firing = new TreeSet<>();
    for (JsonNode alert : rest.get("/api/v1/alerts").json().path("data").path("alerts")) {
      if (alert.path("state").asString().equals("firing")) {
        JsonNode labels = alert.path("labels");
        firing.add(
            "%s{%s}"
                .formatted(labels.path("alertname").asString(), labels.path("queue").asString("")));
      }
    }
    return firing;
  }

  @Override
  public void close() {
    process.destroyTree();
  }
}
