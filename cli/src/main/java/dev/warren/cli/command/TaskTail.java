package dev.warren.cli.command;

import dev.warren.cli.api.JsonText;
import dev.warren.cli.exit.CliException;
import dev.warren.cli.exit.ExitCode;
import dev.warren.cli.output.Format;
import dev.warren.cli.output.Output;
import dev.warren.cli.output.SafeText;
import java.io.BufferedReader;
import java.io.IOException;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import tools.jackson.databind.JsonNode;

/** {@code warren task tail}: follows a task until it has finished. */
@Command(name = "tail", description = "Follows the states and the progress of a task.")
final class TaskTail extends IdCommand {

  private static final String DATA = "data:";
  private static final List<String> SHOWN =
      List.of("state", "attempts", "worker", "progress", "dueAt");

  private @Nullable String shown;

  @Override
  public Integer call() throws InterruptedException {
    try (Output.Series views = output().series()) {
      return follow(views);
    }
  }

  private int follow(Output.Series views) throws InterruptedException {
    String path = ShortId.path(api(), id);
    long lastAnswer = System.nanoTime();
    while (true) {
      try (BufferedReader events = api().stream(path + "/events", "text/event-stream")) {

        for (String line = events.readLine(); line != null; line = events.readLine()) {
          lastAnswer = System.nanoTime();
          if (line.startsWith(DATA)) {
            JsonNode task = JsonText.parse(line.substring(DATA.length()));
            show(task, views);
            if (Awaiter.isFinal(task)) {
              return exitCode(task);
            }
          }
        }
      } catch (IOException e) {
        if (System.nanoTime() - lastAnswer > timeout.toNanos()) {
          throw new CliException(
              ExitCode.UNAVAILABLE, "no answer from the producer: " + e.getMessage());
        }
      }
      Thread.sleep(500); // the producer restarts, or has ended the stream
    }
  }

  private int exitCode(JsonNode task) {
    if (task.path("state").asString().equals("SUCCEEDED")) {
      if (isForPeople()) {
        output().json("result: " + task.path("result"));
      }
      return ExitCode.DONE;
    }
    note(TaskResult.failure(api(), task));
    return ExitCode.FAILED;
  }

  private boolean isForPeople() {
    return !output().isChosen(Format.JSON, Format.NDJSON, Format.CSV, Format.ID);
  }

  private void show(JsonNode task, Output.Series views) {
    StringBuilder line = new StringBuilder();
    for (String field : SHOWN) {
      JsonNode value = task.path(field);
      if (!value.isMissingNode() && !value.isNull()) {
        line.append(line.isEmpty() ? "" : "  ").append(field).append('=');
        line.append(value.isValueNode() ? value.asString() : value.toString());
      }
    }
    if (!line.toString().equals(shown)) {
      shown = line.toString();
      if (isForPeople()) {
        output().line(SafeText.line(shown));
      } else if (Awaiter.isFinal(task) || !output().isChosen(Format.ID)) {
        views.add(task, task.toString());
      }
    }
  }
}
