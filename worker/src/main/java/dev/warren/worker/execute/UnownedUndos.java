package dev.warren.worker.execute;

import dev.warren.wire.step.StepRecord;
import dev.warren.wire.step.StepRecord.Kind;
import java.time.Duration;
import java.util.Comparator;
import java.util.UUID;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Infers the step of an undo call that an earlier release has recorded without its owner. A call
 * inside a step is loose, and that step is recorded behind it. Each method returns false for any
 * other call, and if in doubt. Not thread-safe.
 */
@NullMarked
record UnownedUndos(StepHistory history, StepPath path) {
  /** An engine dates a step by its arrival, so its start may be so much too late. */
  private static final Duration MAX_LATENCY = Duration.ofSeconds(1);

  /** Returns whether this task has made the call. A retry inherits calls with their ids. */
  static boolean isOfTask(StepRecord undo, UUID scope) {
    return undo.child() == null
        && String.valueOf(undo.value()).contains(StepRecord.childId(scope, undo.name()).toString());
  }

  /** Returns whether the call is from an earlier try of a step in this task. */
  boolean isOfTry(StepRecord undo, String step, UUID scope) {
    if (!mayBeInner(undo) || !isOfTask(undo, scope)) {
      return false;
    }
    StepRecord next = stepBehind(undo);
    return next == null || next.name().equals(step);
  }

  /** Returns whether the call is from a step that the task's own thread has passed before this. */
  boolean isOfStepBefore(StepRecord undo, String step) {
    boolean isTried = history.get(step) != null; // only then may the call be its own
    return path.isSequential(step) && (isTried ? isOfPassedStep(undo) : passedStep(undo) != null);
  }

  /** Returns whether the call is from a step that the task's own thread has passed. */
  boolean isOfPassedStep(StepRecord undo) {
    StepRecord passed = passedStep(undo);
    // A step that a repair runs again is also recorded behind the calls of its catch block.
    return passed != null && passed.startedAt().isBefore(undo.startedAt().plus(MAX_LATENCY));
  }

  private @Nullable StepRecord passedStep(StepRecord undo) {
    StepRecord next = mayBeInner(undo) ? stepBehind(undo) : null;
    return next != null && next.kind() == Kind.STEP && path.isSequential(next.name()) ? next : null;
  }

  private boolean mayBeInner(StepRecord undo) {
    return undo.child() == null && history.isLoose(undo.name());
  }

  private @Nullable StepRecord stepBehind(StepRecord undo) {
    return history.all().stream()
        .filter(step -> step.number() > undo.number() && step.kind() != Kind.UNDO)
        .min(Comparator.comparingInt(StepRecord::number))
        .orElse(null);
  }
}
