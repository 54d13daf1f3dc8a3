package dev.warren.it.monitor;

import dev.warren.it.kit.ProjectFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** The PromQL of the dashboard and of the alerts, in a form that has data while all is well. */
final class Expressions {

  /** A rule's expression: on the line of {@code expr:}, or on the deeper lines below it. */
  private static final Pattern RULE =
      Pattern.compile("\\n {8}expr: (?:\\|\\n((?: {10}.*\\n)+)|(.*)\\n)");

  private Expressions() {}

  /** Those of the dashboard, for all queues and a short window. */
  static List<String> ofDashboard() throws IOException {
    JsonNode board =
        new JsonMapper()
            .readTree(Files.readString(ProjectFiles.module("deploy/grafana/warren.json")));
    List<String> expressions = new ArrayList<>();
    for (JsonNode panel : board.path("panels")) {
      for (JsonNode target : panel.path("targets")) {
        expressions.add(
            target
                .path("expr")
                .asString()
                .replace("$queue", ".*")
                .replace("$__rate_interval", "1m"));
      }
    }
    return expressions;
  }

  /** Those of the alerts. A comparison gives 0 where it does not hold, instead of nothing. */
  static List<String> ofAlerts() throws IOException {
    String rules = Files.readString(ProjectFiles.module("deploy/prometheus/warren.rules.yml"));
    return RULE.matcher(rules)
        .results()
        .map(found -> found.group(1) == null ? found.group(2) : found.group(1))
        .map(expression ->
            expression
                .replaceAll(" (>=|<=|==|>|<) ", " $1 bool ")
                .replace("offset 1h", "offset 1s")
                .replaceAll("\\s+", " ")
                .strip())
        .toList();
  }
}
