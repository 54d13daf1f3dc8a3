package dev.warren.worker.consume;

import dev.warren.rabbit.Broker;
import dev.warren.rabbit.consume.Acknowledgements;
import dev.warren.worker.ConsumedQueue;
import dev.warren.worker.delivery.WaitingDeliveries;
import dev.warren.worker.job.UnsettledJobs;
import dev.warren.worker.job.WorkerQueues;
import dev.warren.worker.settle.Delivery;
import dev.warren.worker.settle.PauseDetector;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * The consumers of a worker. Each queue has one channel, with one consumer whose prefetch serves
 * the first slots. {@link SharedConsumers} serve the further slots. While tasks are short, {@link
 * PrefetchConsumers} prefetch for all. Thread-safe; changes run one after the other, and block for
 * calls to the broker.
 *
 * <p>A queue of {@link WorkerQueues} has consumers unless it is paused.
 */
public final class Consumers {

  /** So many slots count towards the prefetch that each queue always has. */
  private static final int MAX_OWN = 64;

  private final Broker broker;
  private final WaitingDeliveries slots;
  private final UnsettledJobs unsettled;
  private final ConsumerGroup.Parts parts;
  private final Predicate<String> isShared;
  private final WorkerQueues queues; // changed under this lock
  private final PrefetchBudget budget = new PrefetchBudget(Runtime.getRuntime().maxMemory());
  private volatile boolean stopped;

  // guarded by this
  private final Map<ConsumedQueue, ConsumerGroup> byQueue = new LinkedHashMap<>();
  private final RetiringConsumers retiring = new RetiringConsumers();
  private final SharedConsumers shared;
  private final PrefetchConsumers ahead;
  private int count; // of the slots
  private volatile boolean started;

  /** All consumers; replaced with each change. */
  private volatile List<ConsumerGroup> all = List.of();

  /** The values of {@link #byQueue}. */
  private volatile List<ConsumerGroup> ofSlots = List.of();

  /**
   * @param unsettled records each delivery before a slot takes it
   * @param isShared whether Celery has declared a queue
   * @param count the initial number of slots
   */
  public Consumers(
      Broker broker,
      WaitingDeliveries slots,
      UnsettledJobs unsettled,
      WorkerQueues queues,
      Predicate<String> isShared,
      PauseDetector pauses,
      int count) {
    this.broker = broker;
    this.slots = slots;
    this.unsettled = unsettled;
    this.queues = queues;
    this.isShared = isShared;
    this.count = count;
    this.parts =
        new ConsumerGroup.Parts(broker, new Acknowledgements("warren-acks"), pauses, this::receive);
    this.shared = new SharedConsumers(parts, retiring);
    this.ahead =
        new PrefetchConsumers(
            retiring, (queue, prefetches) -> ConsumerGroup.ahead(parts, queue, prefetches));
  }

  private void receive(Delivery delivery) {
    budget.received(delivery.message().body().length);
    shared.received(delivery);
    unsettled.add(delivery);
    slots.accept(delivery);
  }

  public synchronized void start() {
    if (stopped) {
      return;
    }
    broker.consuming().keepOpen(connection -> shared.limitChannels(connection.getChannelMax()));
    fill();
    started = true;
  }

  /**
   * Stops consuming for good. This worker keeps the deliveries that it has. Blocks for calls to the
   * broker, and until no delivery is on its way, at most 3 s.
   */
  public void stop() {
    stopped = true;
    List<ConsumerGroup> stopping = new ArrayList<>(all);
    stopping.forEach(ConsumerGroup::stop);
    RetiringConsumers.awaitCancelled(stopping, broker);
  }

  /** Writes the remaining acknowledgements. */
  public void close() {
    parts.acks().close();
  }

  /** Starts the consumers of the served queues that have none. */
  private void fill() {
    Set<String> consumed = names();
    for (ConsumedQueue queue : queues.all()) {
      String name = queue.name();
      if (!consumed.contains(name) && !queues.isPaused(name)) {
        int prefetch = queues.prefetch(name, isShared.test(name));
        ConsumerGroup group =
            ConsumerGroup.ofSlots(parts, name, Math.min(count, MAX_OWN), prefetch);
        byQueue.put(queue, group);
        group.start();
      }
    }
    changed();
  }

  private Set<String> names() {
    return byQueue.keySet().stream().map(ConsumedQueue::name).collect(Collectors.toSet());
  }

  private void changed() {
    ofSlots = List.copyOf(byQueue.values());
    List<ConsumerGroup> now = new ArrayList<>(ofSlots);
    now.addAll(shared.consumers());
    now.addAll(ahead.consumers());
    now.addAll(retiring.consumers());
    all = List.copyOf(now);
    if (stopped) { // stop() ran meanwhile, and has missed these
      all.forEach(ConsumerGroup::stop);
    }
  }

