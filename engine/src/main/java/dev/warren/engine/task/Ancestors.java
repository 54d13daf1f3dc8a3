package dev.warren.engine.task;

import dev.warren.engine.db.Database;
import dev.warren.wire.step.PlanFormat;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** What the tasks above a task mean for its retry or its cancel. For one batch; not thread-safe. */
public final class Ancestors {
  private final Database database;
  private final Map<UUID, Optional<StoredTask>> known = new HashMap<>();

  public Ancestors(Database database) {
    this.database = database;
  }

  public @Nullable StoredTask parentOf(StoredTask task) {
    StepState.ParentStep parent = task.steps().parent();
    return parent == null ? null : find(parent.task());
  }

  private @Nullable StoredTask find(UUID task) {
    return known
        .computeIfAbsent(
            task, id -> new TaskReads(database).findBrief(List.of(id)).stream().findFirst())
        .orElse(null);
  }

  /**
   * Returns the task whose retry repeats this one. The retry of a task does not repeat its undo.
   */
  public @Nullable StoredTask above(StoredTask task) {
    StepState.ParentStep step = stepOf(task);
    return step == null || isUndo(task) ? null : find(step.task());
  }

  /**
   * Returns the step that has started a task. The retry of a failed child stands for that child.
   */
  public StepState.@Nullable ParentStep stepOf(StoredTask task) {
    StoredTask child = task;
    while (child != null && child.steps().parent() == null) {
      UUID earlier = child.options().origin().retryOf();
      child = earlier == null ? null : find(earlier);
      if (child != null && child.state() == TaskState.SUCCEEDED) {
        return null;
      }
    }
    return child == null ? null : child.steps().parent();
  }

  private static boolean isUndo(StoredTask task) {
    return task.task().equals(PlanFormat.UNDO);
  }

  /** Whether the task above this one has failed, so that its retry would run this one again. */
  public boolean haveFailed(StoredTask task) {
    StoredTask parent = above(task);
    return parent != null && parent.state() == TaskState.FAILED;
  }

  /** Whether a task is an undo, or works for one. */
  public boolean undoes(StoredTask task) {
    for (StoredTask one = task; one != null; one = parentOf(one)) {
      if (isUndo(one)) {
        return true;
      }
    }
    return false;
  }

  /**
   * Whether a task above this one runs it again, so that its own retry would double its effect.
   *
   * @param isRetriedNow whether the same operation applies to a task
   */
  public boolean repeat(StoredTask task, Predicate<StoredTask> isRetriedNow) {
    for (StoredTask one = above(task); one != null; one = above(one)) {
      // The retry of an undo's own call counts for it, and may be all that it lacks.
      if ((one.isHeld() && !(isUndo(one) && one.equals(above(task))))
          || !new Identity(database).retries(List.of(one.id())).isEmpty()
          || isRetriedNow.test(one)) {
        return true;
      }
      if (one.state() == TaskState.SUCCEEDED) {
        return false; // it has gone on without this task
      }
    }
    return false;
  }
}
