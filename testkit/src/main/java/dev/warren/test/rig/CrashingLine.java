package dev.warren.test.rig;

import dev.warren.wire.WireFormat;
import dev.warren.wire.step.StepAnswer;
import dev.warren.wire.step.StepAnswer.Released;
import dev.warren.wire.step.StepRecord;
import dev.warren.wire.step.StepRequest;
import dev.warren.wire.step.StepRequest.RecordSteps;
import dev.warren.worker.step.StepLine;
import java.util.List;
import java.util.function.Predicate;

/**
 * The way of a run to its store, on which the worker is lost at the next step: the first time
 * before the step is recorded, and the second time after. Thread-safe.
 */
final class CrashingLine implements StepLine {
  private final StepLine store;
  private final Predicate<List<String>> isFirstAt;
  private volatile boolean hasCrashed;

  /**
   * @param isFirstAt whether no run has come to these steps before
   */
  CrashingLine(StepLine store, Predicate<List<String>> isFirstAt) {
    this.store = store;
    this.isFirstAt = isFirstAt;
  }

  boolean hasCrashed() {
    return hasCrashed;
  }

  @Override
  public StepAnswer ask(StepRequest request) {
    if (!hasCrashed) {
      if (!(request instanceof RecordSteps recording)) {
        return store.ask(request);
      }
      List<String> names =
          recording.steps().stream()
              .filter(step -> step.error() == null)
              .map(StepRecord::name)
              .toList();
      if (names.isEmpty()) {
        return store.ask(request);
      }
      if (!isFirstAt.test(names)) {
        var _ = store.ask(request);
      }
      hasCrashed = true;
    }
    return new Released();
  }

  @Override
  public boolean isUndoReplay() {
    return store.isUndoReplay();
  }

  @Override
  public WireFormat wire() {
    return store.wire();
  }
}
