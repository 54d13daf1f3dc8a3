package dev.warren.engine.flow;

import dev.warren.engine.db.Database;
import dev.warren.engine.task.Ancestors;
import dev.warren.engine.task.Flow;
import dev.warren.engine.task.Identity;
import dev.warren.engine.task.StepState.ParentStep;
import dev.warren.engine.task.StoredTask;
import dev.warren.engine.task.TaskReads;
import dev.warren.engine.task.TaskState;
import dev.warren.wire.step.PlanFormat;
import dev.warren.wire.step.StepRecord;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Decides whether a child may use the ordered key at which another task has failed. For one round;
 * not thread-safe.
 */
@NullMarked
final class KeyTakeovers {
  private final Identity identity;
  private final Ancestors ancestors;
  private final TaskReads reads;
  private final Map<UUID, List<UUID>> retriesByTask = new HashMap<>();

  /** What a child does at the key of a failed task. */
  enum Takeover {
    WAITS,
    /** It is another call of an ancestor's retry, or an undo call of the same family. */
    PASSES,
    /** It is the same step in a retry or in a later try. */
    REPLACES
  }

  /**
   * A task or one of its ancestors.
   *
   * @param path the names of the steps from the task up to this one
   */
  private record Ancestor(StoredTask task, List<String> path, @Nullable ParentStep parent) {}

  KeyTakeovers(Database database) {
    this.identity = new Identity(database);
    this.ancestors = new Ancestors(database);
    this.reads = new TaskReads(database);
  }

  /** Returns whether a task is ordered, and is a child or may be the retry of one. */
  static boolean concerns(StoredTask task) {
    return task.options().flow().order() != Flow.Order.NONE
        && (task.steps().parent() != null || task.options().origin().retryOf() != null);
  }

  Takeover decide(StoredTask child, StoredTask failed) {
    List<Ancestor> ofChild = ancestorsOf(child);
    List<Ancestor> undone = undoneBy(ofChild.get(ofChild.size() - 1));
    boolean isHandled = false; // a retry may keep that ancestor, and never repeat the failed task
    for (Ancestor earlier : ancestorsOf(failed)) {
      for (Ancestor later : ofChild) {
        if (isRetry(later, earlier)) {
          boolean isSameStep =
              later.path.equals(earlier.path)
                  && (later.path.isEmpty() || child.task().equals(failed.task()));
          return isSameStep ? Takeover.REPLACES : isHandled ? Takeover.WAITS : Takeover.PASSES;
        }
      }
      if (!isHandled && ofChild.stream().anyMatch(above -> hasDropped(above.task, earlier))) {
        return Takeover.PASSES;
      }
      if (undone.stream()
          .anyMatch(one -> one.task.id().equals(earlier.task.id()) || isRetry(one, earlier))) {
        return Takeover.PASSES;
      }
      isHandled |= earlier.task.state() == TaskState.SUCCEEDED;
    }
    return Takeover.WAITS;
  }

  /** Returns the task that an undo reverses, and its ancestors. Empty for any other task. */
  private List<Ancestor> undoneBy(Ancestor top) {
    return top.parent == null || !top.parent.step().equals(PlanFormat.UNDO)
        ? List.of()
        : reads.findBrief(List.of(top.parent.task())).stream()
            .flatMap(task -> ancestorsOf(task).stream())
            .toList();
  }

  /** Returns a task and its ancestors, up to an undo at most. */
  private List<Ancestor> ancestorsOf(StoredTask task) {
    List<Ancestor> all = new ArrayList<>();
    List<String> path = new ArrayList<>();
    for (StoredTask one = task; one != null; one = ancestors.above(one)) {
      ParentStep parent = ancestors.stepOf(one);
      all.add(new Ancestor(one, List.copyOf(path), parent));
      if (parent != null) {
        path.add(parent.step());
      }
    }
    return all;
  }

  /** Returns whether a task was resumed from a step before this child, and so is its own retry. */
  private boolean hasDropped(StoredTask task, Ancestor child) {
    ParentStep step = child.parent;
    return step != null
        && step.task().equals(task.id())
        && !PlanFormat.is(task.task())
        && retries(child.task.id()).contains(StepRecord.childId(task.scope(), step.step()));
  }

  private boolean isRetry(Ancestor later, Ancestor earlier) {
    return earlier.task.id().equals(later.task.options().origin().retryOf())
        || retries(earlier.task.id()).contains(later.task.id());
  }

  private List<UUID> retries(UUID task) {
    return retriesByTask.computeIfAbsent(task, identity::successors);
  }
}
