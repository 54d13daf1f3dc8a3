package dev.warren.cli.command;

import dev.warren.cli.api.Answer;
import dev.warren.cli.exit.ExitCode;
import dev.warren.cli.output.Column;
import picocli.CommandLine.Command;

/** {@code warren task versions}: which code the unfinished tasks still need. */
@Command(
    name = "versions",
    description = "Counts the unfinished tasks by name and by the version of their oldest step.")
final class TaskVersions extends ApiCommand {

  @Override
  public Integer call() {
    Answer answer = api().get("task-names/versions");
    showList(
        answer,
        "tasks",
        Column.of(
            "task", "queue", "application", "version", "unfinished", "oldestAt", "runnableBy"));
    note("counted at " + answer.json().path("countedAt").asString(""));
    return ExitCode.DONE;
  }
}
