package dev.warren;

import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JavaType;
import tools.jackson.databind.type.TypeFactory;

/**
 * Turns a chain, a group or a chord into the call of one stored task, which the engine runs itself.
 * Such a call can have labels, an idempotency key and a follow-up, and it can be a member of
 * another workflow or the child of a durable task.
 *
 * <pre>{@code
 * tasks.enqueue(Workflows.call(chain).label("order", "7").onFailure(ALERT.with(7)));
 * }</pre>
 *
 * <p>Each member is a stored task of its own. A member that fails for good fails the workflow, once
 * the members beside it have ended. A retry of the workflow keeps the members that have succeeded.
 * All calls together must fit one message. The time limits, retries, priority and limits of the
 * workflow's call hold for each member that has none of its own. With limits, so does its key.
 *
 * <ul>
 *   <li>The order holds for the workflow as a whole. So a member that is ordered by the same key
 *       fails the workflow.
 *   <li>Two workflows share a unique or debounce key only if their stages call the same tasks.
 *   <li>A member's {@code countdown} begins with its turn.
 * </ul>
 */
public final class Workflows {
  /** The name of these tasks. */
  public static final String TASK = "warren.workflow";

  /**
   * Calls that run side by side.
   *
   * @param isGroup whether the result is a list; else there is one call
   * @param takesResult whether each call gets the result of the stage before as its first argument
   * @param within how long the calls may take together; null for no limit
   */
  public record Stage(
      List<? extends TaskCall<?>> calls,
      boolean isGroup,
      boolean takesResult,
      @Nullable Duration within) {
    /** Creates a stage without a time limit. */
    public Stage(List<? extends TaskCall<?>> calls, boolean isGroup, boolean takesResult) {
      this(calls, isGroup, takesResult, null);
    }
  }

  private Workflows() {}

  /** Returns a call whose result is that of the chain's last task. */
  public static <R> TaskCall<R> call(Chain<R> chain) {
    return call(
        chain.last().task().resultType(),
        chain.links().stream()
            .map(link -> new Stage(List.of(link.call()), false, link.takesResult()))
            .toList());
  }

  /** Returns a call whose result is the list of the group's results. */
  public static <R> TaskCall<List<R>> call(Group<R> group) {
    JavaType one =
        group.calls().isEmpty()
            ? TypeFactory.unknownType()
            : group.calls().get(0).task().resultType();
    return call(
        TypeFactory.createDefaultInstance().constructCollectionType(List.class, one),
        List.of(new Stage(group.calls(), true, false)));
  }

  /**
   * Returns a call whose result is that of the callback. It waits without a limit, unless {@link
   * Chord#waitAtMost(Duration)} has set one.
   */
  public static <R> TaskCall<R> call(Chord<R> chord) {
    return call(
        chord.callback().task().resultType(),
        List.of(
            new Stage(chord.group().calls(), true, false, chord.givenWait()),
            new Stage(List.of(chord.callback()), false, true)));
  }

  private static <R> TaskCall<R> call(JavaType result, List<Stage> stages) {
    return TaskCall.of(TaskRef.<R>of(TASK, result), stages);
  }
}
