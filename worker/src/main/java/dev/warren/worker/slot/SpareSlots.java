package dev.warren.worker.slot;

import dev.warren.logging.OncePerMinute;
import java.time.Duration;
import java.util.Collection;
import java.util.function.IntConsumer;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Adds a slot for each one that waits for another task of this worker's queues, for as long as it
 * waits. Otherwise such tasks could take all slots, and wait for ever. One thread updates it.
 */
public final class SpareSlots {
  /** A worker has at most as many spare slots as regular ones, but a small one may have so many. */
  private static final int FEW_SPARE = 500;

  private static final Logger log = LoggerFactory.getLogger(SpareSlots.class);

  private final SlotNumbers numbers;
  private final Duration grace;
  private final Supplier<Collection<String>> queues;
  private final IntConsumer resizeBy;
  private final OncePerMinute warnings = new OncePerMinute();
  private int spare;
  private volatile int blocked;

  /**
   * @param grace a shorter wait is not worth a slot, unless others wait already
   * @param resizeBy changes the number of slots; throws {@link IllegalArgumentException} if it
   *     cannot
   */
  public SpareSlots(
      SlotThreads threads,
      Duration grace,
      Supplier<Collection<String>> queues,
      IntConsumer resizeBy) {
    this.numbers = threads.numbers;
    this.grace = grace;
    this.queues = queues;
    this.resizeBy = resizeBy;
  }

  public void update() {
    blocked = numbers.countBlocked(queues.get(), spare == 0 ? grace : Duration.ZERO);
    int wanted = Math.min(blocked, Math.max(FEW_SPARE, numbers.regular()));
    try {
      if (wanted != spare) {
        numbers.setSpare(wanted);
        resizeBy.accept(wanted - spare);
        spare = wanted;
      }
    } catch (IllegalArgumentException outOfRange) {
      numbers.setSpare(spare);
    }
    if (blocked > spare && warnings.tryAcquire("spare")) {
      log.warn(
          "{} slots wait for other tasks of this worker's queues, and only {} could be replaced. Give the awaited tasks a queue of their own, or wait in a durable task",
          blocked,
          spare);
    }
  }

  /** The number of slots that wait for other tasks. Thread-safe. */
  public int blocked() {
    return blocked;
  }
}
