package dev.warren.cli.command;

import dev.warren.cli.api.Answer;
import dev.warren.cli.api.Api;
import dev.warren.cli.exit.ExitCode;
import dev.warren.cli.output.Column;
import dev.warren.cli.output.Format;
import dev.warren.cli.output.SafeText;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import tools.jackson.databind.JsonNode;

/** The commands that tell a person what has happened to one task. */
final class TaskInspection {

  private TaskInspection() {}

  /** Returns the commands that lead on from a task's state, each with what it does. */
  static List<String> nextSteps(JsonNode task, boolean mayRetry) {
    String id = ShortId.of(task.path("id").asString(""));
    Map<String, String> steps = new LinkedHashMap<>();
    if (task.has("error")) {
      steps.put("error", "shows the stack trace");
      steps.put("log", "shows what it has logged");
    }
    String state = task.path("state").asString("");
    switch (task.at("/waitingFor/reason").asString(state)) {
      case "FAILED", "EXPIRED", "REVOKED" -> {
        if (task.has("firstStartedAt") || task.has("stages")) {
          steps.put("steps", "shows its steps and children");
        }
        if (mayRetry) {
          steps.put("retry", "runs it again");
        }
      }
      case "repair" -> {
        JsonNode choice = task.at("/waitingFor/choice");
        steps.put(
            "resume",
            choice.isMissingNode()
                ? "lets it go on, once the cause is mended"
                : "needs --from STEP or --keep: " + choice.path("detail").asString(""));
        steps.put("fail", "gives it up, and undoes its steps");
      }
      case "children" -> steps.put("children", "shows those that it waits for");
      case "signal", "sleep" -> steps.put("steps", "shows how far it is");
      case "STARTED" -> steps.put("tail", "follows it");
      case "SUCCEEDED" -> {}
      default -> steps.put("why", "says why it waits");
    }
    return steps.entrySet().stream()
        .map(step -> "  warren task %-8s %s   %s".formatted(step.getKey(), id, step.getValue()))
        .toList();
  }

  /** Returns the warnings of the durable task at this path; none if the caller may not know. */
  static Stream<String> warnings(Api api, String task) {
    return api.getOrMissing(task + "/steps?values=false")
        .path("warnings")
        .valueStream()
        .map(warning -> warning.asString(""));
  }

  @Command(name = "get", description = "Shows a task.")
  static final class Get extends IdCommand {
    @Override
    public Integer call() {
      String path = ShortId.path(api(), id);
      Answer task = api().get(path);
      write(task, "id");
      if (output().isForPeople()) {
        warnings(api(), path).forEach(warning -> note("warning: " + warning));
      }
      List<String> againstRetry = new ArrayList<>();
      if (output().isForPeople() && task.json().has("finishedAt")) {
        EarlierRetry.of(api(), path).ifPresent(againstRetry::add);
        EarlierRetry.openUndo(api(), path).ifPresent(againstRetry::add);
        againstRetry.forEach(this::note);
      }
      List<String> next = nextSteps(task.json(), againstRetry.isEmpty());
      if (output().isForPeople() && !next.isEmpty()) {
        spec.commandLine().getErr().println("\nNext:\n" + String.join("\n", next));
      }
      return ExitCode.DONE;
    }
  }

  @Command(name = "error", description = "Shows a task's error, with its stack trace.")
  static final class ShowError extends IdCommand {
    @Override
    public Integer call() {
      JsonNode task = api().get(ShortId.path(api(), id)).json();
      JsonNode error = task.path("error");
      if (error.isMissingNode()) {
        note("the task is %s, and has no error".formatted(task.path("state").asString("")));
      } else if (output().isChosen(Format.JSON, Format.NDJSON, Format.CSV)) {
        output().object(error, error.toString(), "type");
      } else {
        String message = error.path("message").asString("");
        String trace = error.path("trace").asString("").stripTrailing();
        String head = error.path("type").asString("") + ": " + message;
        output()
            .line(
                SafeText.lines(
                    trace.isEmpty()
                        ? head
                        : trace.contains(message) ? trace : head + "\n" + trace));
      }
      return ExitCode.DONE;
    }
  }

  @Command(name = "log", description = "Shows what a task has logged.")
  static final class ShowLog extends IdCommand {
    @Option(names = "--attempt", paramLabel = "N", description = "Default: the latest")
    private @Nullable Integer attempt;

    @Override
    public Integer call() {
      Answer answer =
          api()
              .get(
                  ShortId.path(api(), id)
                      + "/log"
                      + (attempt == null ? "" : "?attempt=" + attempt));
      JsonNode log = answer.json();
      List<JsonNode> lines = List.copyOf(log.path("lines").values());
      if (log.path("truncated").asBoolean(false)) {
        note("earlier lines are not kept");
      }
      if (output().isChosen(Format.JSON, Format.NDJSON, Format.CSV)) {
        output().list(lines, answer.text(), Column.of("at", "level", "logger", "text"), "seq");
      } else {
        for (JsonNode line : lines) {
          output()
              .line(
                  SafeText.lines(
                      "%s %-5s %s"
                          .formatted(
                              line.path("at").asString(""),
                              line.path("level").asString(""),
                              line.path("text").asString("").stripTrailing())));
        }
      }
      if (lines.isEmpty()) {
        note(
            log.path("unavailable")
                .asString(
                    "no lines of attempt %d are kept".formatted(log.path("attempt").asInt(0))));
      }
      return ExitCode.DONE;
    }
  }

  @Command(name = "children", description = "Lists the tasks that a durable task has started.")
  static final class Children extends IdCommand {
    @Option(names = "--failed", description = "Only those that have failed")
    private boolean onlyFailed;

    @Mixin private Pages pages;

    @Override
    public Integer call() {
      String parent = api().get(ShortId.path(api(), id)).json().path("id").asString();
      String search = "parent:" + parent + (onlyFailed ? " state:failed" : "");
      return pages.show(
          this,
          "tasks",
          List.of("q=" + Api.encoded(search)),
          "tasks",
          Column.of("id", "task", "state", "attempts", "finishedAt", "error"));
    }
  }
}
