package dev.warren.worker.execute;

import dev.warren.wire.step.StepRecord;
import dev.warren.wire.step.StepRequest.Condition;
import java.util.BitSet;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Tracks the children that a run has passed: their thread has read the result, and has got to its
 * next step or undoWith. After a cancel, the store warns of the others. Not thread-safe.
 */
@NullMarked
final class ChildReads {
  private final Map<Thread, BitSet> readByThread = new HashMap<>();
  private final BitSet unsent = new BitSet();

  /** Notes that the calling thread awaits children. */
  void await() {
    readByThread.putIfAbsent(Thread.currentThread(), new BitSet());
  }

  void read(StepRecord child) {
    readByThread.computeIfAbsent(Thread.currentThread(), first -> new BitSet()).set(child.number());
  }

  /** Notes the calling thread's next call. After an undoWith, it may read more children. */
  void pass(boolean isUndo) {
    BitSet read = readByThread.remove(Thread.currentThread());
    if (read != null) {
      unsent.or(read);
      if (isUndo) {
        await();
      }
    }
  }

  /** Whether any thread has awaited children since its last step. */
  boolean isReading() {
    return !readByThread.isEmpty();
  }

  boolean hasUnsent() {
    return !unsent.isEmpty();
  }

  /** Returns the children that were passed since the last call; null if there are none. */
  @Nullable String takeUnsent() {
    String numbers = hasUnsent() ? Condition.text(unsent) : null;
    unsent.clear();
    return numbers;
  }
}
