package dev.warren.engine.durable;

import dev.warren.engine.accept.Resubmission;
import dev.warren.engine.task.Content;
import dev.warren.engine.task.DurableState;
import dev.warren.engine.task.ExactJson;
import dev.warren.engine.task.GroupPart;
import dev.warren.engine.task.NewRow;
import dev.warren.engine.task.PartStateMachine;
import dev.warren.engine.task.StepState;
import dev.warren.engine.task.StepState.ParentStep;
import dev.warren.engine.task.StepState.Run;
import dev.warren.engine.task.StepState.Wait;
import dev.warren.engine.task.StoredTask;
import dev.warren.engine.task.TaskBuilder;
import dev.warren.engine.task.TaskReads.Locked;
import dev.warren.engine.task.TaskState;
import dev.warren.engine.task.TaskStateMachine;
import dev.warren.engine.task.TaskStory;
import dev.warren.wire.TaskError;
import dev.warren.wire.step.CheckpointFormat;
import dev.warren.wire.step.PlanFormat;
import dev.warren.wire.step.StepKeys;
import dev.warren.wire.step.StepRecord;
import dev.warren.wire.step.StepRecord.Kind;
import java.time.Instant;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;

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
 *   <li><b>I4</b> That task waits until no descendant runs; the end of each one wakes it.
 * </ol>
 */
public record StepEnds(StepTables tables, Instant now) {
  private static final Logger log = LoggerFactory.getLogger(StepEnds.class);

  /** After every step of the task's own. */
  static final int NUMBER_OF_UNDO = 1_000_000;

  /** All steps of a task together have room for results of this size. */
  private static final int ALWAYS_FITS = StepRecord.MOST_BYTES_IN_ALL / StepRecord.MOST;

  /** Whether {@link #changed} has anything to do for a task. */
  public static boolean concerns(StoredTask task) {
    return hasFailedToUndo(task)
        || isSuccessfulRetry(task)
        || (!task.steps().equals(StepState.NONE)
            && (task.state().isFinished()
                || task.isHeld()
                || (task.dueAt() != null && task.steps().isClaimed())));
  }

  private static boolean isSuccessfulRetry(StoredTask task) {
    return task.state() == TaskState.SUCCEEDED && task.options().origin().retryOf() != null;
  }

  private static boolean hasFailedToUndo(StoredTask task) {
    return task.isHeldUndo()
        || (task.state() == TaskState.FAILED && task.task().equals(PlanFormat.UNDO));
  }

  /** Acts on tasks that this transaction has changed and written, each once. */
  public void changed(List<StoredTask> tasks) {
    Map<UUID, List<StoredTask>> byParent = new HashMap<>();
    for (StoredTask task : tasks) {
      ParentStep parent = task.steps().parent();
      if (task.isHeld() || hasFailedToUndo(task)) {
        tables.needsRepair(task.id(), now);
      }
      if (!task.state().isFinished()) {
        tables.noted(task); // the dispatch of a retry
      } else if (parent != null) {
        byParent.computeIfAbsent(parent.task(), first -> new ArrayList<>()).add(task);
      }
    }
    if (!byParent.isEmpty()) {
      for (Locked parent : tables.lock(byParent.keySet())) {
        tell(parent.task(), Objects.requireNonNull(byParent.get(parent.task().id())));
      }
    }
    for (StoredTask task : tasks) {
      if (task.steps().isDurable()
          && task.state().isFinished()
          && task.state() != TaskState.SUCCEEDED) {
        undo(task);
      } else if (task.steps().isDurable()
          && task.state() == TaskState.SUCCEEDED
          && task.options().flow().unique() != null) {
        passOn(task);
      }
      keepSavedItems(task);
      if (isSuccessfulRetry(task)) {
        new ChildRetries(tables, now).succeeded(task);
      } else if (hasFailedToUndo(task)) {
        if (task.isHeld()) {
          wakeUndos(parentOf(task, tables));
        }
        new ChildRetries(tables, now).completeUndo(task);
      }
    }
  }

  /**
   * Sends the signals again that a receiver has left, if they start a receiver where there is none.
   * One that has started this receiver would start the next in vain.
   */
  private void passOn(StoredTask receiver) {
    for (UUID key : tables.untakenKeys(receiver.id())) {
      for (StoredTask carrier : tables.find(List.of(key))) {
        Content call = tables.content(key).orElse(null);
        if (call != null
            && carrier.task().equals(PlanFormat.SIGNAL)
            && hasDelivered(carrier, call, receiver)
            && ExactJson.read(call.args()).size() > 1
            && !receiver.id().equals(StepRecord.childId(carrier.scope(), PlanMachine.RECEIVER))) {
          StoredTask again =
              StoredTask.submitted(
                  StepRecord.childId(carrier.scope(), PlanMachine.AGAIN),
                  PlanFormat.SIGNAL,
                  carrier.queue(),
                  Resubmission.untimed(carrier.options(), carrier.options().origin()),
                  now,
                  null);
          tables.add(NewRow.due(again, call.args(), call.kwargs()));
        }
      }
    }
  }

