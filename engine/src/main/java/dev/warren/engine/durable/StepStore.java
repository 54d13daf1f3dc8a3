package dev.warren.engine.durable;

import dev.warren.engine.FailPoint;
import dev.warren.engine.accept.TaskInserts;
import dev.warren.engine.db.Database;
import dev.warren.engine.db.SqlValues;
import dev.warren.engine.request.FieldErrors;
import dev.warren.engine.task.AfterCommit;
import dev.warren.engine.task.NewRow;
import dev.warren.engine.task.Relatives;
import dev.warren.engine.task.StepState;
import dev.warren.engine.task.StoredTask;
import dev.warren.engine.task.TaskCache;
import dev.warren.engine.task.TaskReads;
import dev.warren.engine.task.TaskRows;
import dev.warren.wire.RefusalException;
import dev.warren.wire.TaskError;
import dev.warren.wire.step.PlanFormat;
import dev.warren.wire.step.StepRecord;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The transactions of durable tasks. Thread-safe. Each call is one transaction, and throws {@link
 * dev.warren.engine.db.StoreUnavailableException} if that fails.
 */
public record StepStore(Database database, AfterCommit after) implements Relatives {

  /**
   * Steps with what their children are now.
   *
   * @param children by their ids, without results; a child that is pruned is missing
   * @param undone the steps of the task that undoes this one, by their names
   * @param undo the step that has started that task, if there is one
   */
  public record Timeline(
      List<StepRecord> steps,
      Map<UUID, StoredTask> children,
      Map<String, StepRecord> undone,
      @Nullable StepRecord undo,
      boolean hasMore) {

    /** Returns the state of one of the steps, as {@link dev.warren.TaskStep#state} names it. */
    public String state(StoredTask task, StepRecord step) {
      if (step.kind() != StepRecord.Kind.UNDO) {
        return ownState(task, step);
      }
      StepRecord run = undone.get(step.name());
      if (run != null) {
        return ownState(task, run);
      }
      if (task.state().isFinished() && (undo == null || task.steps().durable().skipsUndo())) {
        return "UNUSED";
      }
      return undo == null || undo.endedAt() == null ? "ARMED" : ownState(task, undo);
    }

    /** Returns the error of a step, which for an undo call is that of its run. */
    public @Nullable TaskError error(StepRecord step) {
      StepRecord run = step.kind() == StepRecord.Kind.UNDO ? undone.get(step.name()) : step;
      return run == null ? null : run.error();
    }

    private static String ownState(StoredTask task, StepRecord step) {
      if (step.endedAt() == null) {
        return task.state().isFinished() && step.child() == null ? "ABANDONED" : "WAITING";
      }
      return step.error() != null ? "FAILED" : step.hasTimedOut() ? "TIMED_OUT" : "SUCCEEDED";
    }
  }

  StepTables rows(Instant now) {
    return new StepTables(database, after, this, now);
  }

  /** Applies {@link StepEnds}. Tasks without steps and parent cost no statement. */
  @Override
  public void changed(List<StoredTask> written, Instant now) {
    List<StoredTask> tasks = written.stream().filter(StepEnds::concerns).toList();
    StepTables rows = rows(now);
    new StepEnds(rows, now).changed(tasks);
    rows.flush();
  }

  @Override
  public void cancelChildren(StoredTask task, Instant now) {
    StepTables rows = rows(now);
    new StepEnds(rows, now).cancelChildren(rows.outline(task.id()));
  }

  @Override
  public StoredTask wake(StoredTask task, Instant now) {
    StoredTask due = StepMachine.woken(task, now);
    StepTables rows = rows(now);
    rows.released(due);
    rows.flush();
    return due.shown();
  }

  /** Links new children to their parents, and gives the retries of durable tasks their steps. */
  @Override
  public void added(List<NewRow> added) {
    database.batch(
        "update task {index primary} set dispatch = ?, run_state = ?, parent_id = ?, parent_step = ?, stepless = ? where id = ?",
        added.stream()
            .map(NewRow::task)
            .filter(task -> !task.steps().equals(StepState.NONE))
            .toList(),
        (to, task) -> {
          StepState.ParentStep parent = task.steps().parent();
          to.count(task.steps().dispatch()).text(task.steps().run().text());
          to.id(parent == null ? null : parent.task())
              .text(parent == null ? null : parent.step())
              .flag(task.steps().isStepless())
              .id(task.id());
        });
    Map<UUID, List<NewRow>> retries = new HashMap<>();
    for (NewRow row : added) {
      UUID earlier = row.task().options().origin().retryOf();
      if (earlier != null) {
        retries.computeIfAbsent(earlier, first -> new ArrayList<>()).add(row);
      }
    }
    for (StoredTask earlier : new TaskReads(database).findAll(retries.keySet())) {
      for (NewRow retry : retries.getOrDefault(earlier.id(), List.of())) {
        Instant now = retry.task().submittedAt();
        StepTables rows = rows(now);
        if (earlier.steps().isDurable()) {
          new StepEnds(rows, now).inherit(earlier, retry);
        }
        new ChildRetries(rows, now).replaceAwaited(earlier, retry.task());
        rows.flush();
      }
    }
  }

