package dev.warren.worker.step;

import dev.warren.schedule.Hash;
import dev.warren.wire.codec.Envelope;
import dev.warren.wire.codec.Json;
import dev.warren.wire.step.StepRecord;
import dev.warren.wire.step.StepRecord.Kind;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/**
 * Names and records the undo calls of a run. A call is known by its name and the step that it is
 * in. If two share a name, the second is listed with its step. Guarded by its {@link StepJournal}.
 */
@NullMarked
final class UndoCalls {
  private final StepHistory history;
  private final StepRecorder recorder;
  private final RunState state;
  private final Set<String> outerNames = new HashSet<>(); // that this run has used

  UndoCalls(StepHistory history, StepRecorder recorder, RunState state) {
    this.history = history;
    this.recorder = recorder;
    this.state = state;
  }

  /**
   * Returns the name of a call outside steps; null if an equal call stands for it.
   *
   * @param entry writes the call for the name under which it is recorded
   */
  @Nullable String outerName(String given, UnaryOperator<String> entry) {
    String name = history.recordedAs(StepRecord.requireName("step", given));
    StepRecord first = history.get(name);
    if (!outerNames.add(given)) {
      throw state.hold(StepJournal.repeatedName(given));
    }
    String second = secondName(name, null);
    if (history.get(second) != null) {
      return second;
    }
    if (first == null
        || first.kind() != Kind.UNDO
        || (first.undoOf() == null && !(history.followsSkippedStep(first) && state.isOrdered()))) {
      return name;
    }
    // A rehearsal gets here too, and must not make a codec write.
    boolean isEncoded = String.valueOf(first.value()).contains(Envelope.MARK);
    return !isEncoded && isRepeated(entry.apply(second), name) ? null : second;
  }

  /**
   * Records a call in the code of a step. Later runs skip that code, and each try repeats it.
   *
   * @param replaces whether this try's call counts, because earlier tries were rolled back
   */
  void inside(String given, String step, boolean replaces, UnaryOperator<String> entry) {
    state.requireOwned();
    String first = history.recordedAs(StepRecord.requireName("step", given));
    StepRecord taken = history.get(first);
    if (taken != null && taken.kind() != Kind.UNDO) {
      throw state.hold(StepJournal.repeatedName(first));
    }
    String name = taken == null || step.equals(taken.undoOf()) ? first : secondName(first, step);
    StepRecord own = history.get(name);
    if (own != null && !replaces && !isInherited(own)) {
      return;
    }
    String call = entry.apply(name);
    if (own == null && taken != null && isRepeated(call, first)) {
      return;
    }
    history.loosen(name);
    recorder.record(List.of(recorder.next(name, Kind.UNDO, call, recorder.now()).inside(step)));
  }

  /** Returns whether a retry has got the call from its earlier task, whose id it still has. */
  private boolean isInherited(StepRecord undo) {
    return !String.valueOf(undo.value())
        .contains(StepRecord.childId(recorder.scope(), undo.name()).toString());
  }

  /** Returns whether a call equals one of its name that no later try replaces. */
  private boolean isRepeated(String call, String name) {
    return history.all().stream()
        .filter(undo -> undo.kind() == Kind.UNDO && isSettled(undo))
        .filter(
            undo -> undo.name().equals(name) || undo.name().equals(secondName(name, undo.undoOf())))
        .anyMatch(undo -> isSameCall(undo, call));
  }

  private boolean isSettled(StepRecord undo) {
    String step = undo.undoOf();
    return step == null || !isInherited(undo) || history.hasSucceeded(step);
  }

  private static String secondName(String undo, @Nullable String step) {
    String name = undo + (step == null ? " of the task" : " of '" + step + "'");
    return StepRecord.isName(name) ? name : "undo " + Hash.uuid(name);
  }

  /** Arguments that a codec has encrypted or moved away differ each time. */
  private static boolean isSameCall(StepRecord recorded, String call) {
    JsonNode one = Json.forTrees().readTree(String.valueOf(recorded.value()));
    JsonNode other = Json.forTrees().readTree(call);
    return Stream.of("task", "args", "kwargs")
        .allMatch(member -> Objects.equals(one.path(member), other.path(member)));
  }
}
