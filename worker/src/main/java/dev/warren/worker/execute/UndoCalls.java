package dev.warren.worker.execute;

import dev.warren.schedule.Hash;
import dev.warren.wire.codec.Envelope;
import dev.warren.wire.codec.Json;
import dev.warren.wire.step.StepRecord;
import dev.warren.wire.step.StepRecord.Kind;
import dev.warren.wire.step.UndoOwner;
import dev.warren.worker.execute.StepJournal.Begun;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import tools.jackson.databind.JsonNode;

/**
 * Records the undo calls of a run. If two steps have different calls under one name, both effects
 * stand, so one call is recorded with the name of its step too. Thread-safe; blocks for the store.
 */
@NullMarked
final class UndoCalls {
  private final StepJournal journal;
  private final Supplier<Instant> clock;
  private final Set<String> outerNames = ConcurrentHashMap.newKeySet(); // that this run has used

  UndoCalls(StepJournal journal, Supplier<Instant> clock) {
    this.journal = journal;
    this.clock = clock;
  }

  /**
   * Records a call outside the code of a step, unless it is recorded already.
   *
   * @param passes gets the name under which the call was asked for
   * @param entry writes the call for the name under which it is recorded
   */
  void outside(String given, Consumer<String> passes, UnaryOperator<String> entry) {
    String own = outerName(StepRecord.requireName("step", given));
    boolean wasFree = isFree(given);
    boolean hasOwn = journal.isRecorded(own);
    StepRecord inner = hasOwn ? null : journal.innerUndo(given);
    if (!outerNames.add(given) && (hasOwn || inner != null)) {
      throw journal.repeatedName(given);
    }
    // A rehearsal gets here too, and must not make a codec write.
    String call = inner == null || isEncoded(inner) ? null : entry.apply(own);
    boolean differs = inner != null && (call == null || !isRepeated(call, inner, given));
    if (inner != null && !differs && journal.isUndoAsked(given)) {
      return; // this run has made the call already
    }
    Begun begun =
        hasOwn || differs ? journal.begin(own, Kind.UNDO) : journal.beginUndo(given, wasFree);
    if (begun != null) {
      passes.accept(begun.name());
      StepRecord kept = begun.recorded();
      if (kept != null) {
        recordBehindRepair(kept, entry);
        return;
      } else if (recordIfFree(begun.name(), call == null ? entry.apply(begun.name()) : call)) {
        return;
      }
    }
    outerNames.remove(given); // a parallel step has taken the name meanwhile
    outside(given, passes, entry);
  }

  /** Waits for a parallel step that has asked for the name, until it has recorded its call. */
  private synchronized boolean isFree(String given) {
    return !journal.isUndoAsked(given);
  }

  /** Returns false if a parallel step has taken the name meanwhile. */
  private synchronized boolean recordIfFree(String name, String call) {
    boolean isFree = journal.innerUndo(name) == null;
    if (isFree) {
      journal.record(List.of(outer(name, call)));
    }
    return isFree;
  }

  /** Records the call anew if it follows another step now. The kept call stays with its step. */
  private void recordBehindRepair(StepRecord kept, UnaryOperator<String> entry) {
    String name = kept.name();
    String bypassed = journal.bypassedStepOf(kept);
    if (bypassed == null) {
      return;
    }
    String call = entry.apply(name);
    if (!isSameCall(kept, call)) {
      StepRecord earlier = next(nameFor(name, bypassed), String.valueOf(kept.value()));
      journal.loosen(earlier.name());
      journal.record(
          List.of(UndoOwner.of(bypassed, journal.scope()).mark(earlier), outer(name, call)));
    }
  }

  /**
   * Records a call in the code of a step. Parallel steps take turns, since they may share a name.
   *
   * @param replaces see {@link StepJournal#beginUndoInside}
   */
  synchronized void inside(
      String given, String step, boolean replaces, UnaryOperator<String> entry) {
    UndoOwner owner = UndoOwner.of(step, journal.scope());
    String own = nameFor(StepRecord.requireName("step", given), step);
    boolean hasOwn = journal.isRecorded(own);
    StepRecord other = hasOwn ? null : journal.undoOfAnotherStep(given, step);
    String call = other == null ? null : entry.apply(own);
    if (other != null && call != null && isRepeated(call, other, given)) {
      return;
    }
    String name = journal.beginUndoInside(hasOwn || other != null ? own : given, owner, replaces);
    if (name != null) {
      StepRecord first = replaces ? null : journal.undo(name);
      if (first != null && UnownedUndos.isOfTask(first, journal.scope())) {
        call = first.value(); // it only gets its owner
      }
      journal.record(List.of(owner.mark(next(name, call == null ? entry.apply(name) : call))));
    }
  }

  /** Returns whether a call equals an earlier one of its name that no later try replaces. */
  private boolean isRepeated(String call, StepRecord first, String given) {
    Stream<String> names =
        Stream.concat(
            Stream.of(first.name(), outerName(given)),
            journal.succeededSteps().stream().map(step -> nameFor(given, step)));
    return names.map(journal::undo).anyMatch(undo -> undo != null && isSameCall(undo, call));
  }

  private StepRecord outer(String name, String call) {
    return UndoOwner.OUTSIDE.mark(next(name, call));
  }

  private StepRecord next(String name, String call) {
    return journal.next(name, Kind.UNDO, call, clock.get());
  }

  private static String outerName(String undo) {
    return shortened(undo + " of the task");
  }

  private static String nameFor(String undo, String step) {
    return shortened(undo + " of '" + step + "'");
  }

  private static String shortened(String name) {
    return StepRecord.isName(name) ? name : "undo " + Hash.uuid(name);
  }

  private static boolean isEncoded(StepRecord recorded) {
    return String.valueOf(recorded.value()).contains(Envelope.MARK);
  }

  /** Arguments that a codec has encrypted or moved away differ each time. */
  private static boolean isSameCall(StepRecord recorded, String call) {
    JsonNode one = Json.forTrees().readTree(String.valueOf(recorded.value()));
    JsonNode other = Json.forTrees().readTree(call);
    return Stream.of("task", "args", "kwargs")
        .allMatch(member -> one.path(member).equals(other.path(member)));
  }
}
