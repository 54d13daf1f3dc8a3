package dev.warren.worker.consume;

import com.rabbitmq.client.Channel;
import com.rabbitmq.client.Connection;
import dev.warren.WarrenException;
import dev.warren.rabbit.Broker;
import dev.warren.rabbit.connection.BrokerLink;
import dev.warren.rabbit.connection.Channels;
import dev.warren.rabbit.connection.QueueState;
import dev.warren.rabbit.connection.Topology;
import dev.warren.rabbit.consume.Acknowledgements;
import dev.warren.worker.consume.ConsumerChannel.QueueConsumer;
import dev.warren.worker.settle.Delivery;
import dev.warren.worker.settle.PauseDetector;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeoutException;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The consumers of a task queue that share one channel: equally many of the queue itself, of {@code
 * <queue>.due}, or of both.
 *
 * <p>The {@link BrokerLink} keeps the channel open, and reopens a lost channel. A deleted queue is
 * redeclared and consumed on the same channel, so that running tasks can still be settled.
 *
 * <p>{@link ConsumerChannel} receives the deliveries, and states the invariants Q1 to Q3.
 * Thread-safe.
 */
final class ConsumerGroup {

  private static final Logger log = LoggerFactory.getLogger(ConsumerGroup.class);

  /**
   * What all groups of a worker share.
   *
   * @param deliveries receives each delivery at once, on the channel's own thread
   */
  record Parts(
      Broker broker, Acknowledgements acks, PauseDetector pauses, Consumer<Delivery> deliveries) {}

  final Parts parts;
  private final Broker broker;
  private final String queue;
  private final boolean isAhead;
  private volatile Map<String, Integer> prefetches; // by the name of the consumed queue
  private volatile int size; // the number of consumers of each
  private final BrokerLink.Opener opener = this::open;
  private volatile @Nullable ConsumerChannel channel; // written by the link's thread

  /** Cancelled consumers that are not replaced until this worker can use their tasks. */
  private final List<QueueConsumer> suspended = new CopyOnWriteArrayList<>();

  private volatile boolean stopped;

  private ConsumerGroup(
      Parts parts, String queue, boolean isAhead, Map<String, Integer> prefetches, int size) {
    this.parts = parts;
    this.broker = parts.broker;
    this.queue = queue;
    this.isAhead = isAhead;
    this.prefetches = prefetches;
    this.size = size;
  }

  /**
   * Creates a consumer of new tasks and one of deferred tasks for each of some slots.
   *
   * @param prefetch how many new tasks each may have unsettled; for deferred tasks it is 1
   */
  static ConsumerGroup ofSlots(Parts parts, String queue, int slots, int prefetch) {
    Map<String, Integer> prefetches = new LinkedHashMap<>();
    prefetches.put(Topology.due(queue), 1);
    prefetches.put(queue, prefetch);
    return new ConsumerGroup(parts, queue, false, prefetches, slots);
  }

  /** Creates one consumer that many slots share. The source is the queue or its {@code .due}. */
  static ConsumerGroup shared(Parts parts, String queue, String source, int slots) {
    return new ConsumerGroup(parts, queue, false, Map.of(source, slots), 1);
  }

  /** Creates consumers that prefetch for all slots: so many tasks of each queue. */
  static ConsumerGroup ahead(Parts parts, String queue, Map<String, Integer> prefetches) {
    return new ConsumerGroup(parts, queue, true, prefetches, 1);
  }

  void start() {
    var _ = broker.consuming().keepOpen(opener);
  }

  /** Changes the number of consumers. {@link #trim} cancels those beyond it. Blocks for calls. */
  synchronized void resize(int consumers) {
    boolean grows = consumers > size;
    size = consumers;
    for (QueueConsumer one : List.copyOf(suspended)) {
      if (count(one.source()) > size) {
        suspended.remove(one);
      }
    }
    if (grows) {
      consumeMissing();
    }
  }

  /** Cancels the consumers beyond its size, as far as that is safe now. Blocks for calls. */
  synchronized void trim(Predicate<String> isEmpty) {
    ConsumerChannel open = openChannel();
    if (open != null && !stopped) {
      prefetches.keySet().forEach(source -> open.cancelSome(source, count(source) - size, isEmpty));
    }
  }

  /** Counts the consumers of a queue, with the suspended ones. */
  private int count(String source) {
    return consumers(source).size()
        + (int) suspended.stream().filter(one -> one.source().equals(source)).count();
  }

  /** Returns the consumers that the broker counts for a queue. */
  List<QueueConsumer> consumers(String source) {
    ConsumerChannel open = openChannel();
    return open == null ? List.of() : open.consumers(source);
  }

  /** Whether tasks can reach all its slots now, or as soon as they can use them. */
  boolean isConsuming() {
    return openChannel() != null
        && prefetches.keySet().stream().allMatch(source -> count(source) >= size);
  }

  boolean isSuspended() {
    return !suspended.isEmpty();
  }

  /** The task queue. */
  String queue() {
    return queue;
  }

  private @Nullable ConsumerChannel openChannel() {
    ConsumerChannel current = channel;
    return current != null && current.isOpen() ? current : null;
  }

  /**
   * Prepares to stop: holds back acknowledgements until {@link #cancel} releases them. This worker
   * keeps its deliveries.
   */
  void stop() {
    stopped = true;
    broker.consuming().forget(opener);
    ConsumerChannel current = channel;
    if (current != null) {
      current.prepareToCancel();
    }
  }

