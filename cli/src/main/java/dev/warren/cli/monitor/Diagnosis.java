package dev.warren.cli.monitor;

import dev.warren.cli.installation.Installation;
import dev.warren.cli.monitor.Finding.Level;
import java.util.ArrayList;
import java.util.List;
import tools.jackson.databind.JsonNode;

/** Puts the overview of a producer into words. The engine has judged it. Pure functions. */
public final class Diagnosis {

  private Diagnosis() {}

  /**
   * Returns the problems, the worst first, and then what is well.
   *
   * @param target what follows each advised command, so that it reaches the same producer
   */
  public static List<Finding> of(JsonNode overview, String target) {
    List<Finding> findings = new ArrayList<>();
    overview.path("problems").forEach(problem -> findings.add(finding(problem, target)));
    List<String> codes = overview.path("problems").findValuesAsString("code");
    boolean mayBeStuck = codes.contains("job-stalled") || codes.contains("worker-silent");
    if (!mayBeStuck && findings.stream().noneMatch(finding -> finding.level() == Level.FAIL)) {
      JsonNode tiles = overview.path("tiles");
      findings.add(
          new Finding(
              Level.OK,
              "nothing is stuck: %s of %s slots are busy, %s"
                  .formatted(
                      tiles.at("/slots/busy").asLong(0),
                      tiles.at("/slots/all").asLong(0),
                      queues(tiles)),
              ""));
    }
    if (overview.path("embedded").asBoolean(false)) {
      findings.add(
          new Finding(
              Level.OK,
              "the broker is embedded; workers and clients in other processes need RabbitMQ",
              ""));
    }
    return findings;
  }

  private static String queues(JsonNode tiles) {
    return tiles.hasNonNull("waiting") && tiles.hasNonNull("deadLetters")
        ? "%s tasks wait, %s are dead letters"
            .formatted(tiles.path("waiting"), tiles.path("deadLetters"))
        : "and the waiting tasks are not counted yet; ask again in a few seconds";
  }

  private static Finding finding(JsonNode problem, String target) {
    boolean isFailure = problem.path("level").asString("").equals("fail");
    String place =
        problem.hasNonNull("name")
            ? "%s %s: "
                .formatted(
                    problem.path("kind").asString("").replace("held", "task"),
                    problem.path("name").asString(""))
            : "";
    String command =
        problem.hasNonNull("command")
            ? ": " + Installation.command() + " " + problem.path("command").asString("") + target
            : "";
    return new Finding(
        isFailure ? Level.FAIL : Level.WARN,
        place + problem.path("detail").asString(""),
        problem.path("remedy").asString("") + command);
  }
}
