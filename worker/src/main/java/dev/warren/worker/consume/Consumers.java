package dev.warren.worker.consume;

import dev.warren.rabbit.Broker;
import dev.warren.rabbit.consume.Acknowledgements;
import dev.warren.worker.ConsumedQueue;
import dev.warren.worker.delivery.WaitingDeliveries;
import dev.warren.worker.job.SlotCount;
import dev.warren.worker.job.UnsettledJobs;
import dev.warren.worker.job.WorkerQueues;
import dev.warren.worker.settle.Delivery;
import dev.warren.worker.settle.PauseDetector;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * The consumers of a worker: one per queue and slot. While tasks are short, {@link
 * PrefetchConsumers} prefetch for all slots. Thread-safe; changes run one after the other, and
 * block for calls to the broker.
 *
 * <p>A queue of {@link WorkerQueues} has consumers unless it is paused.
 */
public final class Consumers {

  private final Broker broker;
  private final WaitingDeliveries slots;
  private final UnsettledJobs unsettled;
  private final Acknowledgements acks;
  private final WorkerQueues queues; // changed under this lock
  private boolean started; // guarded by this
  private volatile boolean stopped;
  private final RetiringConsumers retiring = new RetiringConsumers(); // guarded by this
  private final SlotConsumers perSlot; // guarded by this
  private final PrefetchConsumers ahead; // guarded by this
  private final ChannelBudget channels = new ChannelBudget();
  private final PrefetchBudget budget = new PrefetchBudget(Runtime.getRuntime().maxMemory());

  /** All consumers; replaced with each change. */
  private volatile List<SlotConsumer> all = List.of();

  /** The consumers of the slots. */
  private volatile List<SlotConsumer> ofSlots = List.of();

  /**
   * @param unsettled records each delivery before a slot takes it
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
    this.acks = new Acknowledgements("warren-acks");
    this.slots = slots;
    this.unsettled = unsettled;
    this.queues = queues;
    this.perSlot =
        new SlotConsumers(
            count,
            channels,
            queue ->
                SlotConsumer.ofSlot(
                    broker,
                    acks,
                    queue,
                    queues.prefetch(queue, isShared.test(queue)),
                    pauses,
                    this::receive));
    this.ahead =
        new PrefetchConsumers(
            retiring,
            (queue, prefetches) ->
                SlotConsumer.ahead(broker, acks, queue, prefetches, pauses, this::receive));
    queues.all().forEach(queue -> perSlot.add(queue.name()));
    fill();
  }

  private void receive(Delivery delivery) {
    budget.received(delivery.message().body().length);
    unsettled.add(delivery);
    slots.accept(delivery);
  }

  public synchronized void start() {
    if (stopped) {
      return;
    }
    perSlot.discard(); // their prefetch may have changed
    fill();
    started = true;
    broker.consuming().keepOpen(connection -> connected(connection.getChannelMax()));
    all.forEach(SlotConsumer::start);
  }

  /**
   * Stops consuming for good. This worker keeps the deliveries that it has. Blocks for calls to the
   * broker, and until no delivery is on its way, at most 3 s.
   */
  public void stop() {
    stopped = true;
    List<SlotConsumer> stopping = new ArrayList<>(all);
    stopping.forEach(SlotConsumer::stop);
    RetiringConsumers.awaitCancelled(stopping, broker);
  }

  /** Runs on the link's thread, before the consumers open on a new connection. */
  private void connected(int channelMax) {
    channels.limit(channelMax);
    synchronized (this) {
      perSlot.shareChannels();
    }
    channels.report(slotCount(), queues().size());
  }

  public synchronized SlotCount slotCount() {
    return perSlot.count();
  }

  /** Writes the remaining acknowledgements. */
  public void close() {
    acks.close();
  }

  /** Creates the missing consumers: one per queue and slot. */
  private void fill() {
    List<SlotConsumer> fresh = perSlot.createMissing();
    if (started) {
      fresh.forEach(SlotConsumer::start);
    }
    changed();
  }