  /** The id of a deleted carrier can come back, with another signal. */
  private boolean hasDelivered(StoredTask carrier, Content call, StoredTask receiver) {
    String key = Objects.requireNonNull(receiver.options().flow().unique()).key();
    return tables.findStep(carrier.id(), PlanMachine.DELIVERED).isPresent()
        && ExactJson.read(call.kwargs()).path("unique").asString("").equals(key);
  }

  /** A chunk that is cancelled or has expired no longer reports the values that it has saved. */
  private void keepSavedItems(StoredTask task) {
    GroupPart part = task.part();
    if (part == null
        || part.items() == 1
        || part.left() == 0
        || !task.state().isFinished()
        || !task.steps().isClaimed()) {
      return;
    }
    UnaryOperator<String> steps =
        name -> tables.findStep(task.id(), name).map(StepRecord::value).orElse("\"\"");
    JsonNode index = ExactJson.read(steps.apply(CheckpointFormat.INDEX));
    SortedMap<Integer, String> values = new TreeMap<>();
    for (int place = part.done(); place < part.items(); place++) {
      JsonNode entry =
          CheckpointFormat.load(place, index.path(String.valueOf(place)), steps, ExactJson::read);
      if (entry.has("value")) {
        values.put(place, ExactJson.write(entry.path("value")));
      }
    }
    if (!values.isEmpty()) {
      tables.updateItems(PartStateMachine.withSavedItems(task, values));
    }
  }

  private void tell(StoredTask parent, List<StoredTask> children) {
    Map<String, StoredTask> byStep = new HashMap<>();
    children.forEach(
        child -> byStep.put(Objects.requireNonNull(child.steps().parent()).step(), child));
    Wait wait = parent.waitsFor();
    BitSet awaited = ChildRetries.awaited(parent);
    // The parts of a group have no steps: the group has their results.
    int ended = (int) children.stream().filter(child -> child.part() != null).count();
    StepRecord first = null;
    long room = roomForResults(parent, children);
    for (StepRecord step : tables.steps(parent.id(), byStep.keySet())) {
      StoredTask child = Objects.requireNonNull(byStep.get(step.name()));
      if (step.endedAt() == null && child.id().equals(step.child())) {
        StepRecord over = ended(step, child, room);
        room -= StepRecord.bytes(over.value());
        tables.end(parent.id(), over);
        if (awaited.get(step.number())) {
          ended++;
          first = first == null ? step : first;
        }
      }
    }
    if (parent.state().isFinished() && byStep.containsKey(PlanFormat.UNDO)) {
      tables.review(parent); // frees its key
    }
    wakeUndos(parent);
    if (wait == null || ended == 0) {
      return;
    }
    if (wait.step() != null) { // a race
      if (first != null && StepMachine.isInTime(parent, now)) {
        tables.end(
            parent.id(),
            new StepRecord(wait.step(), 0, Kind.SIGNAL, first.asWinner(), null, null, now, now));
        tables.released(StepMachine.woken(parent, now));
      }
    } else if (ended >= wait.open()) {
      tables.released(StepMachine.woken(parent, now));
    } else {
      Wait rest = new Wait(null, null, wait.children(), wait.open() - ended);
      tables.noted(parent.with(parent.steps().with(new Run(-1, null, 0, 0, rest, null))));
    }
  }

  /** A workflow reads only one stage at a time, and bounds that itself. */
  private long roomForResults(StoredTask parent, List<StoredTask> children) {
    return PlanFormat.is(parent.task())
            || children.stream().allMatch(child -> StepRecord.bytes(child.result()) <= ALWAYS_FITS)
        ? Long.MAX_VALUE
        : StepRecord.MOST_BYTES_IN_ALL - tables.bytes(parent.id(), null);
  }

  private StepRecord ended(StepRecord step, StoredTask child, long room) {
    if (child.state() != TaskState.SUCCEEDED) {
      boolean isOnPurpose =
          child.state() == TaskState.FAILED && child.steps().durable().holdsFailures();
      return step.ended(
          isOnPurpose ? StepRecord.FAILED_ON_PURPOSE : null,
          TaskStateMachine.brief(
              Objects.requireNonNullElse(child.error(), TaskStateMachine.CANCELLED)),
          now);
    }
    return StepRecord.bytes(child.result()) <= Math.max(room, ALWAYS_FITS)
        ? step.sentByJava().ended(child.result(), null, now)
        : step.ended(
            null,
            new TaskError(
                StepRecord.TOO_LARGE,
                "the child has succeeded, but with its result the parent's steps have more than %d bytes; keep the data elsewhere, and return its address"
                    .formatted(StepRecord.MOST_BYTES_IN_ALL),
                null),
            now);
  }

