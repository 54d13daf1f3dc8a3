package dev.warren.wire.step;

import dev.warren.Signal;
import dev.warren.Workflows;
import java.util.List;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * The tasks that an engine runs itself. Each argument of such a task is a stage, which begins when
 * the one before has ended:
 *
 * <pre>{@code
 * {"call": {…}}                  one child; a call is the body of POST /api/v1/tasks
 * {"calls": [{…}, {…}]}          parallel children; the result is the list of theirs
 * {"call": {…}, "takes": true}   gets the result of the stage before as its first argument
 * }</pre>
 *
 * A stage may have a {@code name} for its step, and {@code within}: the milliseconds in which its
 * calls must end. Stores keep plans, so every later version must read them.
 */
public final class PlanFormat {
  /** A stored chain, group or chord. It ends with the first stage that fails. */
  public static final String WORKFLOW = Workflows.TASK;

  /** The calls that undo a task. All of them run. */
  public static final String UNDO = "warren.undo";

  /**
   * A signal on its way. The call of its first stage has the value as its argument, and a second
   * one starts the receiver if there is none. The keyword arguments are {@code name}, and {@code
   * to} or {@code task} and {@code unique}.
   */
  public static final String SIGNAL = Signal.TASK;

  /** A worker's task that waits until the transaction of a {@code stepOnce} has ended. */
  public static final String FENCE = "warren.fence";

  /**
   * A worker's task that deletes what erased tasks have left with it. Its arguments are the ids
   * that may own blobs, those of {@code once} markers, and whether there surely are blobs.
   */
  public static final String ERASE = "warren.erase";

  private PlanFormat() {}

  /** Whether an engine runs the task of this name. */
  public static boolean is(@Nullable String task) {
    return WORKFLOW.equals(task) || UNDO.equals(task) || SIGNAL.equals(task);
  }

  /** Removes the options of a plan's calls from its stages, and nothing from other arguments. */
  public static void dropOptions(String task, JsonNode stages) {
    if (!is(task)) {
      return;
    }
    for (JsonNode stage : stages) {
      for (JsonNode call : stage.has("call") ? List.of(stage.path("call")) : stage.path("calls")) {
        if (call instanceof ObjectNode member) {
          member.remove("options");
          dropOptions(member.path("task").asString(""), member.path("args"));
        }
      }
    }
  }
}
