package dev.warren.cli.command;

import dev.warren.cli.api.Api;
import dev.warren.cli.exit.CliException;
import dev.warren.cli.exit.ExitCode;
import dev.warren.cli.monitor.Diagnosis;
import dev.warren.cli.monitor.Finding;
import dev.warren.cli.monitor.Finding.Level;
import dev.warren.cli.monitor.Keys;
import dev.warren.cli.output.Column;
import dev.warren.cli.output.Format;
import dev.warren.cli.output.Output;
import dev.warren.cli.output.SafeText;
import dev.warren.cli.output.Terminal;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import picocli.CommandLine.Command;
import tools.jackson.databind.JsonNode;

/** {@code warren top}: shows queues, workers, running tasks and problems, again and again. */
@Command(
    name = "top",
    description = {
      "Shows queues, workers, running tasks and problems every 2 seconds.",
      "Keys: q quits, p pauses, s sorts workers by busy slots or by name."
    })
public final class TopCommand extends ApiCommand {

  private static final Duration REFRESH = Duration.ofSeconds(2);
  private static final int MOST_ROWS = 10;
  private static final String CLEAR = "\u001b[H\u001b[2J";

  private static final List<Column> QUEUES =
      Column.of(
          "queue",
          "waiting",
          "outbox",
          "due",
          "running",
          "slots.all",
          "wantedSlots",
          "oldestSeconds",
          "paused");

  private static final List<Column> TASKS = Column.of("id", "task", "queue", "worker", "startedAt");

  private boolean byName;

  @Override
  public Integer call() throws IOException, InterruptedException {
    if (output().isChosen(Format.JSON, Format.NDJSON, Format.CSV, Format.ID)) {
      throw CliException.usage(
          "top shows only tables; queue list, worker list and task list have all formats");
    }
    if (!Terminal.current().interactive() || !Keys.areAvailable()) {
      output().line(frame());
      return ExitCode.DONE;
    }
    try (Keys keys = Keys.open()) {
      boolean isPaused = false;
      while (true) {
        if (!isPaused) {
          output().line(CLEAR + frameOrFault());
        }
        switch (keys.next(REFRESH)) {
          case 'q' -> {
            return ExitCode.DONE;
          }
          case 'p' -> isPaused = !isPaused;
          case 's' -> byName = !byName;
          default -> {} // time is over, or another key
        }
      }
    }
  }

  /** An outage does not end the display. */
  private String frameOrFault() {
    try {
      return frame();
    } catch (CliException e) {
      if (e.exitCode() != ExitCode.UNAVAILABLE) {
        throw e;
      }
      return "warren: " + e.getMessage();
    }
  }

  private String frame() {
    List<JsonNode> loads = new ArrayList<>();
    for (JsonNode queue : api().get("queues").json()) {
      loads.add(api().get("queues/" + Api.encoded(queue.path("name").asString()) + "/load").json());
    }
    JsonNode workers = api().get("workers").json();
    List<Finding> findings = Diagnosis.of(api().get("overview").json(), target());
    List<JsonNode> running =
        List.copyOf(api().get("tasks?state=STARTED&limit=1000").json().path("tasks").values());
    return table("QUEUES", loads, QUEUES)
        + table("WORKERS", sorted(workers), WorkerCommands.COLUMNS)
        + table("LONGEST-RUNNING TASKS", longest(running), TASKS)
        + problems(findings);
  }

  private List<JsonNode> sorted(JsonNode workers) {
    Comparator<JsonNode> order =
        byName
            ? Comparator.comparing(worker -> worker.path("name").asString())
            : Comparator.comparingLong(
                    (JsonNode worker) -> worker.path("slots").path("busy").asLong())
                .reversed();
    return workers.valueStream().sorted(order).limit(MOST_ROWS).toList();
  }

  private static List<JsonNode> longest(List<JsonNode> tasks) {
    return tasks.stream()
        .sorted(Comparator.comparing(task -> task.path("startedAt").asString("9")))
        .limit(MOST_ROWS)
        .toList();
  }

  private String table(String title, List<JsonNode> rows, List<Column> columns) {
    StringWriter text = new StringWriter();
    Output output = new Output(new PrintWriter(text), Format.TABLE, terminal());
    output.list(rows, null, columns, "name");
    return title + "\n" + text + "\n";
  }

  private static String problems(List<Finding> findings) {
    StringBuilder text = new StringBuilder("PROBLEMS\n");
    findings.stream()
        .filter(finding -> finding.level() != Level.OK)
        .forEach(finding -> text.append(SafeText.line(finding.toString())).append('\n'));
    return text.toString();
  }
}
