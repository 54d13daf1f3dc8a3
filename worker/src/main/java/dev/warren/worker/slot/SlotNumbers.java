package dev.warren.worker.slot;

import dev.warren.rabbit.connection.OncePerMinute;
import dev.warren.worker.execute.SlotNumber;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.BitSet;
import java.util.Deque;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.NullMarked;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Which slots the running tasks have. Tasks get theirs in the order in which they ask, so light
 * ones cannot starve a heavy one. Thread-safe.
 */
@NullMarked
final class SlotNumbers {
  private static final Duration LOOK = Duration.ofMillis(500);
  private static final Duration LONG_WAIT = Duration.ofMinutes(1);
  private static final Logger log = LoggerFactory.getLogger(SlotNumbers.class);

  private final OncePerMinute warnings = new OncePerMinute();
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

  /**
   * Waits for so many slots, or for all, and gives the calling thread the number of the first.
   *
   * @param isRevoked ends the wait without any slot, because the task will not run
   */
  synchronized Held take(int wanted, BooleanSupplier isRevoked) throws InterruptedException {
    Thread me = Thread.currentThread();
    long began = System.nanoTime();
    waiting.add(me);
    try {
      while (!me.equals(waiting.peek()) || taken.cardinality() + Math.min(wanted, slots) > slots) {
        if (isRevoked.getAsBoolean()) {
          return new Held();
        }
        if (System.nanoTime() - began > LONG_WAIT.toNanos()) {
          warnIfFirst(wanted);
        }
        wait(LOOK.toMillis());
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

  private void warnIfFirst(int wanted) {
    if (Thread.currentThread().equals(waiting.peek()) && warnings.tryAcquire("slots")) {
      log.warn(
          "A task has waited for {} slots for over {} s, and no later task begins before it. If a running"
              + " task waits for a later one, cancel one of the two, and give tasks with several"
              + " slots a worker of their own",
          wanted,
          LONG_WAIT.toSeconds());
    }
  }
}
