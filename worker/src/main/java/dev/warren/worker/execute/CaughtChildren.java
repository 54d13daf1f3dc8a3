package dev.warren.worker.execute;

import dev.warren.wire.step.CaughtFailures;
import dev.warren.wire.step.StepRecord;
import java.util.BitSet;
import java.util.HashSet;
import java.util.Set;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Tracks the failures of children that the code has caught. The store needs them so that a retry
 * does not run a child beside its fallback. One failure stands for all of its group. Not
 * thread-safe.
 */
@NullMarked
final class CaughtChildren {
  private final Set<String> handled = new HashSet<>();
  private final Set<String> doubtful = new HashSet<>();
  private int firstHandler;
  private boolean hasUnsent;

  void thrown(StepRecord child) {
    hasUnsent |= handled.add(child.group());
  }

  /**
   * Notes that a failure has left the method.
   *
   * @param handler the first step since it was thrown, if there is one
   */
  void escaped(StepRecord child, @Nullable StepRecord handler) {
    if (handled.remove(child.group())) {
      hasUnsent = true;
      if (handler != null) {
        doubtful.add(child.group());
        firstHandler = Math.max(firstHandler, handler.number());
      }
    }
  }

  /** Notes that the method has thrown an exception that names no failed step. */
  void threwOwnException() {
    hasUnsent |= doubtful.addAll(handled);
    handled.clear();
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
    return new CaughtFailures(numbers(handled, history), numbers(doubtful, history), firstHandler)
        .text();
  }

  private static BitSet numbers(Set<String> groups, StepHistory history) {
    BitSet numbers = new BitSet();
    history.all().stream()
        .filter(step -> step.kind() == StepRecord.Kind.CHILD && step.error() != null)
        .filter(child -> history.isAsked(child.name()) && groups.contains(child.group()))
        .forEach(child -> numbers.set(child.number()));
    return numbers;
  }
}
