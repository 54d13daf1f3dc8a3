package dev.warren.cli.command;

import dev.warren.cli.api.Answer;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** How a command that submits a task ends: at once, or with the result. */
final class WaitOption {

  @Option(
      names = "--wait",
      arity = "0..1",
      fallbackValue = "1m",
      paramLabel = "DURATION",
      description = "Wait for the result and print it. Default: 1m")
  @Nullable Duration limit;

  /** Prints the submitted task or, as the user wishes, its result. Returns the exit code. */
  int finish(ApiCommand command, Answer task) {
    if (limit == null) {
      return command.show(task, "id");
    }
    return TaskResult.await(command, List.of(task.json().path("id").asString()), limit);
  }
}
