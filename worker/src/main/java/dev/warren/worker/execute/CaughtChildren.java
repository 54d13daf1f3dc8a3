package dev.warren.worker.execute;

import dev.warren.wire.step.StepRecord;
import dev.warren.wire.step.StepRequest.Condition;
import dev.warren.wire.step.StepRequest.Remarks;
import java.util.BitSet;
import java.util.HashSet;
import java.util.Set;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Tracks the failures of children that the code has got, and that have not left its method. The
 * store needs them so that a retry does not run a child beside its fallback. One failure stands for
 * all of its group. Not thread-safe.
 */
@NullMarked
final class CaughtChildren {
  private final Set<String> groups = new HashSet<>();
  private boolean hasOwnException;
  private boolean hasUnsent;

  void thrown(StepRecord child) {
    hasUnsent |= groups.add(child.group());
  }

  void escaped(StepRecord child) {
    hasUnsent |= groups.remove(child.group());
  }

  /** Notes that the method has thrown an exception that names no failed step. */
  void threwOwnException() {
    hasOwnException = true;
    hasUnsent |= !groups.isEmpty();
  }

  boolean hasUnsent() {
    return hasUnsent;
  }

  /** Returns all caught children if they have changed since the last call; otherwise null. */
  @Nullable String takeUnsent(StepHistory history) {
    if (!hasUnsent) {
      return null;
    }
    hasUnsent = false;
    BitSet numbers = new BitSet();
    numbers.set(Remarks.OWN_EXCEPTION, hasOwnException);
    history.all().stream()
        .filter(step -> step.kind() == StepRecord.Kind.CHILD && step.error() != null)
        .filter(child -> history.isAsked(child.name()) && groups.contains(child.group()))
        .forEach(child -> numbers.set(child.number()));
    return Condition.text(numbers);
  }
}
