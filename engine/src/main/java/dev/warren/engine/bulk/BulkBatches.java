package dev.warren.engine.bulk;

import dev.warren.engine.FailPoint;
import dev.warren.engine.accept.TaskInserts;
import dev.warren.engine.bulk.BulkOperation.Action;
import dev.warren.engine.bulk.BulkOperation.Progress;
import dev.warren.engine.bulk.BulkOperation.State;
import dev.warren.engine.db.Database;
import dev.warren.engine.db.SqlValues;
import dev.warren.engine.durable.Repairs;
import dev.warren.engine.durable.RetryRows;
import dev.warren.engine.result.CancelStatements;
import dev.warren.engine.result.Cancellations.Cancelled;
import dev.warren.engine.retention.Retention;
import dev.warren.engine.search.ArgumentSearch;
import dev.warren.engine.search.FoundTasks;
import dev.warren.engine.search.TaskFilter;
import dev.warren.engine.search.TaskQuery.Place;
import dev.warren.engine.search.TaskWalk;
import dev.warren.engine.task.Ancestors;
import dev.warren.engine.task.Content;
import dev.warren.engine.task.GroupPart;
import dev.warren.engine.task.NewRow;
import dev.warren.engine.task.StoredTask;
import dev.warren.engine.task.TaskReads;
import dev.warren.engine.task.TaskRows;
import dev.warren.engine.task.TaskState;
import dev.warren.wire.step.PlanFormat;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Handles the tasks of bulk operations in batches, each within a transaction. */
final class BulkBatches {

  private static final int MOST_TASKS = 100;

  private static final String DUPLICATE = "duplicate";
  private static final String FINISHED = "finished";
  private static final String UNDO = "undo";

  /** Else the same failure would run again, also if its retry has succeeded. */
  private static final String NOT_RETRIED = " and retried_as is null";

  private final Database database;
  private final TaskWalk walk;
  private final TaskReads reads;
  private final RetryRows retries;
  private final CancelStatements cancels;
  private final Retention retention;
  private final Repairs repairs;

  BulkBatches(
      Database database,
      TaskInserts inserts,
      CancelStatements cancels,
      Retention retention,
      Repairs repairs) {
    this.repairs = repairs;
    this.database = database;
    this.walk = new TaskWalk(database);
    this.reads = new TaskReads(database);
    this.retries = new RetryRows(database, inserts, repairs, reads::content);
    this.cancels = cancels;
    this.retention = retention;
  }

  /** What became of the tasks of a batch. */
  static final class Effect {
    private final Map<String, Long> skipped = new TreeMap<>();

    int done;

    /** The last task that was handled, if the batch ends before its last task. */
    private @Nullable StoredTask last;

    void skip(String reason) {
      skip(reason, 1);
    }

    void skip(String reason, long count) {
      if (count > 0) {
        skipped.merge(reason, count, Long::sum);
      }
    }
  }

  /**
   * Finds the next tasks that an action applies to.
   *
   * @param before only tasks behind this place
   */
  FoundTasks find(Action action, TaskFilter filter, Place before, int limit) {
    String more =
        action == Action.RETRY ? NOT_RETRIED : action.isRepair() ? " and " + TaskRows.HELD : "";
    return walk.step(action.states(filter), filter, more, before, limit);
  }

  /** Handles the next tasks of an operation whose row is locked. */
  BulkOperation next(
      BulkOperation operation,
      TaskFilter filter,
      Instant now,
      BiFunction<StoredTask, Content, NewRow> again,
      Consumer<List<StoredTask>> revoke) {
    Action action = operation.order().action();
    int rate = operation.order().rate();
    FoundTasks step = find(action, filter, operation.progress().next(), Math.min(MOST_TASKS, rate));
    Effect effect =
        switch (action) {
          case CANCEL -> cancel(step.tasks(), filter, now, revoke);
          case RETRY -> retry(step.tasks(), above -> appliesTo(Action.RETRY, filter, above), again);
          case DELETE -> delete(step.tasks());
          case ERASE -> throw new IllegalArgumentException("see Erasure");
          case RESUME ->
              repaired(
                  step.tasks(), repairs.resume(ids(step.tasks()), operation.order().choice(), now));
          case FAIL, ABANDON -> {
            int failed = repairs.fail(ids(step.tasks()), action == Action.FAIL, now);
            yield repaired(
                step.tasks(),
                Collections.nCopies(step.tasks().size() - failed, Repairs.Obstacle.NOT_HELD));
          }
        };
    Place next = effect.last == null ? step.next() : Place.of(effect.last);
    Instant dueAt = now.plus(Duration.ofSeconds(step.tasks().size()).dividedBy(rate));
    return advanced(operation, effect, next, dueAt, now);
  }

