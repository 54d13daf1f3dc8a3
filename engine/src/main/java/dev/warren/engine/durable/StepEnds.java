package dev.warren.engine.durable;

import dev.warren.engine.task.ExactJson;
import dev.warren.engine.task.NewRow;
import dev.warren.engine.task.StepState;
import dev.warren.engine.task.StepState.ParentStep;
import dev.warren.engine.task.StepState.Run;
import dev.warren.engine.task.StepState.Wait;
import dev.warren.engine.task.StoredTask;
import dev.warren.engine.task.TaskBuilder;
import dev.warren.engine.task.TaskState;
import dev.warren.engine.task.TaskStateMachine;
import dev.warren.wire.TaskError;
import dev.warren.wire.step.PlanFormat;
import dev.warren.wire.step.StepRecord;
import dev.warren.wire.step.StepRecord.Kind;
import dev.warren.wire.step.StepRequest;
import java.time.Instant;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;

/**
 * What the end of a task means for its parent, its children and its retry. Runs in the transaction
 * of that end. Not thread-safe.
 *
 * <ol>
 *   <li><b>I1</b> A parent's counter falls only for awaited children that became final in this
 *       transaction. At zero, the same transaction wakes the parent.
 *   <li><b>I2</b> The parent keeps a child's result as a step, so the child may be pruned first.
 *   <li><b>I3</b> A durable task that ends without success cancels its children, and stores the
 *       task that undoes it.
 * </ol>
 */
public final class StepEnds {
  /** After every step of the task's own. */
  private static final int NUMBER_OF_UNDO = 1_000_000;

  private final StepTables tables;
  private final Instant now;

  public StepEnds(StepTables tables, Instant now) {
    this.tables = tables;
    this.now = now;
  }

  /** Whether {@link #changed} has anything to do for a task. */
  public static boolean concerns(StoredTask task) {
    return !task.steps().equals(StepState.NONE)
        && (task.state().isFinished() || (task.dueAt() != null && task.steps().isClaimed()));
  }

  /** Acts on tasks that this transaction has changed and written, each once. */
  public void changed(List<StoredTask> tasks) {
    Map<UUID, List<StoredTask>> byParent = new HashMap<>();
    for (StoredTask task : tasks) {
      ParentStep parent = task.steps().parent();
      if (!task.state().isFinished()) {
        tables.noted(task); // the dispatch of a retry
      } else if (parent != null) {
        byParent.computeIfAbsent(parent.task(), first -> new ArrayList<>()).add(task);
      }
    }
    if (!byParent.isEmpty()) {
      for (StepTables.Held parent : tables.lock(byParent.keySet())) {
        tell(parent.task(), Objects.requireNonNull(byParent.get(parent.task().id())));
      }
    }
    for (StoredTask task : tasks) {
      if (task.steps().isDurable()
          && task.state().isFinished()
          && task.state() != TaskState.SUCCEEDED) {
        undo(task);
      }
    }
  }

  private void tell(StoredTask parent, List<StoredTask> children) {
    Map<String, StoredTask> byStep = new HashMap<>();
    children.forEach(
        child -> byStep.put(Objects.requireNonNull(child.steps().parent()).step(), child));
    Wait wait = parent.waitsFor();
    BitSet awaited =
        wait == null || wait.children() == null
            ? new BitSet()
            : StepRequest.Condition.numbers(wait.children());
    // The parts of a group have no steps: the group has their results.
    int ended = (int) children.stream().filter(child -> child.part() != null).count();
    for (StepRecord step : tables.steps(parent.id(), byStep.keySet())) {
      StoredTask child = Objects.requireNonNull(byStep.get(step.name()));
      if (step.endedAt() == null && child.id().equals(step.child())) {
        boolean hasResult = child.state() == TaskState.SUCCEEDED;
        TaskError error =
            TaskStateMachine.brief(
                Objects.requireNonNullElse(child.error(), TaskStateMachine.CANCELLED));
        tables.end(
            parent.id(),
            step.ended(hasResult ? child.result() : null, hasResult ? null : error, now));
        ended += awaited.get(step.number()) ? 1 : 0;
      }
    }
    if (wait == null || ended == 0) {
      return;
    }
    if (ended >= wait.open()) {
      tables.released(StepMachine.woken(parent, now));
    } else {
      TaskBuilder draft = new TaskBuilder(parent);
      draft.steps =
          parent
              .steps()
              .with(
                  new Run(
                      -1, null, 0, 0, new Wait(null, null, wait.children(), wait.open() - ended)));
      tables.noted(draft.done());
    }
  }

