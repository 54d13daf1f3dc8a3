package dev.warren.engine.durable;

import dev.warren.engine.task.StoredTask;
import dev.warren.engine.task.TaskState;
import dev.warren.wire.step.PlanFormat;
import dev.warren.wire.step.StepRecord;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Finds an undo that must end before a task runs again, because it could otherwise reverse the new
 * run's work. That holds for a task with {@code @Durable}, and for all tasks below one. Within one
 * transaction; not thread-safe.
 */
@NullMarked
record OpenUndos(StepTables tables) {

  /** Returns the open undo of a task or a descendant, with its remedy; null if there is none. */
  @Nullable String describe(StoredTask task) {
    return describe(task, "its undo", false);
  }

  private @Nullable String describe(StoredTask task, String subject, boolean isBelowDurable) {
    if (!task.steps().isDurable() || task.state() == TaskState.SUCCEEDED) {
      return null;
    }
    boolean counts = isBelowDurable || !PlanFormat.is(task.task());
    if (!task.state().isFinished()) {
      return counts
          ? "its descendant %s has not ended yet; first wait for it".formatted(task.id())
          : null;
    }
    StoredTask undo = counts ? ownUndo(task) : null;
    if (undo == null) {
      return describeChildren(tables.outline(task.id()), counts);
    }
    return "%s, task %s, is %s, so a retry would repeat what is not undone; first %s"
        .formatted(subject, undo.id(), undo.isHeld() ? "HELD" : undo.state(), remedy(undo));
  }

  /** Returns the last try of a task's own undo; null if there is none, or it has succeeded. */
  @Nullable StoredTask ownUndo(StoredTask task) {
    StoredTask first =
        task.steps().durable().skipsUndo()
            ? null
            : tables.findOne(StepRecord.childId(task.scope(), PlanFormat.UNDO));
    StoredTask undo = first == null ? null : latestTry(first);
    return undo == null || undo.state() == TaskState.SUCCEEDED ? null : undo;
  }

  /** As {@link #describe}, for the children of these steps. */
  @Nullable String describeChildren(List<StepRecord> steps, boolean isBelowDurable) {
    for (StoredTask child :
        tables.find(
            steps.stream()
                .filter(step -> !step.hasSucceeded() && !step.name().equals(PlanFormat.UNDO))
                .map(StepRecord::child)
                .filter(Objects::nonNull)
                .toList())) {
      StoredTask latest = child.steps().isDurable() ? latestTry(child) : null;
      // A retry that still runs is adopted, and not repeated.
      if (latest != null && (latest.equals(child) || latest.state().isFinished())) {
        String open = describe(latest, "the undo of its descendant " + latest.id(), isBelowDurable);
        if (open != null) {
          return open;
        }
      }
    }
    return null;
  }

  /** Follows a task's retries up to a success, without locks. Null if the last one is deleted. */
  private @Nullable StoredTask latestTry(StoredTask task) {
    StoredTask latest = task;
    while (latest != null && latest.state() != TaskState.SUCCEEDED) {
      var retry = tables.retriedAs(latest.id());
      if (retry == null) {
        break;
      }
      latest = tables.findOne(retry);
    }
    return latest;
  }

  private static String remedy(StoredTask undo) {
    if (undo.isHeld()) {
      return "mend its cause and resume it (warren task resume " + undo.id() + ")";
    }
    return undo.state().isFinished()
        ? "retry it (warren task retry " + undo.id() + ")"
        : "wait for it (warren doctor names a stopped key that holds it up)";
  }
}
