package dev.warren.engine.durable;

import dev.warren.engine.accept.Resubmission;
import dev.warren.engine.task.NewRow;
import dev.warren.engine.task.StepState.ParentStep;
import dev.warren.engine.task.StepState.Run;
import dev.warren.engine.task.StepState.Wait;
import dev.warren.engine.task.StoredTask;
import dev.warren.engine.task.TaskOptions;
import dev.warren.engine.task.TaskOrigin;
import dev.warren.engine.task.TaskReads.Locked;
import dev.warren.engine.task.TaskState;
import dev.warren.wire.step.PlanFormat;
import dev.warren.wire.step.StepRecord;
import dev.warren.wire.step.StepRequest.Condition;
import java.time.Instant;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Lets the retry of a failed child count for its parent, so that no resume or retry of the parent
 * repeats the child's effect. Within one transaction; not thread-safe.
 */
@NullMarked
record ChildRetries(StepTables tables, Instant now) {

  /**
   * Makes a durable child or a workflow the retry of its previous try, so that it keeps its steps.
   */
  NewRow continuing(@Nullable UUID previous, NewRow child) {
    TaskOptions options = child.task().options();
    StoredTask earlier = tables.findOne(previous);
    return earlier == null
            || !earlier.steps().isDurable()
            || !earlier.task().equals(child.task().task())
        ? child
        : child.with(
            options
                .with(draft -> draft.origin = new TaskOrigin(null, null, previous))
                .tracedBy(options.origin().traceParent()));
  }

  /**
   * Follows the retries of a task to one that has succeeded, or else to the last. Null if the store
   * has none. Locks them, so that no other retry is added meanwhile.
   */
  @Nullable StoredTask latest(@Nullable UUID task) {
    StoredTask latest = null;
    for (UUID next = task; next != null; ) {
      tables.lock(List.of(next));
      StoredTask retry = tables.findOne(tables.retriedAs(next));
      if (retry == null) {
        break;
      }
      latest = retry;
      next = retry.state() == TaskState.SUCCEEDED ? null : retry.id();
    }
    return latest;
  }

  /**
   * Makes a retry the child of a step, if it has succeeded or still runs.
   *
   * @return the step, which the caller stores; null if the child has to start again
   */
  @Nullable StepRecord adopt(UUID parent, StepRecord step, @Nullable StoredTask candidate) {
    for (Locked held :
        candidate == null ? List.<Locked>of() : tables.lock(List.of(candidate.id()))) {
      StoredTask retry = held.task();
      StepRecord open =
          new StepRecord(
                  step.name(),
                  step.number(),
                  StepRecord.Kind.CHILD,
                  null,
                  null,
                  retry.id(),
                  now,
                  null)
              .asTry(step.tries());
      if (retry.state() == TaskState.SUCCEEDED
          && (retry.result() != null || isUndo(tables.findOne(parent)))) {
        return open.sentByJava().ended(retry.result(), null, now);
      }
      ParentStep place = new ParentStep(parent, step.name());
      if (!retry.state().isFinished()
          && (place.equals(retry.steps().parent()) || StepEnds.parentOf(retry, tables) == null)) {
        tables.setParent(retry.id(), place);
        return open;
      }
    }
    return null;
  }

  /**
   * Puts a new retry in the place of a failed child whose parent still waits for the others, and so
   * has not got the failure.
   */
  void replaceAwaited(StoredTask failed, StoredTask retry) {
    ParentStep place = failed.steps().parent();
    for (Locked row : place == null ? List.<Locked>of() : tables.lock(List.of(place.task()))) {
      StoredTask parent = row.task();
      Wait wait = parent.waitsFor();
      StepRecord step = failedStep(failed);
      StepRecord open =
          step != null && wait != null && wait.step() == null && awaited(parent).get(step.number())
              ? adopt(parent.id(), step, retry)
              : null;
      if (wait != null && open != null) {
        tables.remove(parent.id(), open.name());
        tables.add(parent.id(), open);
        Wait longer = new Wait(null, null, wait.children(), wait.open() + 1);
        tables.noted(parent.with(parent.steps().with(new Run(-1, null, 0, 0, longer, null))));
      }
    }
  }

  /**
   * Returns whether a failed child keeps its parent waiting for a sibling of its key, although the
   * parent's code may have got the failure.
   */
  boolean blocksParent(StoredTask failed) {
    StoredTask parent = StepEnds.parentOf(failed, tables);
    StepRecord step = failedStep(failed);
    if (parent == null || step == null || !parent.steps().durable().holdsFailures()) {
      return false;
    }
    BitSet awaited = awaited(parent);
    List<StepRecord> siblings =
        tables.outline(parent.id()).stream().filter(one -> awaited.get(one.number())).toList();
    return !awaited.get(step.number())
        && tables.find(StepEnds.openChildren(siblings)).stream()
            .anyMatch(sibling -> ChildCalls.haveOneOrder(failed, sibling));
  }

