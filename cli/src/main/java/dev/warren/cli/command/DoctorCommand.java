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
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import picocli.CommandLine.Command;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** {@code warren doctor}: lists the problems that the engine knows. */
@Command(
    name = "doctor",
    description =
        "Lists what is stuck, each with its remedy; with "
            + BrokerManagement.VARIABLE
            + " (http://user:password@host:15672), also checks the broker's policies. Exits with 1 if something is stuck.")
public final class DoctorCommand extends ApiCommand {

  @Override
  public Integer call() {
    List<Finding> findings = new ArrayList<>();
    check(findings, () -> Diagnosis.of(api().get("overview").json(), target()));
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
