package dev.warren.worker.consume;

import dev.warren.worker.settle.Delivery;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import org.jspecify.annotations.NullMarked;

/**
 * Counts the unsettled deliveries of one queue, and derives the prefetch of its one consumer.
 *
 * <p>The broker counts only what the present consumer holds. It knows nothing of the deliveries of
 * an earlier consumer, nor of those that were renewed. It cannot change a consumer's prefetch
 * either, and quorum queues and RabbitMQ 4 have no prefetch for a whole channel. So the worker
 * replaces the consumer when its prefetch no longer fits. Thread-safe; never blocks.
 *
 * <ul>
 *   <li>W1: The prefetch is the capacity, less the deliveries that the broker does not count.
 *   <li>W2: While tasks are short, recent deliveries of an earlier consumer are not subtracted.
 *       They end soon, and each of those ends would otherwise need another consumer.
 *   <li>W3: No consumer starts while the deliveries fill the capacity.
 * </ul>
 */
@NullMarked
final class PrefetchWindow {

  /** For longer tasks, the pause in which a consumer is replaced does not matter. */
  static final Duration SHORT = Duration.ofSeconds(2);

  /** How the prefetch of a consumer compares with the one that it should have. */
  enum Fit {
    RIGHT,
    /** Too low, and a replacement would be too low again as soon as a task ends. */
    LOW_WHILE_BUSY,
    /** Too low, and a replacement would stay right. */
    LOW,
    /** Too high, but the worker has not received too much yet. */
    HIGH,
    /** Too high, and the worker holds more than its capacity. */
    OVERFULL
  }

  private record Arrival(Delivery.Receiver consumer, long nanos) {}

  private final LongSupplier nanoTime;
  private final Map<Delivery, Arrival> unsettled = new ConcurrentHashMap<>();
  private volatile int capacity; // written under the lock of the ConsumerGroup
  private volatile long lastShortEnd; // written by the threads that settle

  PrefetchWindow(int capacity, LongSupplier nanoTime) {
    this.capacity = capacity;
    this.nanoTime = nanoTime;
    this.lastShortEnd = nanoTime.getAsLong() - SHORT.toNanos();
  }

  int capacity() {
    return capacity;
  }

  /** Sets how many deliveries the worker may hold. */
  void resize(int deliveries) {
    capacity = deliveries;
  }

  /** Counts a delivery until it is settled. */
  void received(Delivery delivery, Delivery.Receiver consumer) {
    long arrived = nanoTime.getAsLong();
    unsettled.put(delivery, new Arrival(consumer, arrived));
    var _ = delivery.done().thenRun(() -> settled(delivery, arrived));
  }

  private void settled(Delivery delivery, long arrived) {
    long now = nanoTime.getAsLong();
    if (isRecent(arrived, now) && !delivery.comesAgain() && !delivery.isRenewed()) {
      lastShortEnd = now;
    }
    unsettled.remove(delivery);
  }

  /** Forgets the deliveries of a lost channel, because their redeliveries need the room. */
  void channelLost() {
    unsettled.keySet().removeIf(delivery -> !delivery.isRenewed());
  }

  /** Returns the prefetch for a consumer that starts now, or 0 if none should start. */
  int nextPrefetch() {
    return isFull() ? 0 : capacity - countCharged(_ -> false);
  }

  /**
   * Judges the prefetch of the present consumer.
   *
   * @param min the lowest prefetch that it should have, whatever the worker holds
   */
  Fit fit(Delivery.Receiver consumer, int prefetch, int min) {
    int wanted = Math.max(min, capacity - countCharged(consumer::equals));
    if (prefetch > wanted) {
      return unsettled.size() > capacity ? Fit.OVERFULL : Fit.HIGH;
    }
    if (prefetch == wanted || isFull()) {
      return Fit.RIGHT;
    }
    return unsettled.keySet().stream().allMatch(Delivery::isRenewed) ? Fit.LOW : Fit.LOW_WHILE_BUSY;
  }

  private boolean isFull() {
    return unsettled.size() >= capacity;
  }

  /** Counts the deliveries that lower the prefetch (W1, W2). */
  private int countCharged(Predicate<Delivery.Receiver> isPresent) {
    long now = nanoTime.getAsLong();
    boolean areShort = isRecent(lastShortEnd, now);
    int count = 0;
    for (Map.Entry<Delivery, Arrival> one : unsettled.entrySet()) {
      Arrival arrival = one.getValue();
      boolean endsSoon = areShort && isRecent(arrival.nanos, now);
      if (one.getKey().isRenewed() || !(isPresent.test(arrival.consumer) || endsSoon)) {
        count++;
      }
    }
    return count;
  }

  private static boolean isRecent(long nanos, long now) {
    return now - nanos < SHORT.toNanos();
  }
}