  /** A child of a task no longer runs. That may let undo calls begin (I4). */
  private void wakeUndos(@Nullable StoredTask task) {
    for (StoredTask above = task;
        above != null && above.state().isFinished();
        above = parentOf(above, tables)) {
      for (Locked undo : tables.lock(List.of(StepRecord.childId(above.scope(), PlanFormat.UNDO)))) {
        if (UndoPlan.waitsForOthers(undo.task())) {
          tables.released(StepMachine.woken(undo.task(), now));
        }
      }
    }
  }

  static @Nullable StoredTask parentOf(StoredTask task, StepTables tables) {
    ParentStep parent = task.steps().parent();
    return parent == null ? null : tables.findOne(parent.task());
  }

  /**
   * Warns if no run has got from the last step to the next one. Also warns the ancestors, because
   * whoever cancels or retries one of them looks there.
   */
  private void warnIfCutShort(StoredTask task, List<StepRecord> outline) {
    TaskError error = task.error();
    StepRecord last =
        outline.stream().filter(StepRecord::mayHaveEffect).reduce((a, b) -> b).orElse(null);
    if (error == null
        || last == null
        || task.steps().durable().skipsUndo()
        || PlanFormat.is(task.task())) {
      return;
    }
    boolean wasToReplay =
        task.state() == TaskState.REVOKED || task.steps().durable().story().failure() != null;
    boolean isCutShort =
        wasToReplay ? error.message().contains(TaskError.UNDO_REPLAY) : hasCutRunShort(error);
    if (!isCutShort) {
      return;
    }
    List<String> warnings =
        List.of(
            "no run has got past the code after step '%s', so an undoWith there is not recorded; make such a call yourself"
                .formatted(last.name()));
    log.warn("Durable task {}: {}", task.id(), warnings.get(0));
    String hint = "see the warning of its descendant %s, about its undo".formatted(task.id());
    List<Locked> next = tables.lock(List.of(task.id()));
    for (List<String> texts = warnings; !next.isEmpty(); texts = List.of(hint)) {
      StoredTask one = next.get(0).task();
      tables.noted(one.with(one.steps().durable().warned(texts)));
      ParentStep parent = one.steps().parent();
      next = parent == null ? List.of() : tables.lock(List.of(parent.task()));
    }
  }

  /** Returns whether Warren has ended a run with this error, and not the task's code. */
  static boolean hasCutRunShort(@Nullable TaskError error) {
    return error != null
        && (List.of(TaskError.WORKER_LOST, TaskError.CODE_DOES_NOT_FIT).contains(error.type())
            || error.exceedsTimeLimit());
  }

  /** Returns the children of the steps that have not ended. */
  static List<UUID> openChildren(List<StepRecord> outline) {
    return outline.stream()
        .filter(step -> step.endedAt() == null)
        .map(StepRecord::child)
        .filter(Objects::nonNull)
        .toList();
  }

  void cancelChildren(List<StepRecord> outline) {
    List<UUID> running = openChildren(outline);
    if (!running.isEmpty()) {
      tables.cancel(running, now);
    }
  }

  private void undo(StoredTask task) {
    List<StepRecord> outline = tables.outline(task.id());
    warnIfCutShort(task, outline);
    cancelChildren(outline);
    ArrayNode plan = new UndoPlan(tables).stages(task, outline);
    if (plan.isEmpty()) {
      return;
    }
    UUID id = StepRecord.childId(task.scope(), PlanFormat.UNDO);
    StoredTask undo =
        StoredTask.submitted(
            id,
            PlanFormat.UNDO,
            task.queue(),
            task.options().inherited(task.options().headers()),
            now,
            null);
    String kwargs =
        task.steps().durable().holdsFailures()
            ? "{\"" + UndoPlan.HOLDS_FAILURES + "\":true}"
            : "{}";
    tables.add(
        childOf(
            task.id(), PlanFormat.UNDO, NewRow.due(undo, ExactJson.write(plan), kwargs), false));
    tables.add(
        task.id(),
        new StepRecord(PlanFormat.UNDO, NUMBER_OF_UNDO, Kind.CHILD, null, null, id, now, null));
  }

  /** Returns a new task as the child of another. */
  public static NewRow childOf(UUID parent, String step, NewRow row) {
    return childOf(parent, step, row, false);
  }

