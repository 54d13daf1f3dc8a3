package dev.warren.engine.durable;

import dev.warren.engine.task.StoredTask;
import dev.warren.engine.task.TaskState;
import dev.warren.engine.task.TaskStateMachine;
import dev.warren.engine.task.TaskStory;
import dev.warren.wire.codec.ShortText;
import dev.warren.wire.step.FailedStep;
import dev.warren.wire.step.PlanFormat;
import dev.warren.wire.step.RepairState;
import dev.warren.wire.step.StepKeys;
import dev.warren.wire.step.StepRecord;
import dev.warren.wire.step.StepRecord.Kind;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;

/**
 * Decides which steps a retry gets from its earlier task, and which a resume from a step keeps.
 *
 * @param outline the earlier task's own steps by their numbers
 * @param before the index of the chosen step; the size of the outline for a plain retry
 */
@NullMarked
record RetrySteps(StoredTask earlier, List<StepRecord> outline, int before) {
  private static final int MAX_LISTED_STEPS = 20;
  private static final int MAX_QUOTED_LENGTH = 200;

  /** Returns the steps of a plain retry. */
  static RetrySteps plain(StoredTask earlier, List<StepRecord> all) {
    return new RetrySteps(earlier, own(all), own(all).size());
  }

  /**
   * Returns the steps of a repair that begins at a step, or at a group of children.
   *
   * @throws IllegalArgumentException if the earlier task has no such step
   */
  static RetrySteps from(StoredTask earlier, List<StepRecord> all, String name) {
    List<StepRecord> own = own(all);
    int chosen = indexOf(own, name);
    if (chosen >= 0) {
      return new RetrySteps(earlier, own, chosen);
    }
    int more = own.size() - MAX_LISTED_STEPS;
    throw new IllegalArgumentException(
        "must be the name of one of the task's steps, not '%s'; it has %s%s"
            .formatted(
                ShortText.of(name, MAX_QUOTED_LENGTH),
                own.stream().limit(MAX_LISTED_STEPS).map(StepRecord::name).toList(),
                more > 0 ? " and " + more + " more" : ""));
  }

  /** Returns the index of a step, or of the first member of a group; -1 if there is none. */
  static int indexOf(List<StepRecord> outline, String name) {
    List<String> names = outline.stream().map(StepRecord::name).toList();
    return names.indexOf(names.contains(name) ? name : name + "[0]");
  }

  /** Leaves out the step that has started the task's undo. */
  private static List<StepRecord> own(List<StepRecord> all) {
    return all.stream().filter(step -> step.number() < StepEnds.NUMBER_OF_UNDO).toList();
  }

  /** Returns the steps that may be kept. */
  List<StepRecord> leading() {
    return outline.subList(0, before);
  }

  /**
   * Returns the steps that do not run again. An undo call inside a step goes with that step. If the
   * step has not succeeded and the call has not run, it stays, because a try may have had an
   * effect.
   */
  List<StepRecord> kept() {
    Set<String> kept = names(leading(), this::isFinal);
    Set<String> repeated = names(outline, step -> step.hasSucceeded() || isChosen(step));
    return outline.stream()
        .filter(step -> {
          String owner = step.undoOf();
          return owner == null
              ? kept.contains(step.name())
              : kept.contains(owner) || (!isUndone() && !repeated.contains(owner));
        })
        .toList();
  }

  private static Set<String> names(List<StepRecord> steps, Predicate<StepRecord> which) {
    return steps.stream().filter(which).map(StepRecord::name).collect(Collectors.toSet());
  }

  private boolean isChosen(StepRecord step) {
    return before < outline.size() && step.equals(outline.get(before));
  }

  private boolean isUndone() {
    return earlier.state().isFinished()
        && earlier.state() != TaskState.SUCCEEDED
        && !earlier.steps().durable().skipsUndo();
  }

