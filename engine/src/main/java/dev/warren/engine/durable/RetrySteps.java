package dev.warren.engine.durable;

import dev.warren.engine.task.StoredTask;
import dev.warren.wire.codec.ShortText;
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
  private static final int MAX_LISTED_STEPS = 20;
  private static final int MAX_QUOTED_LENGTH = 200;

  /**
   * Returns the steps of a retry that begins at a step, or at a group of children.
   *
   * @throws IllegalArgumentException if the earlier task has no such step
   */
  static RetrySteps from(StoredTask earlier, List<StepRecord> outline, String name) {
    for (StepRecord step : outline) {
      if (step.name().equals(name) || step.name().startsWith(name + "[")) {
        return new RetrySteps(earlier, outline, step.number());
      }
    }
    int more = outline.size() - MAX_LISTED_STEPS;
    throw new IllegalArgumentException(
        "must be the name of one of the task's steps, not '%s'; it has %s%s"
            .formatted(
                ShortText.of(name, MAX_QUOTED_LENGTH),
                outline.stream().limit(MAX_LISTED_STEPS).map(StepRecord::name).toList(),
                more > 0 ? " and " + more + " more" : ""));
  }

  /**
   * Warns if the retry keeps a step that a catch or finally block may have reversed. Only the
   * operator knows whether it has, so the retry runs.
   *
   * @param loose the loose steps, which include those that ran while a failure left the method
   */
  List<String> cleanUpWarnings(String from, Set<String> loose) {
    if (kept().stream().noneMatch(StepRecord::hasSucceeded)) {
      return List.of();
    }
    return outline.stream()
        .dropWhile(this::isFinal)
        .filter(step -> step.number() >= before && step.hasSucceeded())
        .map(StepRecord::name)
        .filter(name -> loose.contains(name) && !name.startsWith(StepRecord.SINCE))
        .reduce((first, last) -> last)
        .map(
            name ->
                "this retry keeps the steps before '%s', but '%s' ran after a failure. If that has reversed a kept step, as an unlock reverses a lock, the retry runs without that step's effect; in that case, retry from the reversed step"
                    .formatted(from, name))
        .stream()
        .toList();
  }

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
