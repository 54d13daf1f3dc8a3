package dev.warren.worker.slot;

import dev.warren.worker.execute.SlotNumber;
import java.util.ArrayDeque;
import java.util.BitSet;
import java.util.Deque;
import org.jspecify.annotations.NullMarked;

/**
 * Which slots the running tasks have. Tasks get theirs in the order in which they ask, so light
 * ones cannot starve a heavy one. Thread-safe.
 */
@NullMarked
final class SlotNumbers {
  private final BitSet taken = new BitSet(); // guarded by this, as are the next two
  private final Deque<Thread> waiting = new ArrayDeque<>();
  private int slots;

  /** The slots of one run. */
  final class Held implements AutoCloseable {
    private final BitSet own = new BitSet(); // guarded by the SlotNumbers

    /** Frees them. A second call does nothing. */
    @Override
    public void close() {
      synchronized (SlotNumbers.this) {
        taken.andNot(own);
        own.clear();
        SlotNumbers.this.notifyAll();
      }
    }
  }

  SlotNumbers(int slots) {
    this.slots = slots;
  }

  synchronized void resize(int count) {
    slots = count;
    notifyAll();
  }

  /** Waits for so many slots, or for all, and gives the calling thread the number of the first. */
  synchronized Held take(int wanted) throws InterruptedException {
    Thread me = Thread.currentThread();
    waiting.add(me);
    try {
      while (!me.equals(waiting.peek()) || taken.cardinality() + Math.min(wanted, slots) > slots) {
        wait();
      }
    } finally {
      waiting.remove(me);
      notifyAll();
    }
    SlotNumber.set(taken.nextClearBit(0));
    Held held = new Held();
    for (int i = 0; i < Math.min(wanted, slots); i++) {
      held.own.set(taken.nextClearBit(0));
      taken.or(held.own);
    }
    return held;
  }
}