  boolean isStopped() {
    return stopped;
  }

  /**
   * After {@link #stop}: cancels the consumers that can be cancelled (Q2). Blocks for a call per
   * queue, and for as long as a socket is stuck.
   *
   * @param now cancels all consumers at once
   * @param isEmpty whether a queue has no waiting messages; a queue with messages may just be slow
   *     to send them
   * @return whether nothing more is delivered
   */
  synchronized boolean cancel(boolean now, Predicate<String> isEmpty) {
    ConsumerChannel current = channel;
    return current == null || current.cancelAll(now, isEmpty);
  }

  /**
   * Cancels a consumer until {@link #resume}, if no delivery can be on its way. Blocks for a call
   * to the broker.
   *
   * @return whether settling one of its deliveries now makes no room for another one
   */
  synchronized boolean suspend(QueueConsumer consumer) {
    ConsumerChannel open = openChannel();
    if (open == null || !open.has(consumer)) {
      return true;
    }
    // After a stop, cancel() does the rest.
    return !stopped && open.cancelIfExhausted(consumer, () -> suspended.add(consumer));
  }

  /**
   * Replaces suspended consumers whose deliveries are all settled. Deferred tasks come first; new
   * tasks follow once no deferred task waits. Blocks for calls to the broker.
   *
   * @param isEmpty whether a queue has no waiting messages
   * @param max how many consumers of each queue to replace at most
   */
  synchronized void resume(Predicate<String> isEmpty, int max) {
    String due = Topology.due(queue);
    boolean hasResumed = resume(due, max, () -> true);
    if (resume(queue, max, () -> isEmpty.test(due)) || hasResumed) {
      consumeMissing();
    }
  }

  private boolean resume(String source, int max, BooleanSupplier mayResume) {
    List<QueueConsumer> settled =
        suspended.stream()
            .filter(one -> one.source().equals(source) && one.unsettled() == 0)
            .limit(max)
            .toList();
    return !settled.isEmpty()
        && !stopped
        && mayResume.getAsBoolean()
        && suspended.removeAll(settled);
  }

  private void consumeMissing() {
    ConsumerChannel open = openChannel();
    if (open == null || !unreadable().isEmpty()) {
      reopen();
      return;
    }
    try {
      consume(open, List.of());
    } catch (IOException | RuntimeException e) {
      log.debug("Failed to start a consumer; reopening the channel: {}", e.toString());
      reopen();
    }
  }

  /**
   * After {@link #cancel}: closes the channel once all its deliveries are settled (Q3). Never
   * blocks.
   *
   * @return whether the channel is closed, or about to be
   */
  boolean closeIfUnused() {
    ConsumerChannel open = openChannel();
    return open == null || open.closeIfUnused();
  }

  /** Whether this consumer prefetches for all slots. */
  boolean isAhead() {
    return isAhead;
  }

  /**
   * Restarts a cancelled consumer with another prefetch on the same channel. Works only for a
   * consumer that prefetches for all slots and has no unsettled deliveries.
   *
   * @return false if this consumer cannot be restarted
   */
  synchronized boolean restart(Map<String, Integer> wanted) {
    ConsumerChannel open = openChannel();
    if (open == null || !isAhead() || !open.reuse(wanted.getOrDefault(queue, 1))) {
      return false;
    }
    prefetches = wanted;
    suspended.clear();
    stopped = false;
    start();
    return true;
  }

  private void open(Connection connection) throws IOException, TimeoutException {
    List<String> leftOut = unreadable();
    ConsumerChannel open = openChannel();
    if (open != null) {
      consume(open, leftOut);
    } else {
      broker.requirePublishing();
      Channels.open(connection, fresh -> setUp(fresh, leftOut));
    }
    if (!leftOut.isEmpty()) { // also if its probe has passed meanwhile
      throw broker.consuming().leaderless().refusal(leftOut.get(0));
    }
  }

  private List<String> unreadable() {
    return prefetches.keySet().stream()
        .filter(broker.consuming().leaderless()::isUnreadable)
        .toList();
  }

  /** Synchronized with the cancelling of consumers, which would otherwise miss a new one. */
  private synchronized void setUp(Channel fresh, List<String> leftOut) throws IOException {
    Acknowledgements.Ledger ledger = parts.acks.of(fresh, prefetches.getOrDefault(queue, 1));
    ConsumerChannel open = new ConsumerChannel(this, fresh, ledger);
    channel = open;
    consume(open, leftOut);
  }

  private synchronized void consume(ConsumerChannel open, List<String> leftOut) throws IOException {
    for (Map.Entry<String, Integer> source : prefetches.entrySet()) {
      String name = source.getKey();
      int missing = leftOut.contains(name) ? 0 : size - count(name);
      for (; missing > 0 && !stopped; missing--) {
        open.consume(name, source.getValue());
      }
    }
  }

  /** Whether one of the consumed queues is a quorum queue that exists. Blocks for a few calls. */
  boolean isLiveQuorumQueue(String source) {
    try {
      return broker.queueState(source) == QueueState.THERE && broker.isReplicated(queue);
    } catch (WarrenException e) {
      return false;
    }
  }

  /** Redeclares the task queue and those that belong to it, and consumes them again. */
  void redeclare() {
    var _ = broker.redeclare(queue).whenComplete((done, failure) -> reopen());
  }

  /** Opens a lost channel, and consumes the queues that have no consumer. Never blocks. */
  void reopen() {
    broker.consuming().reopen(opener);
  }
}