  /**
   * Writes how far an operation is after a batch.
   *
   * @param next null if it is done
   */
  BulkOperation advanced(
      BulkOperation operation, Effect effect, @Nullable Place next, Instant dueAt, Instant now) {
    BulkOperation after = after(operation, effect, next, dueAt, now);
    write(after);
    FailPoint.BULK_BEFORE_COMMIT.hit();
    return after;
  }

  private static BulkOperation after(
      BulkOperation before, Effect effect, @Nullable Place next, Instant dueAt, Instant now) {
    Progress progress = before.progress();
    Map<String, Long> skipped = new TreeMap<>(progress.skipped());
    effect.skipped.forEach((reason, count) -> skipped.merge(reason, count, Long::sum));
    return new BulkOperation(
        before.id(),
        before.order(),
        before.matches(),
        next == null ? State.DONE : State.RUNNING,
        new Progress(
            next == null ? progress.next() : next, dueAt, progress.done() + effect.done, skipped),
        null,
        before.startedAt(),
        next == null ? now : null);
  }

  private void write(BulkOperation after) {
    Progress progress = after.progress();
    Instant ended = after.endedAt();
    database
        .sql(
            "update bulk_operation {index primary} set state = :state, next_submitted_at = :time, next_id = :next,"
                + " due_at = :due, done = :done, skipped = :skipped, ended_at = :ended"
                + " where id = :id")
        .param("state", after.state().name())
        .param("time", SqlValues.time(progress.next().submittedAt()))
        .param("next", progress.next().id())
        .param("due", SqlValues.time(progress.dueAt()))
        .param("done", progress.done())
        .param(
            "skipped",
            progress.skipped().entrySet().stream()
                .map(entry -> entry.getKey() + " " + entry.getValue())
                .collect(Collectors.joining("\n")))
        .param("ended", ended == null ? null : SqlValues.time(ended))
        .param("id", after.id())
        .update();
  }

  /**
   * A cancel starts an undo, which has its task's labels. So a second cancel must leave that alone.
   */
  private Effect cancel(
      List<StoredTask> found, TaskFilter filter, Instant now, Consumer<List<StoredTask>> revoke) {
    Effect effect = new Effect();
    Ancestors ancestors = new Ancestors(database);
    List<StoredTask> tasks = new ArrayList<>();
    for (StoredTask task : found) {
      if (ancestors.undoes(task) && !asksForUndo(filter)) {
        effect.skip(UNDO);
      } else {
        tasks.add(task);
      }
    }
    List<Cancelled> cancelled = cancels.cancelNow(ids(tasks), now);
    for (Cancelled one : cancelled) {
      if (one.ended() || one.requested()) {
        effect.done++;
      } else {
        effect.skip(FINISHED);
      }
    }
    revoke.accept(
        cancelled.stream()
            .filter(one -> one.ended() || one.requested())
            .map(Cancelled::task)
            .toList());
    return effect;
  }

  /** Counts the unfinished items of a chunk that a search of arguments does not match. */
  int otherItems(StoredTask task, TaskFilter filter) {
    GroupPart part = task.part();
    if (part == null || part.items() == 1) {
      return 0;
    }
    return reads
        .content(task.id())
        .map(content -> new ArgumentSearch(database, filter).matchingItems(task, content).places())
        .map(matches -> part.left() - matches.get(part.done(), part.items()).cardinality())
        .orElse(0);
  }