  private void undo(StoredTask task) {
    List<StepRecord> outline = tables.outline(task.id());
    List<UUID> running =
        outline.stream()
            .filter(step -> step.endedAt() == null)
            .map(StepRecord::child)
            .filter(Objects::nonNull)
            .toList();
    if (!running.isEmpty()) {
      tables.cancel(running, now);
    }
    List<String> names =
        outline.stream().filter(step -> step.kind() == Kind.UNDO).map(StepRecord::name).toList();
    if (names.isEmpty()) {
      return;
    }
    ArrayNode plan = JsonNodeFactory.instance.arrayNode();
    tables.steps(task.id(), names).stream()
        .sorted(Comparator.comparingInt(StepRecord::number).reversed())
        .forEach(
            step ->
                plan.addObject()
                    .put("name", step.name())
                    .set("call", ExactJson.read(String.valueOf(step.value()))));
    UUID id = StepRecord.childId(task.scope(), PlanFormat.UNDO);
    StoredTask undo =
        StoredTask.submitted(
            id,
            PlanFormat.UNDO,
            task.queue(),
            task.options().inherited(task.options().headers()),
            now,
            null);
    tables.add(childOf(task.id(), PlanFormat.UNDO, NewRow.due(undo, ExactJson.write(plan), "{}")));
    tables.add(
        task.id(),
        new StepRecord(PlanFormat.UNDO, NUMBER_OF_UNDO, Kind.CHILD, null, null, id, now, null));
  }

  /** Returns a new task as the child of another. */
  public static NewRow childOf(UUID parent, String step, NewRow row) {
    TaskBuilder draft = new TaskBuilder(row.task());
    draft.steps = new StepState(null, Run.NONE, new ParentStep(parent, step), false);
    return new NewRow(
        draft.done(), row.args(), row.kwargs(), row.publishAt(), row.accepted(), row.idempotency());
  }

  /**
   * Gives the retry of a durable task the steps that need not run again. It gets none if the
   * earlier task has succeeded or was undone, or if the arguments differ.
   */
  public void inherit(StoredTask earlier, NewRow retry) {
    List<StepRecord> outline = tables.outline(earlier.id());
    boolean isSameCall =
        tables
            .content(earlier.id())
            .filter(
                content ->
                    content.asMeant(earlier.task()).equals(retry.content().asMeant(earlier.task())))
            .isPresent();
    if (isSameCall
        && earlier.state() != TaskState.SUCCEEDED
        && outline.stream().noneMatch(step -> step.kind() == Kind.UNDO)) {
      inherit(earlier, retry, outline, NUMBER_OF_UNDO);
    }
  }

  /**
   * Gives a retry the steps before one, but no child that has failed.
   *
   * @throws IllegalArgumentException if the earlier task has no such step
   */
  public void inheritBefore(StoredTask earlier, NewRow retry, String from) {
    List<StepRecord> outline = tables.outline(earlier.id());
    int first =
        outline.stream()
            .filter(step -> step.name().equals(from) || step.name().startsWith(from + "["))
            .mapToInt(StepRecord::number)
            .min()
            .orElseThrow(
                () -> new IllegalArgumentException("must be the name of one of the task's steps"));
    inherit(earlier, retry, outline, first);
  }

  private void inherit(StoredTask earlier, NewRow retry, List<StepRecord> outline, int before) {
    List<String> kept =
        outline.stream()
            .filter(
                step ->
                    step.number() < before && step.endedAt() != null && step.kind() != Kind.ATTEMPT)
            .filter(step -> step.kind() != Kind.CHILD || step.error() == null)
            .map(StepRecord::name)
            .toList();
    if (!kept.isEmpty()) {
      tables.copy(earlier.id(), retry.task().id(), kept);
      TaskBuilder draft = new TaskBuilder(retry.task());
      draft.steps = retry.task().steps().with(Run.NONE);
      tables.noted(draft.done());
    }
  }
}