  /**
   * Returns the idempotency keys for the next run. New are those of the chosen step, of those that
   * have succeeded and run again, and of those whose own undo call has run. If an earlier call
   * outside steps has run, the key of a step that has not succeeded is in doubt.
   */
  StepKeys keys(Collection<StepRecord> kept) {
    Set<StepRecord> staying = new HashSet<>(kept);
    List<Long> renewed = new ArrayList<>();
    List<Long> inDoubt = new ArrayList<>();
    boolean followsUndo = false;
    for (StepRecord step : outline) {
      String owner = step.undoOf();
      followsUndo |= step.kind() == Kind.UNDO && owner == null && isUndone();
      if (staying.contains(step)) {
        continue;
      }
      if (owner != null && isUndone()) {
        renewed.add(StepKeys.hash(owner));
      } else if (isChosen(step) || (step.kind() == Kind.STEP && step.hasSucceeded())) {
        renewed.add(StepKeys.hash(step.name()));
      } else if (followsUndo && step.error() != null && step.child() == null) {
        inDoubt.add(StepKeys.hash(step.name()));
      }
    }
    return Objects.requireNonNullElseGet(
            story().keys(), () -> new StepKeys(earlier.scope(), Map.of(), Set.of()))
        .doubt(inDoubt)
        .renew(renewed, UUID.randomUUID());
  }

  /** Returns what the retry allows. A plain one makes no choice that the earlier task needed. */
  RepairState repair(List<StepRecord> kept) {
    return RepairState.after(kept, false)
        .asking(before == outline.size() ? story().repair().undecided() : null);
  }

  private TaskStory story() {
    return earlier.steps().durable().story();
  }

  /**
   * Returns whether the outcome of a step holds for a retry. Only code can handle a failure. If a
   * kept one leaves the method after all, the worker repeats it.
   */
  boolean isFinal(StepRecord step) {
    Instant endedAt = step.endedAt();
    if (endedAt == null || step.kind() == Kind.ATTEMPT) {
      return false;
    }
    return step.error() == null || (hasDurableCode() && !hasEndedWithTask(step, endedAt));
  }

  /** Returns whether a step has failed because its task has ended, or since then. */
  private boolean hasEndedWithTask(StepRecord step, Instant endedAt) {
    Instant end = story().cancelledAt() != null ? story().cancelledAt() : earlier.finishedAt();
    return step.kind() == Kind.CHILD
        && end != null
        && (step.wasRevoked() ? !endedAt.isBefore(end) : endedAt.isAfter(end));
  }

  /**
   * Returns the failed tries that the retry gets. They keep the places of steps that run again
   * ahead of kept ones. That of a durable child or a workflow also lets the next try keep its
   * steps.
   *
   * @param adopted the children that the retry has got already
   */
  List<StepRecord> failedTries(
      Set<String> adopted, Function<Collection<UUID>, List<StoredTask>> find) {
    List<StepRecord> again =
        leading().stream()
            .filter(step -> !isFinal(step) && !adopted.contains(step.name()))
            .filter(step -> step.error() != null || step.kind() == Kind.CHILD)
            .toList();
    Set<UUID> durable =
        find.apply(again.stream().map(StepRecord::child).filter(Objects::nonNull).toList()).stream()
            .filter(child -> child.steps().isDurable() && child.state().isFinished())
            .map(StoredTask::id)
            .collect(Collectors.toSet());
    int lastKept =
        leading().stream()
            .filter(step -> hasDurableCode() && isFinal(step))
            .mapToInt(StepRecord::number)
            .max()
            .orElse(0);
    return again.stream()
        .filter(step -> step.number() < lastKept || durable.contains(step.child()))
        .map(RetrySteps::failedTry)
        .toList();
  }

  private static StepRecord failedTry(StepRecord step) {
    boolean isChild = step.kind() == Kind.CHILD || step.isFailedTryOfChild();
    return new StepRecord(
        step.name(),
        step.number(),
        Kind.ATTEMPT,
        isChild ? null : new FailedStep(0, null, null).text(),
        Objects.requireNonNullElse(step.error(), TaskStateMachine.CANCELLED),
        step.child(),
        step.startedAt(),
        Objects.requireNonNullElse(step.endedAt(), step.startedAt()),
        step.tryNumber(),
        null,
        null);
  }

  private boolean hasDurableCode() {
    return earlier.steps().durable().holdsFailures() && !PlanFormat.is(earlier.task());
  }
}