  /**
   * Adapts the number of tasks that are prefetched for all slots to the pace of the tasks. This
   * worker keeps the tasks that it has. Also continues changes that take time, so it is called
   * periodically.
   *
   * @param alsoDue the queues whose deferred tasks are prefetched, too
   * @param idleSlots the number of slots that could begin a task at once
   */
  public synchronized void adaptPrefetch(
      AdaptivePrefetch prefetching, Set<String> alsoDue, int idleSlots) {
    boolean isTaking = started && !stopped;
    int wanted =
        Math.min(
            prefetching.ahead(count, ahead.prefetch()),
            budget.maxMessages(byQueue.size() + alsoDue.size()));
    boolean hasChanged = ahead.resize(isTaking ? wanted : 0, alsoDue);
    hasChanged |=
        shared.adapt(byQueue, isTaking && count > MAX_OWN ? count : 0, idleSlots, slots.count());
    Predicate<String> isEmpty = new EmptyQueues(broker);
    hasChanged |= retiring.removeClosed(isEmpty);
    hasChanged |= ahead.startMissing(names());
    if (hasChanged) {
      changed();
    }
    // Only a queue that has a consumer shows its backlog, and so gets shared consumers.
    int minPrefetch = count > MAX_OWN && idleSlots > 0 ? 1 : 0;
    ofSlots.forEach(group -> group.adjust(isEmpty, idleSlots > 0, minPrefetch));
    ahead.consumers().forEach(group -> group.adjust(isEmpty, idleSlots > 0, 0));
  }

  /** Follows a new number of slots. */
  public synchronized void resize(int slotCount) {
    count = slotCount;
    ofSlots.forEach(group -> group.resize(Math.min(slotCount, MAX_OWN)));
  }

  /**
   * Consumes one more queue, and declares it like any other task queue.
   *
   * @return false if this worker consumes the queue already
   * @throws dev.warren.WarrenException if the queue exists with other properties
   */
  public boolean add(ConsumedQueue queue) {
    if (queues.contains(queue.name())) {
      return false;
    }
    broker.declare(queue.name()); // waits for the connection, whose thread may wait for this lock
    synchronized (this) {
      if (queues.contains(queue.name())) {
        return false;
      }
      slots.serve(queue);
      queues.add(queue);
      fillIfStarted();
      return true;
    }
  }

  private void fillIfStarted() {
    if (started) {
      fill();
    }
  }

  /**
   * Stops consuming a queue. Tasks that were delivered still run. Blocks for calls to the broker,
   * and until the broker delivers no more, at most 3 s.
   *
   * @return false if this worker does not consume the queue
   */
  public boolean cancel(String queue) {
    List<ConsumerGroup> unwanted;
    synchronized (this) {
      if (!queues.remove(queue)) {
        return false;
      }
      unwanted = retireAll(queue);
    }
    RetiringConsumers.awaitCancelled(unwanted, broker);
    return true;
  }

  /** Stops the consumers of a queue, if it has some; returns those that are still to end. */
  private List<ConsumerGroup> retireAll(String queue) {
    List<ConsumerGroup> unwanted = new ArrayList<>();
    ofSlots.stream().filter(group -> group.queue().equals(queue)).forEach(unwanted::add);
    byQueue.values().removeAll(unwanted);
    ahead.remove(queue).ifPresent(unwanted::add);
    unwanted.forEach(retiring::add);
    unwanted.addAll(shared.retire(queue));
    changed();
    return unwanted;
  }

  /**
   * Begins no more tasks of a queue until {@link #resume}, whether or not this worker consumes it
   * now. Requeues tasks that have not begun; the others continue. Blocks as {@link #cancel}.
   */
  public void pause(String queue) {
    slots.hold(queue);
    List<ConsumerGroup> unwanted;
    synchronized (this) {
      queues.pause(queue);
      unwanted = retireAll(queue);
    }
    RetiringConsumers.awaitCancelled(unwanted, broker);
    slots.requeueWaitingOf(queue);
  }

  /** Takes tasks of a queue again after {@link #pause}. */
  public void resume(String queue) {
    slots.release(queue);
    synchronized (this) {
      queues.resume(queue);
      fillIfStarted();
    }
  }

  /** Whether tasks can reach all slots. */
  public boolean isConsuming() {
    return started && ofSlots.stream().allMatch(ConsumerGroup::isConsuming);
  }

  /** The number of consumers that this worker has on each queue. */
  public Map<String, Integer> consuming() {
    return all.stream()
        .collect(
            Collectors.toMap(
                ConsumerGroup::queue,
                one -> one.consumer(one.queue()).isPresent() ? 1 : 0,
                Integer::sum));
  }
}
