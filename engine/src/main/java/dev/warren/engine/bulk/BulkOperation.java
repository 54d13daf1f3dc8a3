package dev.warren.engine.bulk;

import dev.warren.RepairChoice;
import dev.warren.engine.search.TaskFilter;
import dev.warren.engine.search.TaskQuery.Place;
import dev.warren.engine.task.TaskState;
import java.time.Instant;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * An action on all tasks that match a filter. Producers take turns to execute it in batches.
 *
 * @param id it begins with the time of its dry run
 * @param error why it has failed; null unless it is {@link State#FAILED}
 * @param endedAt null while it runs
 */
public record BulkOperation(
    UUID id,
    Order order,
    Matches matches,
    State state,
    Progress progress,
    @Nullable String error,
    Instant startedAt,
    @Nullable Instant endedAt) {

  /** How many operations may run or wait. */
  public static final int MOST_RUNNING = 100;

  public static final String TOO_MANY =
      MOST_RUNNING + " bulk operations run or wait; stop one, or try again later";

  /** In tasks per second. */
  public static final int HIGHEST_RATE = 10_000;

  /** An operation that has handled no task yet. */
  public static BulkOperation begun(UUID id, Order order, Matches matches, Instant now) {
    return new BulkOperation(
        id,
        order,
        matches,
        State.RUNNING,
        new Progress(Place.upTo(order.asOf), now, 0, Map.of()),
        null,
        now,
        null);
  }

  /** What happens to each task. */
  public enum Action {
    /** Cancel unfinished tasks. */
    CANCEL,
    /** Submit the calls of finished tasks again, as new tasks. */
    RETRY,
    /** Delete finished tasks. */
    DELETE,
    /** Let held tasks go on. */
    RESUME,
    /** Fail held tasks, and undo them. */
    FAIL,
    /** Fail held tasks without their undo. */
    ABANDON,
    /** Remove all data of finished tasks and of their relatives. */
    ERASE;

    /** A filter as audit and log may have it. */
    public String recorded(String text, TaskFilter filter) {
      return this == ERASE ? Mentions.of(filter).masked(text) : text;
    }

    /** Whether it applies to held tasks only. */
    public boolean isRepair() {
      return this == RESUME || this == FAIL || this == ABANDON;
    }

    /**
     * Whether a filter must name a state, because this action would apply to tasks that have
     * succeeded.
     */
    public boolean lacksState(TaskFilter filter) {
      return this != CANCEL
          && this != ERASE
          && !isRepair()
          && filter.conditions().stream()
              .noneMatch(one -> one.field() == TaskFilter.Field.STATE && !one.isNegated());
    }

    /** The states of the tasks that match a filter and that the action applies to. */
    public Set<TaskState> states(TaskFilter filter) {
      Set<TaskState> states = filter.states();
      if (this == ERASE) {
        return states; // it reports those that have not finished
      }
      states.removeIf(state ->
          isRepair() ? state != TaskState.SCHEDULED : state.isFinished() == (this == CANCEL));
      return states;
    }
  }

  /** The life of an operation. All states but the first are final. */
  public enum State {
    RUNNING,
    DONE,
    STOPPED,
    FAILED
  }

  /**
   * What a caller has ordered.
   *
   * @param filter in the language of searches
   * @param asOf the timestamp that durations in the filter refer to
   * @param rate the most tasks in a second
   * @param choice of a resume; null leaves the tasks held that need one
   */
  public record Order(
      Action action,
      String filter,
      Instant asOf,
      int rate,
      String caller,
      @Nullable RepairChoice choice) {}

  /**
   * How many tasks matched before the start.
   *
   * @param exact false if there are more
   */
  public record Matches(long value, boolean exact) {}

  /**
   * How far an operation is.
   *
   * @param next only matches behind this place are still to be handled
   * @param dueAt when the next batch may begin
   * @param done how many tasks the action has changed
   * @param skipped how many tasks it has not changed, by reason
   */
  public record Progress(Place next, Instant dueAt, long done, Map<String, Long> skipped) {}
}
