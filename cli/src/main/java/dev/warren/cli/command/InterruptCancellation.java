package dev.warren.cli.command;

import dev.warren.cli.api.Answer;
import dev.warren.cli.api.Api;
import dev.warren.cli.exit.CliException;
import dev.warren.cli.exit.ExitCode;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;

/**
 * Cancels tasks if a signal ends the process. Otherwise they continue, also if the command fails.
 */
final class InterruptCancellation implements AutoCloseable {

  private final Queue<String> ids = new ConcurrentLinkedQueue<>();
  private final ApiCommand command;
  private final boolean isWanted;
  private final Thread hook = new Thread(this::cancel, "cancellation");

  /** Without {@code isWanted}, it cancels nothing. */
  InterruptCancellation(ApiCommand command, boolean isWanted) {
    this.command = command;
    this.isWanted = isWanted;
    if (isWanted) {
      Runtime.getRuntime().addShutdownHook(hook);
    }
  }

  /** Adds a task that was accepted, and returns it. Thread-safe. */
  Answer add(Answer task) {
    if (isWanted) {
      ids.add(task.json().path("id").asString());
    }
    return task;
  }

  private void cancel() {
    for (String id : ids) {
      try {
        command.api().send("POST", "tasks/" + Api.encoded(id) + "/cancel");
      } catch (CliException e) {
        if (e.exitCode() != ExitCode.REFUSED) { // else it has finished
          command.note("task " + id + " and those after it are not cancelled: " + e.getMessage());
          return;
        }
      }
    }
  }

  @Override
  public void close() {
    try {
      Runtime.getRuntime().removeShutdownHook(hook);
    } catch (IllegalStateException e) {
      // interrupted: the hook runs
    }
  }
}