  private static boolean asksForUndo(TaskFilter filter) {
    return filter.conditions().stream()
        .anyMatch(one ->
            !one.isNegated()
                && (one.field() == TaskFilter.Field.ID
                    || one.values().contains(new TaskFilter.Text(PlanFormat.UNDO))));
  }

  /** Whether an action with this filter applies to a task. */
  boolean appliesTo(Action action, TaskFilter filter, StoredTask task) {
    TaskFilter ofTask = filter.and(TaskFilter.Field.ID, new TaskFilter.Id(task.id()));
    return !find(action, ofTask, Place.FIRST, 1).tasks().isEmpty();
  }

  /** As {@link BulkOperations#retryOnce}, within a transaction. */
  @Nullable String retryOnce(StoredTask task, BiFunction<StoredTask, Content, NewRow> again) {
    Predicate<StoredTask> mayBeRetried =
        above -> above.state().isFinished() && above.state() != TaskState.SUCCEEDED;
    return retry(List.of(task), mayBeRetried, again).skipped.keySet().stream()
        .findAny()
        .orElse(null);
  }

  /** What a retry would do with each task: resume it, begin it anew, or skip it for a reason. */
  List<String> foreseeRetry(List<StoredTask> tasks, TaskFilter filter) {
    Ancestors ancestors = new Ancestors(database);
    Set<UUID> withArguments =
        database
            .sql("select task_id from task_content where task_id {in :ids}", ids(tasks))
            .query(UUID.class)
            .set();
    List<String> outcomes = new ArrayList<>();
    for (StoredTask task : tasks) {
      Repairs.Obstacle obstacle =
          retries.obstacle(
              task, RetryRows.Rules.once(above -> appliesTo(Action.RETRY, filter, above)));
      if (obstacle != null || !withArguments.contains(task.id())) {
        outcomes.add(obstacle == null ? RetryRows.WITHOUT_ARGUMENTS : obstacle.reason());
      } else {
        outcomes.add(repairs.keepsSteps(task) ? BulkForecast.RESUMED : BulkForecast.ANEW);
        if (task.state() == TaskState.REVOKED) {
          outcomes.add(BulkForecast.CANCELLED);
        }
        if (ancestors.haveFailed(task)) {
          outcomes.add(BulkForecast.WITHOUT_PARENT);
        }
      }
    }
    return outcomes;
  }

  private Effect retry(
      List<StoredTask> tasks,
      Predicate<StoredTask> isRetriedNow,
      BiFunction<StoredTask, Content, NewRow> again) {
    Effect effect = new Effect();
    List<RetryRows.Outcome> outcomes =
        retries.add(
            tasks,
            RetryRows.Rules.once(isRetriedNow),
            (task, content) -> again.apply(task, content.orElseThrow()));
    for (RetryRows.Outcome outcome : outcomes) {
      if (outcome.obstacle() != null) {
        effect.skip(outcome.obstacle().reason());
      } else if (outcome.first() != null && outcome.first().isDuplicate()) {
        effect.skip(DUPLICATE);
      } else {
        effect.done++;
      }
    }
    effect.last = outcomes.size() < tasks.size() ? tasks.get(outcomes.size() - 1) : null;
    return effect;
  }

  private static Effect repaired(List<StoredTask> tasks, List<String> obstacles) {
    Effect effect = new Effect();
    effect.done = tasks.size() - obstacles.size();
    obstacles.forEach(effect::skip);
    return effect;
  }

  private Effect delete(List<StoredTask> tasks) {
    Effect effect = new Effect();
    List<StoredTask> deleted = new ArrayList<>();
    for (StoredTask task : tasks) {
      if (task.part() == null) {
        deleted.add(task);
      } else {
        effect.skip(Repairs.Obstacle.PART);
      }
    }
    effect.done = retention.remove(ids(deleted));
    return effect;
  }

  static List<UUID> ids(Collection<StoredTask> tasks) {
    return tasks.stream().map(StoredTask::id).toList();
  }
}
