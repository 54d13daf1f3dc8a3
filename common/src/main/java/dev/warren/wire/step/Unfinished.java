package dev.warren.wire.step;

import java.util.List;
import java.util.Objects;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * A page of the tasks that a rehearsal tries.
 *
 * @param next the cursor of the next page; null on the last one
 */
public record Unfinished(List<Call> tasks, @Nullable String next, List<Planned> planned) {
  public Unfinished {
    planned = Objects.requireNonNullElse(planned, List.of());
  }

  /**
   * A call that a workflow has not begun.
   *
   * @param call has the workflow's id. Its arguments are empty if they are too large
   * @param takesResult whether its first argument, a null, stands for the result of the stage
   *     before
   */
  public record Planned(Call call, boolean takesResult) {}

  /**
   * One task.
   *
   * @param arguments a JSON array of its args and its kwargs; empty if they need {@link
   *     StepRequest.ReadSlice}
   * @param headers a JSON object, or null
   * @param application that of its last run, or null
   * @param isFailing whether it is held, or waits for a retry
   * @param shape the same for tasks with similar steps; null if it has none
   * @param signals the names of those that it waits for
   */
  public record Call(
      UUID id,
      String task,
      String arguments,
      @Nullable String headers,
      @Nullable String application,
      boolean isFailing,
      @Nullable String shape,
      List<String> signals) {}
}
