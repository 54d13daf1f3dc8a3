package dev.warren.worker.consume;

import dev.warren.rabbit.Broker;
import dev.warren.time.Deadline;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Predicate;

/**
 * Consumers that a worker no longer wants, until their channels are closed. That takes time,
 * because deliveries may be on their way or unsettled. Not thread-safe.
 */
final class RetiringConsumers {

  /** The timeout for a consumer to end with no delivery on its way. */
  static final Duration DELIVERY_TIMEOUT = Duration.ofSeconds(3);

  private static final Duration STOP_CHECK = Duration.ofMillis(20);

  /** Each consumer with the deadline at which it is cancelled in any case. */
  private final Map<ConsumerGroup, Deadline> retiring = new LinkedHashMap<>();

  /** Stops a consumer. */
  void add(ConsumerGroup consumer) {
    consumer.stop();
    retiring.put(consumer, Deadline.in(DELIVERY_TIMEOUT));
  }

  /** Forgets a consumer that was restarted. */
  void remove(ConsumerGroup consumer) {
    retiring.remove(consumer);
  }

  List<ConsumerGroup> consumers() {
    return List.copyOf(retiring.keySet());
  }

  /**
   * Cancels consumers and closes their channels, as far as possible now. Blocks for calls to the
   * broker.
   *
   * @return whether a consumer has ended
   */
  boolean removeClosed(Predicate<String> isEmpty) {
    return retiring
        .entrySet()
        .removeIf(one ->
            one.getKey().cancel(one.getValue().hasPassed(), isEmpty)
                && one.getKey().closeIfUnused());
  }

  /**
   * Cancels consumers as soon as no delivery is on its way to them, or after {@link
   * #DELIVERY_TIMEOUT}. Blocks until then.
   *
   * @param stopping consumers after a call of {@link ConsumerGroup#stop}; mutable
   */
  static void awaitCancelled(List<ConsumerGroup> stopping, Broker broker) {
    Deadline deadline = Deadline.in(DELIVERY_TIMEOUT);
    while (true) {
      boolean isLate = deadline.hasPassed();
      Predicate<String> isEmpty = new EmptyQueues(broker);
      stopping.removeIf(one -> one.cancel(isLate, isEmpty));
      if (stopping.isEmpty() || isLate) {
        return;
      }
      LockSupport.parkNanos(STOP_CHECK.toNanos());
      if (Thread.currentThread().isInterrupted()) {
        return; // its caller waits no longer
      }
    }
  }
}
