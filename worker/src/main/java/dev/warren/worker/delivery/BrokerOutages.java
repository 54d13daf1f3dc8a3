package dev.warren.worker.delivery;

import dev.warren.time.Deadline;
import dev.warren.worker.settle.Delivery;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongSupplier;
import org.jspecify.annotations.NullMarked;

/**
 * Tells whether an outage of the broker explains a redelivery. A broker that has crashed marks all
 * messages of its classic queues as redelivered. Only a worker that has lived through the outage
 * knows of it. Thread-safe; never blocks.
 */
@NullMarked
final class BrokerOutages {
  /** Deliveries on different channels overtake each other by less than this. */
  private static final Duration REORDERING = Duration.ofSeconds(1);

  /** Marked messages lead their queue, so they end soon after the first unmarked one. */
  private record EndOfMarks(long outage, Deadline deadline) {}

  private final LongSupplier lastOutageMillis;
  private final Map<String, EndOfMarks> bySource = new ConcurrentHashMap<>();

  BrokerOutages(LongSupplier lastOutageMillis) {
    this.lastOutageMillis = lastOutageMillis;
  }

  /** Call it for each delivery, when it arrives. */
  boolean explains(Delivery delivery) {
    long outage = lastOutageMillis.getAsLong();
    if (outage == 0) {
      return false;
    }
    if (delivery.history().isFromRunningQueue()) {
      return delivery.history().isOlderThan(outage);
    }
    EndOfMarks end = bySource.get(delivery.source());
    if (delivery.isRedelivered()) {
      return (end == null || end.outage != outage || !end.deadline.hasPassed())
          && delivery.history().isOlderThan(outage);
    }
    if (end == null || end.outage != outage) {
      bySource.put(delivery.source(), new EndOfMarks(outage, Deadline.in(REORDERING)));
    }
    return false;
  }
}
