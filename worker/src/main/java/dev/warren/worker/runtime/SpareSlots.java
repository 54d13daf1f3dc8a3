package dev.warren.worker.runtime;

import dev.warren.rabbit.connection.OncePerMinute;
import dev.warren.worker.consume.Consumers;
import dev.warren.worker.slot.SlotThreads;
import java.time.Duration;
import org.jspecify.annotations.NullMarked;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Adds a slot for each one that waits for another task of this worker's queues, for as long as it
 * waits. Otherwise such tasks could take all slots, and wait for ever. One thread updates it.
 */
@NullMarked
final class SpareSlots {
  /** Each has a thread, and a channel for each queue. */
  private static final int MAX_SPARE = 500;

  /** A shorter wait is not worth a channel, unless others wait already. */
  private static final Duration GRACE = Duration.ofMillis(200);

  private static final Logger log = LoggerFactory.getLogger(SpareSlots.class);

  private final SlotThreads threads;
  private final Consumers consumers;
  private final OncePerMinute warnings = new OncePerMinute();
  private int spare;
  private volatile int blocked;

  SpareSlots(SlotThreads threads, Consumers consumers) {
    this.threads = threads;
    this.consumers = consumers;
  }

  void update() {
    blocked = threads.countBlocked(consumers.queues(), spare == 0 ? GRACE : Duration.ZERO);
    int wanted = Math.min(blocked, MAX_SPARE);
    try {
      if (wanted != spare) {
        threads.setSpare(wanted);
        consumers.resize(wanted - spare);
        spare = wanted;
      }
    } catch (IllegalArgumentException noChannels) {
      threads.setSpare(spare);
    }
    if (blocked > spare && warnings.tryAcquire("spare")) {
      log.warn(
          "{} slots wait for other tasks of this worker's queues, and only {} could be replaced. Give the awaited tasks a queue of their own, or wait in a durable task",
          blocked,
          spare);
    }
  }

  /** The number of slots that wait for other tasks. Thread-safe. */
  int blocked() {
    return blocked;
  }
}
