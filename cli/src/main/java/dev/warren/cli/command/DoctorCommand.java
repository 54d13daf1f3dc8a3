package dev.warren.cli.command;

import dev.warren.cli.api.BrokerManagement;
import dev.warren.cli.exit.CliException;
import dev.warren.cli.exit.ExitCode;
import dev.warren.cli.monitor.Diagnosis;
import dev.warren.cli.monitor.Finding;
import dev.warren.cli.monitor.Finding.Level;
import dev.warren.cli.monitor.Policies;
import dev.warren.cli.output.Column;
import dev.warren.cli.output.Format;
import dev.warren.cli.output.SafeText;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** {@code warren doctor}: checks producer, queues, workers and schedules. */
@Command(
    name = "doctor",
    description =
        "Checks producer, queues, workers and schedules; with "
            + BrokerManagement.VARIABLE
            + " (http://user:password@host:15672), also the broker's policies. Exits with 1 if tasks do not run.")
public final class DoctorCommand extends ApiCommand {

  private static final String WAITING = "tasks?state=QUEUED&state=RETRYING&limit=1000";

  @Override
  public Integer call() {
    List<Finding> findings = new ArrayList<>();
    check(findings, () -> QueueOverview.read(api()).ofQueues());
    check(findings, () -> Diagnosis.ofWorkers(api().get("workers").json()));
    check(
        findings,
        () ->
            Diagnosis.ofSchedules(
                api().get("schedules?limit=1000").json().path("schedules"), Instant.now()));
    check(
        findings,
        () ->
            Diagnosis.ofNames(
                api().get(WAITING).json().path("tasks"),
                api().get("task-names").json().path("tasks")));
    check(
        findings,
        () -> {
          JsonNode overview = api().get("overview").json();
          return Stream.concat(
                  Diagnosis.ofBroker(overview.path("problems")).stream(),
                  Diagnosis.ofEmbedding(overview).stream())
              .toList();
        });
    String management = System.getenv(BrokerManagement.VARIABLE);
    if (management != null && !management.isBlank()) {
      check(findings, () -> Policies.of(BrokerManagement.queues(management, timeout)));
    }
    if (output().isChosen(Format.JSON, Format.NDJSON, Format.CSV, Format.ID)) {
      List<JsonNode> rows =
          findings.stream().<JsonNode>map(JsonMapper.shared()::valueToTree).toList();
      output().list(rows, null, Column.of("level", "what", "remedy"), "level");
    } else {
      findings.forEach(finding -> output().line(SafeText.line(finding.toString())));
    }
    boolean isBad = findings.stream().anyMatch(finding -> finding.level() == Level.FAIL);
    return isBad ? ExitCode.FAILED : ExitCode.DONE;
  }

  /** A refused or unanswered request is a finding, too. */
  private static void check(List<Finding> findings, Supplier<List<Finding>> check) {
    try {
      findings.addAll(check.get());
    } catch (CliException e) {
      Finding refused = new Finding(Level.FAIL, String.valueOf(e.getMessage()), "");
      if (!findings.contains(refused)) {
        findings.add(refused);
      }
    }
  }
}