  Optional<UUID> holder(String task, String key) {
    return database.read(() -> rows(Instant.EPOCH).holder(task, key));
  }

  /** Runs rules on the tables. They run again after a conflict with another transaction. */
  public <T> T write(Instant now, Function<StepTables, T> rules) {
    return database.write(() -> apply(now, rules));
  }

  /** As {@link #write}, in one statement if the rules read nothing but cached tasks. */
  public <T> T writeOptimistically(Instant now, List<UUID> toCache, Function<StepTables, T> rules) {
    new TaskCache(database).load(toCache);
    return database.tryOptimistically(() -> apply(now, rules)).orElseGet(() -> write(now, rules));
  }

  private <T> T apply(Instant now, Function<StepTables, T> rules) {
    StepTables rows = rows(now);
    T result = rules.apply(rows);
    rows.flush();
    FailPoint.STEP_BEFORE_COMMIT.hit();
    return result;
  }

  TaskInserts inserts() {
    return new TaskInserts(database, after, this);
  }

  /**
   * Gives a retry that this transaction has added the steps before one, in place of those of a
   * plain retry.
   *
   * @throws RefusalException if the task has no such step
   */
  void keepStepsBefore(StoredTask earlier, NewRow retry, String from) {
    Instant now = retry.task().submittedAt();
    TaskRows.removeSteps(database, List.of(retry.task().id()));
    database
        .sql("{deleteFrom task_output, primary} where task_id = ?")
        .param(retry.task().id())
        .update();
    StepTables rows = rows(now);
    try {
      new StepEnds(rows, now).inheritBefore(earlier, retry, from);
    } catch (IllegalArgumentException e) {
      throw FieldErrors.invalid("/from", String.valueOf(e.getMessage()));
    }
    rows.flush();
  }

  /**
   * The steps of a task by their numbers.
   *
   * @param after the number of the last step of the page before; 0 for the first page
   * @param withValues whether to read the values; the list then ends early once they are large
   */
  public Timeline timeline(StoredTask task, int after, int limit, boolean withValues) {

    return database.read(() -> {
      StepTables rows = rows(Instant.EPOCH);
      List<StepRecord> all =
          rows.outline(task.id()).stream().filter(step -> step.number() > after).toList();
      List<StepRecord> steps = all.subList(0, Math.min(limit, all.size()));
      if (withValues) {
        steps = valued(rows, task.id(), steps);
      }
      Map<UUID, StoredTask> children = new HashMap<>();
      List<UUID> ids = steps.stream().map(StepRecord::child).filter(Objects::nonNull).toList();
      new TaskReads(database).findBrief(ids).forEach(child -> children.put(child.id(), child));
      Map<String, StepRecord> undone = new HashMap<>();
      StepRecord undo =
          all.stream().filter(step -> step.name().equals(PlanFormat.UNDO)).findFirst().orElse(null);
      if (undo != null && undo.child() != null) {
        rows.outline(undo.child()).forEach(step -> undone.put(step.name(), step));
      }
      return new Timeline(
          steps.stream().map(step -> step.isFailedTryOfChild() ? step.asChild() : step).toList(),
          children,
          undone,
          undo,
          steps.size() < all.size());
    });
  }

  /** All steps of a task by their numbers, without values. */
  public List<StepRecord> outline(UUID task) {
    return database.read(() -> rows(Instant.EPOCH).outline(task));
  }

  /**
   * A signal that no wait has taken. Its value is left out, because only a wait knows its secrets.
   *
   * @param reason why a wait has set it aside; null if it still waits
   */
  public record Untaken(String name, @Nullable String reason) {}

  /** The oldest signals of a task that no wait has taken. */
  public List<Untaken> untaken(UUID task, int limit) {
    return database
        .standalone(
            "select name, reason from task_signal where task_id = :task"
                + " and (signal_value is not null or reason is not null) order by arrival limit :limit")
        .param("task", task)
        .param("limit", limit)
        .query((row, index) -> new Untaken(TaskRows.text(row, "name"), row.getString("reason")))
        .list();
  }

  private static List<StepRecord> valued(StepTables rows, UUID task, List<StepRecord> steps) {
    int atOnce = 20;
    List<StepRecord> whole = new ArrayList<>();
    long characters = 0;
    for (List<String> names :
        SqlValues.slices(steps.stream().map(StepRecord::name).toList(), atOnce)) {
      if (characters >= 4L * StepRecord.MOST_BYTES) {
        break;
      }
      for (StepRecord step : rows.steps(task, names)) {
        whole.add(step);
        characters += step.value() == null ? 0 : step.value().length();
      }
    }
    whole.sort(Comparator.comparingInt(StepRecord::number));
    return whole;
  }
}
