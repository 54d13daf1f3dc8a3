package dev.warren.cli.command;

import dev.warren.cli.api.Answer;
import dev.warren.cli.api.Api;
import dev.warren.cli.exit.ExitCode;
import dev.warren.cli.output.Format;
import dev.warren.cli.output.Output;
import java.time.Duration;
import java.util.List;
import tools.jackson.databind.JsonNode;

/** Waits for tasks and prints their return values. */
final class TaskResult {

  private TaskResult() {}

  /**
   * Waits, and prints the return values in order; as a table, CSV or ids, the finished tasks.
   * Returns the highest exit code.
   */
  static int await(ApiCommand command, List<String> ids, Duration limit) {
    Output output = command.output();
    int exitCode = ExitCode.DONE;
    Awaiter awaiter = new Awaiter(command, limit);
    try (Output.Series tasks = output.series()) {
      for (String id : ids) {
        Answer task = awaiter.forTask(id);
        int outcome = Awaiter.exitCode(task.json());
        exitCode = Math.max(exitCode, outcome);
        if (outcome != ExitCode.DONE) {
          command.note(failure(command.api(), task.json()));
        }
        if (output.isChosen(Format.TABLE, Format.CSV, Format.ID)) {
          tasks.add(task.json(), task.text());
        } else if (outcome == ExitCode.DONE) {
          output.json(task.json().path("result").toString());
        }
      }
    }
    return exitCode;
  }

  /** Describes in one line why a task has not succeeded. */
  static String failure(Api api, JsonNode task) {
    String state =
        "task %s is %s".formatted(task.path("id").asString(), task.path("state").asString(""));
    if (!Awaiter.isFinal(task)) {
      return state + "; it continues" + TaskProgress.explanation(api, task);
    }
    JsonNode error = task.path("error");
    if (error.isMissingNode()) {
      return state;
    }
    String type = error.path("type").asString("");
    return "%s: %s: %s%s"
        .formatted(
            state,
            type,
            error.path("message").asString(""),
            type.equals("NotRegistered")
                ? TaskProgress.suggestion(api, task.path("task").asString(""))
                : "");
  }
}
