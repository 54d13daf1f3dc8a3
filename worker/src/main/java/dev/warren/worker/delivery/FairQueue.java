package dev.warren.worker.delivery;

import dev.warren.worker.ConsumedQueue;
import dev.warren.worker.job.Suspects;
import dev.warren.worker.settle.Delivery;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.PriorityQueue;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Deliveries that wait for a slot. Thread-safe; never blocks.
 *
 * <p>The queues take turns by stride scheduling. Each queue has a pass, which grows by the inverse
 * of the queue's weight with every task that leaves. The queue with the lowest pass is next. So
 * tasks begin in proportion to the weights while queues have tasks. A queue that was empty for a
 * while gets no extra turns. Within a queue the order is that of {@link Delivery#compareTo}.
 *
 * <p>Two kinds of deliveries let others pass: a last attempt for which {@link Suspects} has no
 * room, and a redelivered task while its queue is {@link #throttle throttled}.
 */
final class FairQueue {

  /** Whether deliveries of a queue may leave and come. */
  private enum Gate {
    /** They wait and leave. */
    OPEN,
    /** They wait, and none leaves. */
    HELD,
    /** None waits: the caller requeues them. */
    CLOSED
  }

  /** The waiting deliveries of one queue. */
  private static final class Line {
    private final double stride;
    private final PriorityQueue<Waiting> waiting = new PriorityQueue<>();
    private final Map<Delivery, Waiting> passedOver = new LinkedHashMap<>();
    private boolean isThrottled;
    private double pass;
    private Gate gate = Gate.OPEN;

    Line(int weight) {
      this.stride = 1.0 / weight;
    }

    Stream<Waiting> all() {
      return Stream.concat(waiting.stream(), passedOver.values().stream());
    }
  }

  /** A waiting delivery; {@code since} is a {@link System#nanoTime}. */
  private record Waiting(Delivery delivery, long since) implements Comparable<Waiting> {
    @Override
    public int compareTo(Waiting other) {
      return delivery.compareTo(other.delivery);
    }
  }

  private final Map<String, Line> lines = new LinkedHashMap<>();
  private double now; // the pass of the queue whose task left last
  private final Suspects suspects;

  FairQueue(List<ConsumedQueue> queues, Suspects suspects) {
    this.suspects = suspects;
    queues.forEach(queue -> lines.put(queue.name(), new Line(queue.weight())));
  }

  /** Also accepts tasks of this queue. */
  synchronized void serve(ConsumedQueue queue) {
    lines.computeIfAbsent(queue.name(), name -> new Line(queue.weight()));
  }

  /** Adds a delivery; returns false if its queue is {@link #close closed}. */
  synchronized boolean add(Delivery delivery) {
    Line line = line(delivery);
    if (line.gate == Gate.CLOSED) {
      return false;
    }
    if (line.waiting.isEmpty()) {
      line.pass = Math.max(line.pass, now);
    }
    line.waiting.add(new Waiting(delivery, System.nanoTime()));
    return true;
  }

  /** Keeps the deliveries of a queue, and lets none leave until {@link #open}. */
  synchronized void hold(String queue) {
    gate(queue, Gate.HELD);
  }

  /** Accepts no more deliveries of a queue until {@link #open}. Returns those that wait. */
  synchronized List<Delivery> close(String queue) {
    gate(queue, Gate.CLOSED);
    Line line = lines.get(queue);
    return line == null ? List.of() : drain(line);
  }

  /** Lets deliveries of a queue come and leave again. */
  synchronized void open(String queue) {
    gate(queue, Gate.OPEN);
  }

  private void gate(String queue, Gate gate) {
    Line line = lines.get(queue);
    if (line != null) {
      line.gate = gate;
    }
  }

  /** Removes and returns the next delivery; null if none waits. */
  synchronized @Nullable Delivery next() {
    Line first = null;
    for (Line line : lines.values()) {
      while (!line.waiting.isEmpty() && mustWait(line, line.waiting.element().delivery())) {
        Waiting head = line.waiting.remove();
        line.passedOver.put(head.delivery(), head);
      }
      boolean isReady = line.gate == Gate.OPEN && !line.waiting.isEmpty();
      if (isReady && (first == null || line.pass < first.pass)) {
        first = line;
      }
    }
    return first == null ? null : next(first);
  }

  private Delivery next(Line line) {
    now = line.pass;
    line.pass += line.stride;
    Delivery next = line.waiting.remove().delivery();
    if (next.isLastAttempt()) {
      suspects.tryBegin(next.countLost(), next.lastAttemptOver());
    }
    return next;
  }

  private boolean mustWait(Line line, Delivery delivery) {
    return delivery.isLastAttempt()
        ? !suspects.hasRoom(delivery.countLost())
        : line.isThrottled && delivery.isRedelivered() && !delivery.isDue();
  }

  /** Sets whether the redelivered tasks of a queue have to wait. Call {@link #reconsider} next. */
  synchronized void throttle(String queue, boolean isThrottled) {
    Objects.requireNonNull(lines.get(queue)).isThrottled = isThrottled;
  }

  /**
   * Gives deliveries their places back that were passed over and need not wait any more. Returns
   * their number.
   */
  synchronized int reconsider(int max) {
    int count = 0;
    for (Line line : lines.values()) {
      Iterator<Waiting> passed = line.passedOver.values().iterator();
      while (count < max && passed.hasNext()) {
        Waiting one = passed.next();
        if (!mustWait(line, one.delivery())) {
          passed.remove();
          line.waiting.add(one);
          count++;
        }
      }
    }
    return count;
  }

  /** The deliveries that were passed over; does not remove them. */
  synchronized List<Delivery> passedOver() {
    return lines.values().stream().flatMap(line -> line.passedOver.keySet().stream()).toList();
  }

  /** Removes a delivery; false if it no longer waits. */
  synchronized boolean remove(Delivery delivery) {
    Line line = line(delivery);
    return line.passedOver.remove(delivery) != null
        || line.waiting.removeIf(one -> one.delivery() == delivery);
  }

  /** Removes and returns all deliveries. */
  synchronized List<Delivery> drain() {
    List<Delivery> all = new ArrayList<>();
    lines.values().forEach(line -> all.addAll(drain(line)));
    return all;
  }

  private static List<Delivery> drain(Line line) {
    List<Delivery> all = line.all().map(Waiting::delivery).toList();
    line.waiting.clear();
    line.passedOver.clear();
    return all;
  }

  /**
   * The deliveries that have waited longer than their {@link Delivery#maxWait}; does not remove
   * them.
   */
  synchronized List<Delivery> overdue() {
    long at = System.nanoTime();
    return lines.values().stream()
        .flatMap(Line::all)
        .filter(one -> at - one.since() >= one.delivery().history().maxWait().toNanos())
        .map(Waiting::delivery)
        .toList();
  }

  /**
   * The waiting deliveries that this worker has held for at least this time; does not remove them.
   */
  synchronized List<Delivery> heldFor(Duration time) {
    return lines.values().stream()
        .flatMap(Line::all)
        .map(Waiting::delivery)
        .filter(delivery -> delivery.isHeldFor(time))
        .toList();
  }

  /** Returns how many deliveries wait for nothing but a slot. */
  synchronized int size() {
    return lines.values().stream().mapToInt(line -> line.waiting.size()).sum();
  }

  synchronized boolean isEmpty() {
    return lines.values().stream().allMatch(line -> line.waiting.isEmpty());
  }

  private Line line(Delivery delivery) {
    Line line = lines.get(delivery.queue());
    if (line == null) {
      throw new IllegalStateException("no task is taken from '" + delivery.queue() + "'");
    }
    return line;
  }
}
