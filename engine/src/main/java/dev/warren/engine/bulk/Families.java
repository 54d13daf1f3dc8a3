package dev.warren.engine.bulk;

import dev.warren.engine.bulk.BulkOperation.Action;
import dev.warren.engine.db.Database;
import dev.warren.engine.search.FoundTasks;
import dev.warren.engine.search.TaskFilter;
import dev.warren.engine.search.TaskQuery.Place;
import dev.warren.engine.search.TaskWalk;
import dev.warren.engine.task.Ancestors;
import dev.warren.engine.task.FollowUp;
import dev.warren.engine.task.GroupPart;
import dev.warren.engine.task.StoredTask;
import dev.warren.engine.task.TaskRows;
import dev.warren.wire.step.PlanFormat;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Stream;

/**
 * Finds the tasks that share the data of a task: its children, undo calls and signals, its
 * follow-up, its retries and what it is the retry of, and so on from each of those. Reads outside a
 * transaction. Not thread-safe.
 */
final class Families {
  private static final int AT_ONCE = 500;

  /** A child is stored before its parent ends, by the clock of any engine. */
  private static final Duration CLOCKS_DIFFER = Duration.ofMinutes(1);

  private static final Family NONE = new Family(List.of(), false, Set.of());

  private final Database database;
  private final BulkBatches batches;
  private final TaskFilter filter;
  private final Ancestors ancestors;
  private final Map<UUID, Family> known = new HashMap<>();

  /**
   * Tasks that are erased together, or not at all.
   *
   * @param isUnfinished whether one of them, or a task that needs them, has not finished
   * @param parents the tasks above them that stay
   */
  record Family(List<StoredTask> tasks, boolean isUnfinished, Set<UUID> parents) {}

  Families(Database database, BulkBatches batches, TaskFilter filter) {
    this.database = database;
    this.batches = batches;
    this.filter = filter;
    this.ancestors = new Ancestors(database);
  }

  /** The family of a match. It has no tasks if an earlier call has returned them. */
  Family of(StoredTask match) {
    Family earlier = known.get(match.id());
    if (earlier != null) {
      return earlier.isUnfinished ? earlier : NONE;
    }
    Map<UUID, StoredTask> members = new LinkedHashMap<>();
    Deque<StoredTask> open = new ArrayDeque<>(List.of(highestMatch(match), match));
    while (!open.isEmpty()) {
      List<StoredTask> some = new ArrayList<>();
      while (!open.isEmpty() && some.size() < AT_ONCE) {
        StoredTask next = open.remove();
        if (members.putIfAbsent(next.id(), next) == null) {
          some.add(next);
        }
      }
      open.addAll(relatives(some));
    }
    Family family = family(members);
    members.keySet().forEach(id -> known.put(id, family));
    return family;
  }

  /** The walk meets a child before its parent. */
  private StoredTask highestMatch(StoredTask match) {
    StoredTask highest = match;
    for (StoredTask above = ancestors.parentOf(match);
        above != null;
        above = ancestors.parentOf(above)) {
      if (known.containsKey(above.id()) || batches.appliesTo(Action.ERASE, filter, above)) {
        highest = above;
      }
    }
    return highest;
  }

  private Family family(Map<UUID, StoredTask> members) {
    List<StoredTask> parents =
        members.values().stream()
            .filter(task ->
                task.steps().parent() != null && !members.containsKey(task.steps().parent().task()))
            .flatMap(task -> Stream.ofNullable(ancestors.parentOf(task)))
            .toList();
    boolean isUnfinished =
        Stream.concat(members.values().stream(), parents.stream())
                .anyMatch(task -> !task.state().isFinished())
            || database
                .sql(
                    "select 1 from task where group_id {in :ids} and {filter finished_at is null} limit 1",
                    groups(members.values()))
                .query(Integer.class)
                .optional()
                .isPresent();
    List<StoredTask> fresh =
        members.values().stream().filter(task -> !known.containsKey(task.id())).toList();
    return new Family(fresh, isUnfinished, Set.copyOf(BulkBatches.ids(parents)));
  }

  /** The groups of which some of these tasks are parts. */
  static List<UUID> groups(Collection<StoredTask> tasks) {
    return tasks.stream()
        .flatMap(task -> Stream.ofNullable(task.part()))
        .map(GroupPart::group)
        .distinct()
        .toList();
  }

  private List<StoredTask> relatives(List<StoredTask> tasks) {
    List<UUID> linked = new ArrayList<>();
    for (StoredTask task : tasks) {
      Optional.ofNullable(task.options().origin().retryOf()).ifPresent(linked::add);
      if (task.options().onFailure() != null) {
        linked.add(FollowUp.idAfter(task));
      }
    }
    List<UUID> ids = BulkBatches.ids(tasks);
    List<StoredTask> relatives = new ArrayList<>(where("id", linked));
    relatives.addAll(where("retry_of", ids));
    where("id", column("signal_key", "task_signal", ids)).stream()
        .filter(carrier -> carrier.task().equals(PlanFormat.SIGNAL))
        .forEach(relatives::add);
    List<UUID> children = column("child_id", "task_step", ids);
    Set<UUID> parents = Set.copyOf(ids);
    Stream.concat(where("id", children).stream(), where("group_id", children).stream())
        // The step of a duplicate leads to the child of another task.
        .filter(child ->
            child.steps().parent() != null && parents.contains(child.steps().parent().task()))
        .forEach(relatives::add);
    Set<UUID> withSteps = Set.copyOf(column("task_id", "task_content", ids));
    Set<UUID> withLaterTries = // a step has only the latest try of its child
        database
            .sql("select task_id from task_step where task_id {in :ids} and try_number > 1", ids)
            .query(UUID.class)
            .set();
    for (StoredTask task : tasks) {
      if (task.steps().isDurable()
          && (task.steps().durable().round() > 0
              || withLaterTries.contains(task.id())
              || !withSteps.contains(task.id()))) {
        relatives.addAll(childrenWithoutSteps(task));
      }
    }
    return relatives;
  }

  /**
   * No index leads to the children of steps that are gone, so this reads the tasks of their
   * parent's lifetime.
   */
  private List<StoredTask> childrenWithoutSteps(StoredTask parent) {
    List<StoredTask> children = new ArrayList<>();
    Instant end = parent.finishedAt();
    Instant begin = parent.submittedAt().minus(CLOCKS_DIFFER);
    TaskFilter since =
        TaskFilter.ALL.and(TaskFilter.Field.SUBMITTED, new TaskFilter.Time(true, begin));
    TaskWalk walk = new TaskWalk(database);
    for (Place next = end == null ? null : Place.upTo(end.plus(CLOCKS_DIFFER)); next != null; ) {
      FoundTasks found =
          walk.step(since.states(), since, " and parent_id = '" + parent.id() + "'", next, AT_ONCE);
      children.addAll(found.tasks());
      next = found.next();
    }
    return children;
  }

  private List<StoredTask> where(String column, List<UUID> ids) {
    return ids.isEmpty()
        ? List.of()
        : database
            .sql("select %s from task where %s {in :ids}".formatted(TaskRows.BRIEF, column), ids)
            .query(TaskRows::task)
            .list();
  }

  private List<UUID> column(String column, String table, List<UUID> tasks) {
    return database
        .sql(
            "select %1$s from %2$s where task_id {in :ids} and %1$s is not null"
                .formatted(column, table),
            tasks)
        .query(UUID.class)
        .list();
  }
}
