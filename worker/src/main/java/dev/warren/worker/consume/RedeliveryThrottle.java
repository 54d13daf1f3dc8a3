package dev.warren.worker.consume;

import dev.warren.WarrenException;
import dev.warren.rabbit.Broker;
import dev.warren.time.Deadline;
import dev.warren.transport.QueueCounts;
import dev.warren.worker.delivery.WaitingDeliveries;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.NullMarked;

/**
 * Keeps a redelivered backlog in its queue. Each of its tasks passes through {@code <queue>.due},
 * which has neither a bound nor priorities. So tasks go there only as fast as slots take them out.
 * Not thread-safe.
 */
@NullMarked
final class RedeliveryThrottle {
  /** Enough to keep the slots busy until the next update. */
  private static final int MAX_DUE = 100;

  private static final Duration PREFETCH_FOR = Duration.ofSeconds(10);

  private final Broker broker;
  private final WaitingDeliveries slots;
  private final Map<String, Deadline> recovering = new HashMap<>();

  RedeliveryThrottle(Broker broker, WaitingDeliveries slots) {
    this.broker = broker;
    this.slots = slots;
  }

  /**
   * Returns the queues that have such a backlog, whose {@code .due} needs a prefetch. Blocks for
   * the broker.
   */
  Set<String> update() {
    for (String queue : List.copyOf(slots.withRedeliveries())) {
      boolean isFull = countDue(queue) > Math.max(MAX_DUE, slots.idle());
      if (isFull || recovering.containsKey(queue)) {
        recovering.put(queue, Deadline.in(PREFETCH_FOR));
      }
      if (!isFull) {
        slots.withRedeliveries().remove(queue);
      }
      slots.throttle(queue, isFull);
    }
    recovering.values().removeIf(Deadline::hasPassed);
    return recovering.keySet();
  }

  private long countDue(String queue) {
    try {
      QueueCounts counts = broker.counts(queue);
      return counts == null ? 0 : counts.delayed();
    } catch (WarrenException unavailable) {
      return 0;
    }
  }
}
