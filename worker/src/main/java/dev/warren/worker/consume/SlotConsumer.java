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
import dev.warren.worker.settle.Delivery;
import dev.warren.worker.settle.PauseDetector;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Consumes a task queue on its own channel, either for one slot or ahead of all slots. A slot's
 * consumer also consumes {@code <queue>.due}. Because each slot has its own channel, the end of a
 * channel requeues no other slot's task.
 *
 * <p>The {@link BrokerLink} keeps the channel open, and reopens a lost channel. A deleted queue is
 * redeclared and consumed on the same channel, so that running tasks can still be settled.
 *
 * <p>{@link ConsumerChannel} receives the deliveries, and states the invariants Q1 to Q3.
 * Thread-safe.
 */
final class SlotConsumer {

  private static final Logger log = LoggerFactory.getLogger(SlotConsumer.class);

  private final Broker broker;
  private final String queue;
  private final boolean isAhead;
  private volatile Map<String, Integer> prefetches; // by the name of the consumed queue
  private final Acknowledgements acks;
  private final Consumer<Delivery> deliveries;
  final PauseDetector pauses;
  private final BrokerLink.Opener opener = this::open;
  private volatile @Nullable ConsumerChannel channel; // written by the link's thread

  /** The queues that are not consumed until this worker can use their tasks. */
  private final Set<String> suspended = ConcurrentHashMap.newKeySet();

  private volatile boolean stopped;
  private volatile boolean hasChannel = true;

  private SlotConsumer(
      Broker broker,
      Acknowledgements acks,
      String queue,
      boolean isAhead,
      Map<String, Integer> prefetches,
      PauseDetector pauses,
      Consumer<Delivery> deliveries) {
    this.acks = acks;
    this.broker = broker;
    this.queue = queue;
    this.isAhead = isAhead;
    this.prefetches = prefetches;
    this.pauses = pauses;
    this.deliveries = deliveries;
  }

  /**
   * Creates a slot's consumer, for new and for deferred tasks.
   *
   * @param prefetch how many new tasks may be unsettled at once; for deferred tasks the prefetch is
   *     1
   * @param deliveries receives each delivery at once, on the channel's own thread
   */
  static SlotConsumer ofSlot(
      Broker broker,
      Acknowledgements acks,
      String queue,
      int prefetch,
      PauseDetector pauses,
      Consumer<Delivery> deliveries) {
    Map<String, Integer> prefetches = new LinkedHashMap<>();
    prefetches.put(Topology.due(queue), 1);
    prefetches.put(queue, prefetch);
    return new SlotConsumer(broker, acks, queue, false, prefetches, pauses, deliveries);
  }

  /** Creates a consumer that prefetches for all slots: so many tasks of each queue. */
  static SlotConsumer ahead(
      Broker broker,
      Acknowledgements acks,
      String queue,
      Map<String, Integer> prefetches,
      PauseDetector pauses,
      Consumer<Delivery> deliveries) {
    return new SlotConsumer(broker, acks, queue, true, prefetches, pauses, deliveries);
  }

  void start() {
    broker.consuming().keepOpen(opener);
  }

  /**
   * Sets whether the connection has a channel for this consumer. Without a channel the consumer
   * waits.
   */
  void hasChannel(boolean has) {
    boolean had = hasChannel;
    hasChannel = has;
    if (has && !had) {
      reopen();
    }
  }

  /**
   * Whether tasks can reach this slot now, or as soon as the slot can use them. Also true without a
   * channel.
   */
  boolean isConsuming() {
    ConsumerChannel open = openChannel();
    return !hasChannel
        || open != null
            && prefetches.keySet().stream()
                .allMatch(source -> open.consumes(source) || suspended.contains(source));
  }

  /** The task queue. */
  String queue() {
    return queue;
  }

  /** Whether the broker counts this slot among the queue's consumers. */
  boolean isConsumingQueue() {
    ConsumerChannel open = openChannel();
    return open != null && open.consumes(queue);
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
   * Stops consuming one of the queues until {@link #resume}, if no delivery can be on its way.
   * Blocks for a call to the broker.
   *
   * @return whether settling a delivery now makes no room for another one
   */
  synchronized boolean suspend(String source) {
    ConsumerChannel open = openChannel();
    if (open == null || !open.consumes(source)) {
      return true;
    }
    // After a stop, cancel() does the rest.
    return !stopped && open.cancelIfExhausted(source, () -> suspended.add(source));
  }

  /**
   * Consumes again after {@link #suspend}, once all its deliveries are settled. Deferred tasks come
   * first; new tasks follow once no deferred task waits. Blocks for calls to the broker.
   *
   * @param isEmpty whether a queue has no waiting messages
   */
  synchronized void resume(Predicate<String> isEmpty) {
    if (!isResumable()) {
      return;
    }
    String due = Topology.due(queue);
    if (!suspended.remove(due) && !isEmpty.test(due)) {
      return;
    }
    if (isEmpty.test(due)) {
      suspended.clear();
    }
    ConsumerChannel open = openChannel();
    if (!unreadable().isEmpty()) {
      reopen();
    } else if (open != null) {
      try {
        consume(open, List.of());
      } catch (IOException | RuntimeException e) {
        log.debug("Failed to consume again; reopening the channel: {}", e.toString());
        reopen();
      }
    }
  }

  /** Whether this consumer could resume now. */
  boolean isResumable() {
    ConsumerChannel current = channel;
    return !suspended.isEmpty() && !stopped && (current == null || current.isSettled());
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
    stopped = false;
    start();
    return true;
  }

  private void open(Connection connection) throws IOException, TimeoutException {
    List<String> leftOut = unreadable();
    ConsumerChannel open = openChannel();
    if (open != null) {
      consume(open, leftOut);
    } else if (hasChannel) {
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
    Acknowledgements.Ledger ledger = acks.of(fresh, prefetches.getOrDefault(queue, 1));
    ConsumerChannel open = new ConsumerChannel(this, fresh, ledger, deliveries);
    channel = open;
    consume(open, leftOut);
  }

  private synchronized void consume(ConsumerChannel open, List<String> leftOut) throws IOException {
    for (Map.Entry<String, Integer> source : prefetches.entrySet()) {
      String name = source.getKey();
      if (!stopped
          && !open.consumes(name)
          && !suspended.contains(name)
          && !leftOut.contains(name)) {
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
    broker.redeclare(queue).whenComplete((done, failure) -> reopen());
  }

  /** Opens a lost channel, and consumes the queues that have no consumer. Never blocks. */
  void reopen() {
    broker.consuming().reopen(opener);
  }
}
