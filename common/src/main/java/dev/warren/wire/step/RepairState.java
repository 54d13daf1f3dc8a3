package dev.warren.wire.step;

import dev.warren.wire.step.StepRequest.Condition;
import java.util.BitSet;
import java.util.Collection;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * What the latest resume or retry allows a durable task. A run meets recorded failures one by one,
 * so a repair counts once for each that is older than it. Stores keep this record as JSON.
 *
 * @param failures the numbers of the steps that may still run again, as in {@link Condition}
 * @param keptUpTo the highest step number when a person chose to keep later steps; 0 if none has
 * @param undecided null unless the task needs a choice before it runs again
 * @param isFresh whether the repair has kept failures, and no run has recorded anything since
 */
@NullMarked
public record RepairState(
    String failures, int keptUpTo, @Nullable LaterSteps undecided, boolean isFresh) {
  public static final RepairState NONE = new RepairState("", 0, null);

  /** Bounds the size of the set. No worker gives a step a higher number. */
  private static final int MAX_NUMBER = 1_000_000;

  /** Creates a state that no repair has just left. */
  public RepairState(String failures, int keptUpTo, @Nullable LaterSteps undecided) {
    this(failures, keptUpTo, undecided, false);
  }

  /**
   * Returns the state after a repair of a task with these steps. It counts for children that still
   * run, too.
   */
  public static RepairState after(Collection<StepRecord> steps, boolean keepsLaterSteps) {
    int last = steps.stream().mapToInt(StepRecord::number).max().orElse(0);
    BitSet failures = new BitSet();
    steps.stream()
        .filter(step -> step.kind() == StepRecord.Kind.STEP || step.kind() == StepRecord.Kind.CHILD)
        .filter(step -> !step.hasSucceeded() && step.number() <= MAX_NUMBER)
        .forEach(step -> failures.set(step.number()));
    return new RepairState(
        Condition.text(failures), keepsLaterSteps ? last : 0, null, !failures.isEmpty());
  }

  /** Returns whether a failure may run again. A cancelled child needs a repair of its own. */
  public boolean covers(StepRecord failed) {
    return Condition.numbers(failures).get(failed.number()) && !failed.wasRevoked();
  }

  /** Returns this state with the choice that the task needs, if any. */
  public RepairState asking(@Nullable LaterSteps choice) {
    return new RepairState(failures, keptUpTo, choice, isFresh);
  }

  /** Returns the state once these steps are recorded. A failure that runs again is used up. */
  public RepairState recorded(List<StepRecord> steps, @Nullable LaterSteps later) {
    BitSet left = Condition.numbers(failures);
    steps.stream()
        .filter(step -> step.kind() == StepRecord.Kind.ATTEMPT)
        .forEach(step -> left.clear(step.number()));
    return new RepairState(Condition.text(left), keptUpTo, later == null ? undecided : later);
  }
}