  /** Returns the step of a parent that has this child's failure, unless it is to run again. */
  private @Nullable StepRecord failedStep(StoredTask child) {
    ParentStep place = child.steps().parent();
    return place == null
        ? null
        : tables
            .findStep(place.task(), place.step())
            .filter(step -> step.kind() == StepRecord.Kind.CHILD && step.error() != null)
            .filter(step -> child.id().equals(step.child()))
            .orElse(null);
  }

  /** Returns the numbers of the children that were open when a task began to wait for them. */
  static BitSet awaited(StoredTask task) {
    Wait wait = task.waitsFor();
    return wait == null || wait.children() == null
        ? new BitSet()
        : Condition.numbers(wait.children());
  }

  /**
   * Notes that new children of a retry repeat the failed ones of its earlier task. A later retry of
   * those then counts for these.
   */
  void linkToEarlier(@Nullable UUID earlier, Map<String, StepRecord> started) {
    for (StepRecord before :
        earlier == null ? List.<StepRecord>of() : tables.steps(earlier, started.keySet())) {
      UUID failed = before.error() == null ? null : before.child();
      UUID child = Objects.requireNonNull(started.get(before.name())).child();
      if (failed != null && child != null && isSameCall(failed, child)) {
        StoredTask last = latest(failed);
        if (last == null || !last.id().equals(child)) { // a resume from a step has linked them
          tables.retried(last == null ? failed : last.id(), child);
        }
      }
    }
  }

  /**
   * Notes which children will repeat the failed ones that a resume from a step drops. They then
   * take over the keys that those have stopped.
   */
  void linkToNextRound(List<StepRecord> dropped, UUID scope) {
    for (StepRecord step : dropped) {
      UUID failed = step.error() == null ? null : step.child();
      if (failed != null) {
        StoredTask last = latest(failed);
        tables.retried(last == null ? failed : last.id(), StepRecord.childId(scope, step.name()));
      }
    }
  }

  private boolean isSameCall(UUID one, UUID other) {
    List<StoredTask> both = tables.find(List.of(one, other));
    return both.size() == 2
        && both.get(0).task().equals(both.get(1).task())
        && tables.content(one).equals(tables.content(other));
  }

  /**
   * Acts on a retry that has succeeded: it gives a map's item its result, or may be the last call
   * that an undo lacked.
   */
  void succeeded(StoredTask retry) {
    StoredTask child = retry;
    while (child != null && child.steps().parent() == null && child.part() == null) {
      child = tables.findOne(child.options().origin().retryOf());
    }
    if (child != null && child.isFailedStrictItem()) {
      tables.repairItem(child.id(), Objects.requireNonNullElse(retry.result(), "null"));
    }
    StoredTask parent = child == null ? null : StepEnds.parentOf(child, tables);
    if (parent != null && isUndo(parent)) {
      UUID newest = Objects.requireNonNullElse(latest(parent.id()), parent).id();
      tables.lock(List.of(newest)).forEach(undo -> completeUndo(undo.task()));
    }
  }

  /**
   * Resumes or retries an undo whose failed calls have all succeeded since. It then runs nothing,
   * and succeeds.
   */
  void completeUndo(StoredTask undo) {
    if (!(undo.isHeld() || undo.state() == TaskState.FAILED)
        || tables.retriedAs(undo.id()) != null) {
      return;
    }
    List<StepRecord> failed =
        tables.outline(undo.id()).stream().filter(step -> step.error() != null).toList();
    if (failed.isEmpty() || !failed.stream().allMatch(this::isRepaired)) {
      return;
    }
    if (undo.isHeld()) {
      tables.released(Repairs.resumed(undo, now));
    } else {
      UUID id = StepRecord.childId(undo.scope(), PlanFormat.UNDO + "\nrepaired");
      tables
          .content(undo.id())
          .ifPresent(plan -> tables.add(Resubmission.row(id, undo, plan, now)));
    }
  }

  private static boolean isUndo(@Nullable StoredTask task) {
    return task != null && task.task().equals(PlanFormat.UNDO);
  }

  private boolean isRepaired(StepRecord failed) {
    StoredTask retry = latest(failed.child());
    return retry != null && retry.state() == TaskState.SUCCEEDED;
  }
}
