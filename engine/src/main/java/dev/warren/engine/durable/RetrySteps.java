package dev.warren.engine.durable;

import dev.warren.engine.task.StoredTask;
import dev.warren.wire.step.ChildTry;
import dev.warren.wire.step.FailedStep;
import dev.warren.wire.step.PlanFormat;
import dev.warren.wire.step.StepRecord;
import dev.warren.wire.step.StepRecord.Kind;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;

/**
 * Decides which steps a retry gets from its earlier task.
 *
 * @param outline the earlier task's steps by their numbers
 * @param before the number of the first step that runs again in any case
 */
@NullMarked
record RetrySteps(StoredTask earlier, List<StepRecord> outline, int before) {

  /** Returns the steps that do not run again. */
  List<StepRecord> kept() {
    return outline.stream().filter(step -> step.number() < before && isFinal(step)).toList();
  }

  /** Returns whether the outcome of a step holds for a retry. */
  boolean isFinal(StepRecord step) {
    Instant endedAt = step.endedAt();
    if (endedAt == null || step.kind() == Kind.ATTEMPT) {
      return false;
    }
    return step.error() == null || (step.kind() != Kind.CHILD && !followsCancel(step, endedAt));
  }

  /**
   * The answer to a failure that the store gets after the cancel ends the run, so no handler of it
   * has begun. The test kit's clock stands still; there, that failure is the last step.
   */
  private boolean followsCancel(StepRecord step, Instant endedAt) {
    Instant cancelledAt = earlier.steps().durable().story().cancelledAt();
    return cancelledAt != null
        && (endedAt.isAfter(cancelledAt)
            || (endedAt.equals(cancelledAt) && step.equals(outline.get(outline.size() - 1))));
  }

  /**
   * Returns failed tries for the failures that kept steps follow. A worker checks at such a try
   * that it does not run behind its finally block. Each check costs a run, so of adjacent children
   * only the first and the last failure get one.
   *
   * @param adopted the children whose own retries count, and that therefore do not run again
   */
  List<StepRecord> failedTries(Set<String> adopted) {
    List<StepRecord> kept = kept();
    if (kept.isEmpty()
        || !earlier.steps().durable().holdsFailures()
        || PlanFormat.is(earlier.task())) {
      return List.of();
    }
    Set<String> children =
        outline.stream()
            .filter(step -> step.kind() == Kind.CHILD)
            .map(StepRecord::name)
            .collect(Collectors.toSet());
    List<StepRecord> tries = new ArrayList<>();
    int adjacent = 0;
    for (StepRecord step : outline.subList(0, outline.indexOf(kept.get(kept.size() - 1)))) {
      boolean needsTry =
          step.error() != null
              && !isFinal(step)
              && !adopted.contains(step.name())
              && !children.contains(ChildTry.of(step.name()).next().name());
      if (step.kind() != Kind.CHILD) {
        adjacent = 0;
      } else if (needsTry && ++adjacent > 2) {
        tries.remove(tries.size() - 1);
      }
      if (needsTry) {
        tries.add(failedTry(step));
      }
    }
    return tries;
  }

  private static StepRecord failedTry(StepRecord step) {
    return new StepRecord(
        step.name(),
        step.number(),
        Kind.ATTEMPT,
        new FailedStep(0, null, null).text(),
        step.error(),
        null,
        step.startedAt(),
        step.endedAt());
  }
}
