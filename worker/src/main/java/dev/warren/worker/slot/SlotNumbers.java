package dev.warren.worker.slot;

import dev.warren.concurrent.TaskWaits;
import dev.warren.logging.OncePerMinute;
import dev.warren.worker.execute.SlotNumber;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.BitSet;
import java.util.Collection;
import java.util.Collections;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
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

  private final Duration standstill = TaskWaits.standstill();
  private final OncePerMinute warnings = new OncePerMinute();
  private final BitSet taken = new BitSet(); // guarded by this, as are all below
  private final Deque<Thread> waiting = new ArrayDeque<>();
  private final Set<Held> runs = new HashSet<>();
  private int slots;
  private long lastBegin = System.nanoTime();
  private int spare; // so many of the slots stand in for blocked ones

  /** The slots of one run. */
  final class Held implements AutoCloseable {
    private final BitSet own = new BitSet(); // guarded by the SlotNumbers
    private final TaskWaits waits = TaskWaits.begin();
    private final long since = System.nanoTime();

    private boolean waitsForTaskOf(Collection<String> queues) {
      Set<String> awaited = waits.awaitedQueues();
      return awaited.contains(TaskWaits.ANY_QUEUE) || !Collections.disjoint(awaited, queues);
    }

    /** Frees them. A second call does nothing. */
    @Override
    public void close() {

      synchronized (SlotNumbers.this) {
        taken.andNot(own);
        own.clear();
        runs.remove(this);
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
      while (!me.equals(waiting.peek()) || taken.cardinality() + needed(wanted) > slots) {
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
    for (int i = 0; i < needed(wanted); i++) {
      held.own.set(taken.nextClearBit(0));
      taken.or(held.own);
    }
    runs.add(held);
    lastBegin = held.since;
    return held;
  }

  private int needed(int wanted) {
    return Math.min(wanted, regular());
  }

  /** The number of slots without the spare ones. */
  synchronized int regular() {
    return Math.max(1, slots - spare);
  }

  synchronized void setSpare(int count) {
    spare = count;
  }

  /** Counts the slots whose run has some age, and waits for another task of these queues. */
  int countBlocked(Collection<String> queues, Duration age) {
    Map<Held, Integer> old = new HashMap<>();
    long now = System.nanoTime();
    Duration still;
    synchronized (this) {
      still = Duration.ofNanos(taken.cardinality() >= slots ? now - lastBegin : 0);
      runs.stream()
          .filter(run -> now - run.since >= age.toNanos())
          .forEach(run -> old.put(run, run.own.cardinality()));
    }
    if (still.compareTo(standstill) >= 0) {
      suspectDeadlock(old.keySet(), queues);
    }
    old.keySet().removeIf(run -> !run.waitsForTaskOf(queues));
    return old.values().stream().mapToInt(Integer::intValue).sum();
  }

  private void suspectDeadlock(Set<Held> all, Collection<String> queues) {
    for (Held run : all) {
      if (run.waits.suspect(queues::contains) && warnings.tryAcquire("deadlock")) {
        TaskWaits.warnOfStandstill();
      }
    }
  }

  private void warnIfFirst(int wanted) {
    if (Thread.currentThread().equals(waiting.peek()) && warnings.tryAcquire("slots")) {
      log.warn(
          "A task has waited for {} slots for over {} s, and no later task begins before it. Give"
              + " tasks with several slots a worker of their own",
          wanted,
          LONG_WAIT.toSeconds());
    }
  }

  /** Returns the age of the newest run; zero unless so many runs have begun. */
  synchronized Duration newestAge(int expected) {
    long now = System.nanoTime();
    return runs.size() < expected
        ? Duration.ZERO
        : Duration.ofNanos(runs.stream().mapToLong(run -> now - run.since).min().orElse(0));
  }
}
