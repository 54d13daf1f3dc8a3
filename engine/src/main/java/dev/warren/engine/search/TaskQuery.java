package dev.warren.engine.search;

import dev.warren.engine.search.TaskFilter.Exact;
import dev.warren.engine.search.TaskFilter.Field;
import dev.warren.engine.search.TaskFilter.Id;
import dev.warren.engine.task.StoredTask;
import dev.warren.engine.task.TaskState;
import java.time.Instant;
import java.util.Comparator;
import java.util.Set;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * A filter for a list of tasks, which is sorted from new to old.
 *
 * @param states only tasks in one of these; empty for all
 * @param task only tasks of this name, or null
 * @param queue only tasks of this queue, or null
 * @param group only parts of this group, or null
 * @param filter a search
 * @param before only tasks behind this place; null for all
 * @param limit the most tasks to return
 */
public record TaskQuery(
    Set<TaskState> states,
    @Nullable String task,
    @Nullable String queue,
    @Nullable UUID group,
    TaskFilter filter,
    @Nullable Place before,
    int limit) {

  /** The search with the conditions on name, queue and group. */
  public TaskFilter search() {
    TaskFilter ofTask = task == null ? filter : filter.and(Field.TASK, new Exact(task));
    TaskFilter ofQueue = queue == null ? ofTask : ofTask.and(Field.QUEUE, new Exact(queue));
    return group == null ? ofQueue : ofQueue.and(Field.GROUP, new Id(group));
  }

  /** The states that match; none if the filter excludes all others. */
  public Set<TaskState> possibleStates() {
    Set<TaskState> possible = filter.states();
    if (!states.isEmpty()) {
      possible.retainAll(states);
    }
    return possible;
  }

  /**
   * A task's place in the list. Tasks that were submitted at the same time are sorted by their ids.
   */
  public record Place(Instant submittedAt, UUID id) {

    /** From old to new. Databases compare ids as their texts. */
    public static final Comparator<Place> ORDER =
        Comparator.comparing(Place::submittedAt).thenComparing(place -> place.id().toString());

    /** The place before all tasks. */
    public static final Place FIRST = upTo(Instant.parse("9999-12-31T00:00:00Z"));

    /** The place before all tasks that were not submitted after a timestamp. */
    public static Place upTo(Instant timestamp) {
      return new Place(timestamp, new UUID(-1, -1));
    }

    public static Place of(StoredTask task) {
      return new Place(task.submittedAt(), task.id());
    }
  }
}