  /** As above. With {@code claims}, the store hears of each run before it begins. */
  static NewRow childOf(UUID parent, String step, NewRow row, boolean claims) {
    TaskBuilder draft = new TaskBuilder(row.task());
    draft.steps =
        new StepState(
            claims ? Integer.valueOf(0) : null,
            Run.NONE,
            new ParentStep(parent, step),
            claims,
            DurableState.NONE);
    return row.with(draft.done());
  }

  /**
   * Gives the retry of a durable task the steps that need not run again. It gets none if the
   * earlier task has succeeded or was undone, or if the arguments differ.
   */
  public void inherit(StoredTask earlier, NewRow retry) {
    List<StepRecord> outline = tables.outline(earlier.id());
    if (!isSameCall(earlier, retry)) {
      return;
    }
    boolean keepsSteps = keepsSteps(earlier, outline);
    RetrySteps steps = RetrySteps.plain(earlier, outline);
    NewRow keyed = inheritKeys(retry, steps, keepsSteps ? steps.kept() : List.of());
    if (keepsSteps) {
      inherit(keyed, steps);
    }
  }

  private boolean isSameCall(StoredTask earlier, NewRow retry) {
    return tables
        .content(earlier.id())
        .filter(content ->
            content.identity(earlier.task()).equals(retry.content().identity(earlier.task())))
        .isPresent();
  }

  /** Lets each step keep its idempotency key, unless it is meant to have its effect again. */
  private NewRow inheritKeys(NewRow retry, RetrySteps from, List<StepRecord> kept) {
    StoredTask earlier = from.earlier();
    DurableState before = earlier.steps().durable();
    if (earlier.state() == TaskState.SUCCEEDED
        || (!before.holdsFailures() && before.story().keys() == null)) {
      return retry;
    }
    StepKeys keys = from.keys(kept);
    StepState steps = retry.task().steps().with(Run.NONE);
    StoredTask task =
        retry.task().with(steps.with(steps.durable().with(steps.durable().story().keyed(keys))));
    tables.noted(task);
    return retry.with(task);
  }

  private static boolean keepsSteps(StoredTask earlier, List<StepRecord> outline) {
    return earlier.state() != TaskState.SUCCEEDED
        && (earlier.steps().durable().skipsUndo()
            || outline.stream().noneMatch(step -> step.kind() == Kind.UNDO));
  }

  /** Returns the steps that a plain retry with the same arguments keeps. */
  public static List<StepRecord> keptByARetry(StoredTask earlier, List<StepRecord> outline) {
    return keepsSteps(earlier, outline) ? RetrySteps.plain(earlier, outline).kept() : List.of();
  }

  /**
   * Gives a retry the steps before one.
   *
   * @throws IllegalArgumentException if the earlier task has no such step
   */
  public void inheritBefore(StoredTask earlier, NewRow retry, String from) {
    List<StepRecord> outline = tables.outline(earlier.id());
    RetrySteps steps = RetrySteps.from(earlier, outline, from);
    inherit(isSameCall(earlier, retry) ? inheritKeys(retry, steps, steps.kept()) : retry, steps);
  }

  private void inherit(NewRow retry, RetrySteps from) {
    UUID id = retry.task().id();
    StoredTask earlier = from.earlier();
    List<StepRecord> kept = from.kept();
    tables.copySignals(earlier.id(), id);
    Set<String> adopted = adoptRetriedChildren(id, from);
    List<StepRecord> tries = from.failedTries(adopted, tables::find);
    if (!kept.isEmpty() || !adopted.isEmpty() || !tries.isEmpty()) {
      tables.copy(earlier.id(), id, kept.stream().map(StepRecord::name).toList());
      tables.copyValues(earlier.id(), id);
      tries.forEach(step -> tables.add(id, step));

      tables.loosen(id, adopted);
      StepState steps = retry.task().steps().with(Run.NONE);
      DurableState durable = steps.durable().withStepsOf(earlier.steps().durable());
      TaskStory story = durable.story().repaired(from.repair(kept));
      tables.noted(retry.task().with(steps.with(durable.with(story))));
    }
  }

  /** Returns the names of the steps that the task has got. */
  private Set<String> adoptRetriedChildren(UUID task, RetrySteps from) {
    ChildRetries retries = new ChildRetries(tables, now);
    Set<String> names = new HashSet<>();
    for (StepRecord step : from.leading()) {
      StepRecord adopted =
          from.isFinal(step) ? null : retries.adopt(task, step, retries.latest(step.child()));
      if (adopted != null) {
        tables.add(task, adopted);
        names.add(adopted.name());
      }
    }
    return names;
  }
}
