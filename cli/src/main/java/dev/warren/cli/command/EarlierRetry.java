package dev.warren.cli.command;

import dev.warren.cli.api.Api;
import dev.warren.cli.exit.CliException;
import dev.warren.cli.exit.ExitCode;
import dev.warren.wire.step.PlanFormat;
import java.util.Optional;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/** Finds out whether the retry of a task would repeat an effect. */
final class EarlierRetry {
  private EarlierRetry() {}

  /**
   * Says how a task has run again; empty if it has not, or if the caller may not know.
   *
   * @param task the task's path
   */
  static Optional<String> of(Api api, String task) {
    try {
      JsonNode retry = api.get(task + "/related").json().at("/retries/0");
      if (!retry.isMissingNode()) {
        return Optional.of(
            "It has run again already, as task %s, which is %s."
                .formatted(retry.path("id").asString(), retry.path("state").asString()));
      }
      String id = task.substring(task.indexOf('/') + 1);
      return api.get("tasks?q=is:retried%20id:" + id).json().path("tasks").isEmpty()
          ? Optional.empty()
          : Optional.of("It has run again already, alone or with its parent.");
    } catch (CliException e) {
      if (e.exitCode() == ExitCode.UNAVAILABLE) {
        throw e;
      }
      return Optional.empty(); // the retry itself says what is wrong, if anything is
    }
  }

  /** Says what to do about the task's undo, if that has not succeeded. */
  static Optional<String> openUndo(Api api, String task) {
    return api.getOrMissing(task + "/why")
        .path("reasons")
        .valueStream()
        .filter(reason -> reason.path("code").asString("").equals("not-undone"))
        .map(reason -> reason.path("detail").asString(""))
        .findFirst();
  }

  /** Returns all that an operator should know before a retry. */
  static Optional<String> warnings(Api api, String task) {
    return Stream.concat(undoWarnings(api, task), withParent(api, task).stream())
        .reduce((first, second) -> first + " " + second);
  }

  /** Returns the warnings that the task or a descendant has not reached an undoWith. */
  private static Stream<String> undoWarnings(Api api, String task) {
    return TaskInspection.warnings(api, task)
        .map(warning -> "Warning: " + warning + ".")
        .filter(warning -> warning.contains("undo"));
  }

  /** Warns if the task's parent has failed, because that does not go on by itself. */
  private static Optional<String> withParent(Api api, String task) {
    JsonNode found = api.getOrMissing(task); // the retry itself says what is wrong, if anything is
    String parent = found.path("parent").asString("");
    return parent.isEmpty()
            || found.path("task").asString("").equals(PlanFormat.UNDO) // no retry repeats it
            || !api.getOrMissing("tasks/" + parent).path("state").asString("").equals("FAILED")
        ? Optional.empty()
        : Optional.of(
            "Its parent %s stays failed. Retry the parent instead.".formatted(ShortId.of(parent)));
  }
}
