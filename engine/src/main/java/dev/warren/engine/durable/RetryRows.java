package dev.warren.engine.durable;

import dev.warren.engine.accept.TaskInserts;
import dev.warren.engine.accept.TaskInserts.Earlier;
import dev.warren.engine.db.Database;
import dev.warren.engine.db.SqlValues;
import dev.warren.engine.durable.Repairs.Obstacle;
import dev.warren.engine.task.Ancestors;
import dev.warren.engine.task.Content;
import dev.warren.engine.task.NewRow;
import dev.warren.engine.task.StoredTask;
import dev.warren.engine.task.TaskReads;
import dev.warren.engine.task.TaskRows;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Runs finished tasks again, as new tasks: the one retry behind {@link Retries}, bulk operations
 * and dead letters. Call it within a transaction.
 */
public record RetryRows(
    Database database,
    TaskInserts inserts,
    Repairs repairs,
    Function<UUID, Optional<Content>> arguments) {

  /** Why a task is left out that has run again already. */
  public static final String RETRIED = "retried";

  /** Why a task is left out that runs again with a task above it. */
  public static final String WITH_PARENT = "runs-with-parent";

  /** Why a task is left out whose arguments are removed. */
  public static final String WITHOUT_ARGUMENTS = "arguments-removed";

  /** A batch ends early once it has read this many characters of arguments. */
  private static final int MAX_CHARACTERS = 8_000_000;

  /**
   * Which tasks run again.
   *
   * @param isRetriedNow tells which tasks above one are retried beside it. If it is null, a task
   *     may run again although it has done so already, alone or with its parent
   * @param isChanged whether the call is changed, which may make up for a refusal or its arguments
   */
  public record Rules(
      @Nullable Predicate<StoredTask> isRetriedNow, boolean isFromStep, boolean isChanged) {

    /** Returns the rules for a failure that must run again once at most, as it was. */
    public static Rules once(Predicate<StoredTask> isRetriedNow) {
      return new Rules(isRetriedNow, false, false);
    }
  }

  /**
   * What has become of a task. It has either an obstacle or a row.
   *
   * @param first what stands for the row, which is then not added: the same request, or the holder
   *     of its unique key
   */
  public record Outcome(
      @Nullable Obstacle obstacle, @Nullable NewRow row, @Nullable Earlier first) {}

  /**
   * Adds the retries of tasks, and returns their outcomes in the same order. The list is shorter if
   * the arguments are too large for one transaction.
   *
   * @param again creates the new task. Only for a changed call may the arguments be missing
   */
  public List<Outcome> add(
      List<StoredTask> tasks,
      Rules rules,
      BiFunction<StoredTask, Optional<Content>, NewRow> again) {

    Set<UUID> unretried = lock(tasks);
    List<Outcome> outcomes = new ArrayList<>();
    List<NewRow> rows = new ArrayList<>();
    long characters = 0;
    for (int i = 0; i < tasks.size() && characters <= MAX_CHARACTERS; i++) {
      StoredTask task = tasks.get(i);
      Obstacle obstacle =
          rules.isRetriedNow != null && !unretried.contains(task.id())
              ? new Obstacle(RETRIED, "")
              : obstacle(task, rules);
      Optional<Content> content = obstacle == null ? arguments.apply(task.id()) : Optional.empty();
      if (obstacle == null && content.isEmpty() && !rules.isChanged) {
        obstacle = new Obstacle(WITHOUT_ARGUMENTS, "");
      }
      NewRow row = obstacle == null ? again.apply(task, content) : null;
      outcomes.add(new Outcome(obstacle, row, null));
      if (row != null) {
        rows.add(row);
        characters += row.args().length() + row.kwargs().length();
      }
    }
    Map<UUID, Earlier> firsts = insert(rows);
    outcomes.replaceAll(
        one -> one.row == null ? one : new Outcome(null, one.row, firsts.get(one.row.task().id())));
    return outcomes;
  }

  /** Returns why a task that has no retry yet cannot run again; null if it can. Locks nothing. */
  public @Nullable Obstacle obstacle(StoredTask task, Rules rules) {
    Obstacle obstacle = repairs.againstRetry(task, rules.isFromStep);
    if (obstacle != null && !(rules.isChanged && obstacle.reason().equals(Obstacle.REFUSED))) {
      return obstacle;
    }
    return rules.isRetriedNow != null && new Ancestors(database).repeat(task, rules.isRetriedNow)
        ? new Obstacle(WITH_PARENT, "")
        : null;
  }

  /**
   * Returns the tasks without a retry. Of two requests, the second waits, and finds the first's.
   */
  private Set<UUID> lock(List<StoredTask> tasks) {
    return database
        .sql(
            "select id, retried_as from task {index primary} where id {in :ids} order by id for update")
        .param("ids", SqlValues.ids(tasks.stream().map(StoredTask::id).toList()))
        .query((row, index) ->
            Map.entry(TaskRows.uuid(row, "id"), row.getObject("retried_as") == null))
        .list()
        .stream()
        .filter(Map.Entry::getValue)
        .map(Map.Entry::getKey)
        .collect(Collectors.toSet());
  }

  /** Returns what stands for the rows that are not added, by their ids. */
  private Map<UUID, Earlier> insert(List<NewRow> rows) {
    Map<UUID, Earlier> firsts = new HashMap<>();
    new TaskReads(database)
        .findAll(rows.stream().map(row -> row.task().id()).toList())
        .forEach(stored -> firsts.put(stored.id(), new Earlier("", stored.id(), stored, true)));
    List<NewRow> missing =
        rows.stream().filter(row -> !firsts.containsKey(row.task().id())).toList();
    Iterator<@Nullable Earlier> each = inserts.addNow(missing).iterator();
    for (NewRow row : missing) {
      Optional.ofNullable(each.next()).ifPresent(first -> firsts.put(row.task().id(), first));
    }
    return firsts;
  }
}
