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
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeoutException;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The consumers of a task queue that share one channel: one of the queue itself, one of {@code
 * <queue>.due}, or both. Each has a {@link PrefetchWindow}, and is replaced when its prefetch no
 * longer fits.
 *
 * <p>The {@link BrokerLink} keeps the channel open, and reopens a lost channel. A deleted queue is
 * redeclared and consumed on the same channel, so that running tasks can still be settled.
 *
 * <p>{@link ConsumerChannel} receives the deliveries, and states the invariants Q1 to Q4.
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

  /** Whom the consumers serve. */
  private enum Role {
    SLOTS,
    SHARED,
    AHEAD
  }

  final Parts parts;
  private final Broker broker;
  private final String queue;
  private final Role role;
  private final BrokerLink.Opener opener = this::open;
  private volatile @Nullable ConsumerChannel channel; // written by the link's thread

  /** By the name of the consumed queue. Replaced under this lock. */
  private volatile Map<String, PrefetchWindow> windows;

  /** The queues that have no consumer until this worker can use their tasks. */
  private final Set<String> suspended = ConcurrentHashMap.newKeySet();

  private int perSlot = 1; // guarded by this
  private volatile boolean stopped;

  private ConsumerGroup(Parts parts, String queue, Role role, Map<String, Integer> prefetches) {
    this.parts = parts;
    this.broker = parts.broker;
    this.queue = queue;
    this.role = role;
    this.windows = windows(prefetches);
  }

  /** Deferred tasks come first, so their consumer starts first. */
  private Map<String, PrefetchWindow> windows(Map<String, Integer> prefetches) {
    Map<String, PrefetchWindow> all = new LinkedHashMap<>();
    for (String source : List.of(Topology.due(queue), queue)) {
      Integer prefetch = prefetches.get(source);
      if (prefetch != null) {
        all.put(source, new PrefetchWindow(prefetch, System::nanoTime));
      }
    }
    return all;
  }

  /**
   * Creates one consumer of new tasks and one of deferred tasks, for so many slots.
   *
   * @param perSlot how many new tasks each slot may have unsettled; for deferred tasks it is 1
   */
  static ConsumerGroup ofSlots(Parts parts, String queue, int slots, int perSlot) {
    Map<String, Integer> prefetches = Map.of(Topology.due(queue), slots, queue, slots * perSlot);
    ConsumerGroup group = new ConsumerGroup(parts, queue, Role.SLOTS, prefetches);
    group.perSlot = perSlot;
    return group;
  }

  /** Creates one consumer that many slots share. The source is the queue or its {@code .due}. */
  static ConsumerGroup shared(Parts parts, String queue, String source, int slots) {
    return new ConsumerGroup(parts, queue, Role.SHARED, Map.of(source, slots));
  }

  /** Creates consumers that prefetch for all slots: so many tasks of each queue. */
  static ConsumerGroup ahead(Parts parts, String queue, Map<String, Integer> prefetches) {
    return new ConsumerGroup(parts, queue, Role.AHEAD, prefetches);
  }

  void start() {
    var _ = broker.consuming().keepOpen(opener);
  }

  /** Changes the number of slots. The next {@link #adjust} follows it. */
  synchronized void resize(int slots) {
    windows.forEach(
        (source, window) -> window.resize(source.equals(queue) ? slots * perSlot : slots));
  }

  /**
   * Replaces the consumers whose prefetch no longer fits, as far as that is safe now, and restarts
   * suspended ones that have room. Call it regularly. Blocks for calls to the broker.
   *
   * @param isEmpty whether a queue has no waiting messages
   * @param hasIdleSlots whether a slot could begin a task at once
   * @param minPrefetch the prefetch that each queue gets even if its window is full
   */
  synchronized void adjust(Predicate<String> isEmpty, boolean hasIdleSlots, int minPrefetch) {
    ConsumerChannel open = openChannel();
    if (stopped) {
      return;
    }
    if (open == null) {
      if (isSuspended()) { // without a consumer, nobody hears that the channel has closed
        suspended.clear();
        reopen();
      }
      return;
    }
    try {
      for (Map.Entry<String, PrefetchWindow> entry : windows.entrySet()) {
        String source = entry.getKey();
        PrefetchWindow window = entry.getValue();
        BooleanSupplier mayGrow = () -> !waitsForDeferred(source, isEmpty, hasIdleSlots);
        QueueConsumer consumer = open.consumer(source).orElse(null);
        boolean needsConsumer =
            consumer == null
                ? suspended.contains(source)
                    && Math.max(minPrefetch, window.nextPrefetch()) > 0
                    && mayGrow.getAsBoolean()
                : cancelUnfit(
                    open,
                    consumer,
                    window.fit(consumer, consumer.prefetch(), minPrefetch),
                    isEmpty,
                    mayGrow);
        if (needsConsumer && !broker.consuming().leaderless().isUnreadable(source)) {
          consume(open, source, window, minPrefetch);
        }
      }
    } catch (IOException | RuntimeException e) {
      log.debug("Failed to start a consumer; reopening the channel: {}", e.toString());
      suspended.clear();
      redeclare(); // the queue may have been deleted while it had no consumer
    }
  }

  /**
   * Cancels a consumer whose prefetch does not fit, and returns whether it has. A consumer that has
   * room needs no more, so it is rarely worth the small risk of cancelling it while it is idle.
   */
  private boolean cancelUnfit(
      ConsumerChannel open,
      QueueConsumer consumer,
      PrefetchWindow.Fit fit,
      Predicate<String> isEmpty,
      BooleanSupplier mayGrow) {
    if (fit == PrefetchWindow.Fit.OVERFULL && !consumer.isDraining()) {
      consumer.drain();
    }
    Runnable suspend = () -> suspended.add(consumer.source());
    if (consumer.isDraining()) {
      return open.tryCancel(consumer, isEmpty, suspend);
    }
    return switch (fit) {
      case RIGHT -> false;
      case HIGH, OVERFULL -> open.tryCancel(consumer, isEmpty, suspend);
      case LOW ->
          (consumer.room() == 0 || consumer.isQuiet())
              && mayGrow.getAsBoolean()
              && open.tryCancel(consumer, isEmpty, suspend);
      case LOW_WHILE_BUSY ->
          consumer.room() == 0
              && mayGrow.getAsBoolean()
              && open.tryCancel(consumer, _ -> false, suspend);
    };
  }

  /**
   * Returns whether new tasks get no more room, because deferred ones wait. A busy worker moves the
   * tasks that it has held for long to {@code .due}, and would otherwise drain a bounded queue.
   */
  private boolean waitsForDeferred(String source, Predicate<String> isEmpty, boolean hasIdleSlots) {
    String due = Topology.due(queue);
    if (source.equals(due)) {
      return false;
    }
    return (!hasIdleSlots && suspended.contains(due)) || !isEmpty.test(due);
  }

  /** Returns the consumer that the broker counts for a queue. */
  Optional<QueueConsumer> consumer(String source) {
    return Optional.ofNullable(openChannel()).flatMap(open -> open.consumer(source));
  }

  /** Whether tasks can reach all its slots now, or as soon as they can use them. */
  boolean isConsuming() {
    // A replacement sets one sign before it clears the other, so the first is read twice.
    return openChannel() != null
        && windows.keySet().stream()
            .allMatch(source ->
                consumer(source).isPresent()
                    || suspended.contains(source)
                    || consumer(source).isPresent());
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
   * Cancels a consumer until {@link #adjust} finds room, if no delivery can be on its way. Blocks
   * for a call to the broker.
   *
   * @return whether settling one of its deliveries now makes no room for another one
   */
  synchronized boolean suspend(QueueConsumer consumer) {
    ConsumerChannel open = openChannel();
    if (open == null || !open.has(consumer)) {
      return true;
    }
    // After a stop, cancel() does the rest.
    return !stopped && open.tryCancel(consumer, _ -> false, () -> suspended.add(consumer.source()));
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
    return role == Role.AHEAD;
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
    windows = windows(wanted);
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
    return windows.keySet().stream().filter(broker.consuming().leaderless()::isUnreadable).toList();
  }

  /** Synchronized with the cancelling of consumers, which would otherwise miss a new one. */
  private synchronized void setUp(Channel fresh, List<String> leftOut) throws IOException {
    windows.values().forEach(PrefetchWindow::channelLost);
    suspended.clear();
    // A slot is idle until its task is acknowledged, so those acknowledgements wait for no others.
    PrefetchWindow ofNew = windows.get(queue);
    int prefetch = role == Role.SLOTS || ofNew == null ? 1 : ofNew.capacity();
    ConsumerChannel open = new ConsumerChannel(this, fresh, parts.acks.of(fresh, prefetch));
    channel = open;
    consume(open, leftOut);
  }

  /** Starts the consumers that are missing, except the suspended ones. */
  private synchronized void consume(ConsumerChannel open, List<String> leftOut) throws IOException {
    for (Map.Entry<String, PrefetchWindow> entry : windows.entrySet()) {
      String source = entry.getKey();
      if (!leftOut.contains(source)
          && !suspended.contains(source)
          && open.consumer(source).isEmpty()) {
        consume(open, source, entry.getValue(), 0);
      }
    }
  }

  private void consume(ConsumerChannel open, String source, PrefetchWindow window, int minPrefetch)
      throws IOException {
    // SharedConsumers plans with the prefetch that it has asked for.
    int prefetch =
        role == Role.SHARED ? window.capacity() : Math.max(minPrefetch, window.nextPrefetch());
    if (prefetch == 0) { // which would mean no limit to the broker
      suspended.add(source);
    } else if (!stopped) {
      open.consume(source, prefetch, window);
      suspended.remove(source);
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
