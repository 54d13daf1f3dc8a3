package dev.warren.test.memory;

import dev.warren.wire.step.StepAnswer;
import dev.warren.wire.step.StepAnswer.Verdict;
import dev.warren.wire.step.StepRecord;
import dev.warren.wire.step.StepRequest;
import java.util.List;
import java.util.function.Function;

/** The way of one run to the store in memory, on which its worker may be lost. Thread-safe. */
final class CrashingRun implements Function<StepRequest, StepAnswer> {
  private final Function<StepRequest, StepAnswer> store;
  private final Faults faults;
  private volatile boolean hasCrashed;

  CrashingRun(Function<StepRequest, StepAnswer> store, Faults faults) {
    this.store = store;
    this.faults = faults;
  }

  boolean hasCrashed() {
    return hasCrashed;
  }

  @Override
  public StepAnswer apply(StepRequest request) {
    List<String> names =
        request.steps().stream()
            .filter(step -> step.error() == null)
            .map(StepRecord::name)
            .toList();
    if (request.verb() != StepRequest.Verb.RECORD || names.isEmpty() || !faults.crashesAtSteps()) {
      return store.apply(request);
    }
    if (!faults.isFirstAt(request.task() + " " + names)) {
      var unused = store.apply(request);
    }
    hasCrashed = true;
    return StepAnswer.of(Verdict.RELEASED);
  }
}
