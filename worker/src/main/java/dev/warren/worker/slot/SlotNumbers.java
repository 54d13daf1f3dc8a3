package dev.warren.worker.slot;

import dev.warren.concurrent.TaskWaits;
import dev.warren.logging.OncePerMinute;
import dev.warren.time.Deadline;
import dev.warren.worker.execute.SlotNumber;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.BitSet;
import java.util.Collection;
import java.util.Collections;
import java.util.Deque;
import java.util.LinkedHashSet;
import java.util.SequencedSet;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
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

  /** A search for a deadlock inspects so many runs, and takes at most this part of the time. */
  private static final int MAX_INSPECTED = 64;

  private static final int SEARCH_SHARE = 20;

  private static final Logger log = LoggerFactory.getLogger(SlotNumbers.class);

  private final Duration standstill = TaskWaits.standstill();
  private final OncePerMinute warnings = new OncePerMinute();

  /** The runs that have ever waited for a task, so that no other run is looked at. */
  private final Set<Held> waiters = ConcurrentHashMap.newKeySet();

  // Used by the one thread that counts blocked slots.
  private final Deque<Held> uninspected = new ArrayDeque<>();
  private Deadline nextSearch = Deadline.in(Duration.ZERO);

  private final BitSet taken = new BitSet(); // guarded by this, as are all below
  private final SequencedSet<Thread> waiting = new LinkedHashSet<>();
  private final SequencedSet<Held> runs = new LinkedHashSet<>();
  private int used;
  private int slots;
  private long lastBegin = System.nanoTime();
  private int spare; // so many of the slots stand in for blocked ones

  /** The slots of one run. */
  final class Held implements AutoCloseable {

    private final int[] own;
    private final TaskWaits waits = TaskWaits.begin(() -> waiters.add(this));
    private final long since = System.nanoTime();
    private volatile boolean isClosed;

    private Held(int count) {
      this.own = new int[count];
    }

    private boolean waitsForTaskOf(Collection<String> queues) {
      Set<String> awaited = waits.awaitedQueues();
      return awaited.contains(TaskWaits.ANY_QUEUE) || !Collections.disjoint(awaited, queues);
    }

    /** Frees them. A second call does nothing. */
    @Override
    public void close() {
      isClosed = true;
      waiters.remove(this);
      synchronized (SlotNumbers.this) {
        if (runs.remove(this)) {
          for (int number : own) {
            taken.clear(number);
          }
          used -= own.length;
          wakeFirst();
        }
      }
    }
  }

  SlotNumbers(int slots) {
    this.slots = slots;
  }

  synchronized void resize(int count) {
    slots = count;
    wakeFirst();
  }

  private void wakeFirst() {
    if (!waiting.isEmpty()) {
      LockSupport.unpark(waiting.getFirst());
    }
  }

  /**
   * Waits for so many slots, or for all, and gives the calling thread the number of the first.
   *
   * @param isRevoked ends the wait without any slot, because the task will not run
   */
  Held take(int wanted, BooleanSupplier isRevoked) throws InterruptedException {
    Held held = takeOrQueue(wanted);
    if (held != null) {
      return held;
    }
    Deadline warning = Deadline.in(LONG_WAIT);
    try {
      for (; held == null; held = takeOrQueue(wanted)) {
        if (isRevoked.getAsBoolean()) {
          return new Held(0);
        }
        if (warning.hasPassed()) {
          warnIfFirst(wanted);
        }
        LockSupport.parkNanos(LOOK.toNanos());
        if (Thread.interrupted()) {
          throw new InterruptedException();
        }
      }
      return held;
    } finally {
      leaveQueue();
    }
  }

  private synchronized @Nullable Held takeOrQueue(int wanted) {
    Thread me = Thread.currentThread();
    int needed = Math.min(wanted, regular());
    if (used + needed > slots || !(waiting.isEmpty() || me.equals(waiting.getFirst()))) {
      waiting.add(me);
      return null;
    }
    Held held = new Held(needed);
    for (int i = 0; i < needed; i++) {
      held.own[i] = taken.nextClearBit(i == 0 ? 0 : held.own[i - 1]);
      taken.set(held.own[i]);
    }
    SlotNumber.set(held.own[0]);
    used += needed;
    runs.add(held);
    lastBegin = held.since;
    return held;
  }

  private synchronized void leaveQueue() {
    waiting.remove(Thread.currentThread());
    wakeFirst();
  }

  /** The number of slots without the spare ones. */
  synchronized int regular() {
    return Math.max(1, slots - spare);
  }

  synchronized int spare() {
    return spare;
  }

  /** Sets how many of the slots stand in for blocked ones. Call it before their number changes. */
  synchronized void setSpare(int count) {
    spare = count;
  }

  /** Counts the slots whose run has some age, and waits for another task of these queues. */
  int countBlocked(Collection<String> queues, Duration age) {
    if (!standsStill()) {
      uninspected.clear();
    } else if (nextSearch.hasPassed()) {
      suspectDeadlock(queues);
    }
    long now = System.nanoTime();
    waiters.removeIf(run -> run.isClosed);
    return waiters.stream()
        .filter(run -> now - run.since >= age.toNanos() && run.waitsForTaskOf(queues))
        .mapToInt(run -> run.own.length)
        .sum();
  }

  private synchronized boolean standsStill() {
    return used >= slots && System.nanoTime() - lastBegin >= standstill.toNanos();
  }

  private void suspectDeadlock(Collection<String> queues) {
    long began = System.nanoTime();
    if (uninspected.isEmpty()) {
      synchronized (this) {
        uninspected.addAll(runs);
      }
    }
    for (int i = 0; i < MAX_INSPECTED && !uninspected.isEmpty(); i++) {
      Held run = uninspected.remove();
      if (run.waits.suspect(queues::contains)) {
        waiters.add(run);
        if (warnings.tryAcquire("deadlock")) {
          TaskWaits.warnOfStandstill();
        }
      }
    }
    nextSearch = Deadline.inNanos(SEARCH_SHARE * (System.nanoTime() - began));
  }

  private synchronized void warnIfFirst(int wanted) {
    if (Thread.currentThread().equals(waiting.getFirst()) && warnings.tryAcquire("slots")) {
      log.warn(
          "A task has waited for {} slots for over {} s, and no later task begins before it. Give"
              + " tasks with several slots a worker of their own",
          wanted,
          LONG_WAIT.toSeconds());
    }
  }

  /** Returns the age of the newest run; zero unless so many runs have begun. */
  synchronized Duration newestAge(int expected) {
    return runs.isEmpty() || runs.size() < expected
        ? Duration.ZERO
        : Duration.ofNanos(System.nanoTime() - runs.getLast().since);
  }
}