  private void changed() {
    ofSlots = perSlot.consumers();
    List<SlotConsumer> now = new ArrayList<>(ofSlots);
    now.addAll(ahead.consumers());
    now.addAll(retiring.consumers());
    all = List.copyOf(now);
    if (stopped) { // stop() ran meanwhile, and has missed these
      all.forEach(SlotConsumer::stop);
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
    int wanted =
        Math.min(
            prefetching.ahead(perSlot.count().all(), ahead.prefetch()),
            budget.maxMessages(perSlot.queues().size() + alsoDue.size()));
    boolean hasChanged = ahead.resize(stopped || !started ? 0 : wanted, alsoDue);
    Predicate<String> isEmpty = new EmptyQueues(broker);
    hasChanged |= retiring.removeClosed(isEmpty);
    hasChanged |= ahead.startMissing(perSlot.queues());
    if (hasChanged) {
      changed();
    }
    all.stream()
        .filter(SlotConsumer::isResumable)
        .limit(idleSlots)
        .forEach(one -> one.resume(isEmpty));
  }

  /**
   * Adds or removes slots. A slot that runs a task is removed when the task has ended.
   *
   * @return the new number of slots
   * @throws IllegalArgumentException if that is less than 1, or more than there are channels for
   */
  public synchronized int resize(int more) {
    List<SlotConsumer> unwanted = perSlot.resize(more);
    int count = perSlot.count().all();
    slots.resize(count);
    unwanted.forEach(retiring::add);
    fill();
    return count;
  }

  /**
   * Consumes one more queue, and declares it like any other task queue.
   *
   * @return false if this worker consumes the queue already
   * @throws IllegalArgumentException if there are no channels for the queue
   * @throws dev.warren.WarrenException if the queue exists with other properties
   */
  public boolean add(ConsumedQueue queue) {
    synchronized (this) {
      if (queues.contains(queue.name())) {
        return false;
      }
      perSlot.requireRoomForAnotherQueue();
    }
    broker.declare(queue.name()); // waits for the connection, whose thread may wait for this lock
    synchronized (this) {
      if (queues.contains(queue.name())) {
        return false;
      }
      slots.serve(queue);
      queues.add(queue);
      consumeUnlessPaused(queue.name());
      return true;
    }
  }

  private void consumeUnlessPaused(String queue) {
    if (queues.contains(queue) && !perSlot.queues().contains(queue) && !queues.isPaused(queue)) {
      perSlot.add(queue);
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
    List<SlotConsumer> unwanted;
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
  private List<SlotConsumer> retireAll(String queue) {
    List<SlotConsumer> unwanted = new ArrayList<>();
    List<SlotConsumer> removed = perSlot.remove(queue);
    if (started) {
      unwanted.addAll(removed);
      ahead.remove(queue).ifPresent(unwanted::add);
      unwanted.forEach(retiring::add);
    }
    fill();
    return unwanted;
  }

  /**
   * Begins no more tasks of a queue until {@link #resume}, whether or not this worker consumes it
   * now. Requeues tasks that have not begun; the others continue. Blocks as {@link #cancel}.
   */
  public void pause(String queue) {
    slots.hold(queue);
    List<SlotConsumer> unwanted;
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
      consumeUnlessPaused(queue);
    }
  }

  /** The queues that this worker consumes. */
  public synchronized List<String> queues() {
    return List.copyOf(perSlot.queues());
  }

  /** Whether every slot's consumers are consuming. */
  public boolean isConsuming() {
    return ofSlots.stream().allMatch(SlotConsumer::isConsuming);
  }

  /** The number of consumers that this worker has on each queue. */
  public Map<String, Integer> consuming() {
    return all.stream()
        .collect(
            Collectors.toMap(
                SlotConsumer::queue, one -> one.isConsumingQueue() ? 1 : 0, Integer::sum));
  }
}
