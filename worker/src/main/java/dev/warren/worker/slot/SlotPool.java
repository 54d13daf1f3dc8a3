package dev.warren.worker.slot;

import dev.warren.wire.TaskMessage;
import dev.warren.worker.ConsumedQueue;
import dev.warren.worker.execute.TaskLogContext;
import dev.warren.worker.settle.Delivery;
import dev.warren.worker.settle.PauseDetector;
import dev.warren.worker.settle.Settlement;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The worker's slots. Each slot takes a delivery, asks {@link AdmissionPolicy}, runs the task and
 * passes the outcome to {@link Settlement}. A slot is free as soon as its task has ended (I3); the
 * reply, its publisher confirm and the acknowledgement follow outside the slot. Thread-safe.
 *
 * <p>The prefetch bounds the deliveries that wait here.
 */
public final class SlotPool {

  private static final Logger log = LoggerFactory.getLogger(SlotPool.class);

  private static final Duration MAX_PASSED_OVER = Duration.ofSeconds(2);

  private final SlotThreads threads;
  private final FairQueue waiting;
  private final LostAttempts lostAttempts;
  private final AdmissionPolicy policy;
  private final TaskRunner runner;
  private final Settlement settlement;
  private final PauseDetector pauses;
  private final Set<String> withRedeliveries = ConcurrentHashMap.newKeySet();
  private volatile boolean stopping;

  public SlotPool(
      SlotThreads threads,
      List<ConsumedQueue> queues,
      LostAttempts lostAttempts,
      AdmissionPolicy policy,
      TaskRunner runner,
      Settlement settlement,
      PauseDetector pauses) {
    this.threads = threads;
    this.waiting = new FairQueue(queues);
    this.lostAttempts = lostAttempts;
    this.policy = policy;
    this.runner = runner;
    this.settlement = settlement;
    this.pauses = pauses;
  }

  /** Also takes tasks of this queue. */
  public void serve(ConsumedQueue queue) {
    waiting.serve(queue);
  }

  /** Begins no more tasks of a queue, and keeps those that wait here. */
  public void hold(String queue) {
    waiting.hold(queue);
  }

  /** Requeues the tasks of a queue that no slot has begun, and those that still arrive. */
  public void requeueWaitingOf(String queue) {
    waiting.close(queue).forEach(settlement::requeue);
  }

  /** Begins tasks of a queue again. */
  public void release(String queue) {
    waiting.open(queue);
  }

  /** Changes the number of slots. A slot with a task ends after that task. */
  public void resize(int slots) {
    runner.resize(slots);
  }

  /**
   * The queues whose redelivered tasks were requeued since their names were last removed from this
   * set.
   */
  public Set<String> withRedeliveries() {
    return withRedeliveries;
  }

  /** Sets whether the redelivered tasks of a queue have to wait. */
  public void throttle(String queue, boolean isThrottled) {
    waiting.throttle(queue, isThrottled);
    if (!isThrottled) {
      reconsider();
    }
  }

  private void reconsider() {
    for (int left = waiting.reconsider(); left > 0 && !stopping; left--) {
      threads.execute(this::takeNext);
    }
  }

  /** Takes a delivery at once. Its task runs when a slot is free. */
  public void accept(Delivery delivery) {
    delivery.arrives(pauses);
    lostAttempts.classify(delivery);
    if (!holdBehindEarlierRun(delivery)) {
      enqueue(delivery);
    }
  }

  /** A redelivery is copied first, which counts its loss and resets the broker's delivery limit. */
  private boolean holdBehindEarlierRun(Delivery delivery) {
    return !lostAttempts.mayRunAgain(delivery) && runner.holdBehindEarlierRun(delivery);
  }

  private void enqueue(Delivery delivery) {
    if (stopping || !waiting.add(delivery)) {
      settlement.requeue(delivery); // the delivery was on its way when its consumer was cancelled
    } else {
      threads.execute(this::takeNext);
    }
  }

  /**
   * Handles the next delivery. Runs once per delivery, and finds none if one was requeued
   * meanwhile.
   */
  private void takeNext() {
    settlement.awaitRoom(() -> stopping);
    Delivery delivery = waiting.next();
    if (delivery == null) {
      return;
    }
    if (delivery.isLastAttempt()) {
      delivery.lastAttemptOver().thenRun(this::reconsider);
    }
    try {
      if (!holdBehindEarlierRun(delivery)) { // a channel may have closed since its arrival
        handle(delivery, policy.admit(delivery));
      }
    } catch (Throwable e) {
      log.error("failed to handle a delivery", e);
      settlement.failed(delivery, e);
    } finally {
      TaskLogContext.clear();
    }
  }

  private void handle(Delivery delivery, AdmissionDecision admission) {
    TaskMessage task = admission.task();
    if (task != null) {
      TaskLogContext.put(task.id());
      runner.received(delivery, task);
      if (lostAttempts.requeueIfWorkerMayLive(delivery)) {
        return;
      }
    }
    switch (admission.kind()) {
      case RUN -> {
        if (mayBegin(delivery)) {
          runner.run(delivery, Objects.requireNonNull(task));
        }
      }
      case SETTLE -> {
        if (mayBegin(delivery)) { // an undo replay runs the task's code
          runner.endUnrun(
              delivery, Objects.requireNonNull(task), Objects.requireNonNull(admission.outcome()));
        }
      }
      case SETTLE_LOST -> settlement.workerLost(delivery, Objects.requireNonNull(task));
      case DEFER -> settlement.delay(delivery, Objects.requireNonNull(admission.until()));
      case REQUEUE_LOST -> requeueLost(delivery);
      case FORWARD -> settlement.forward(delivery);
      case DEAD_LETTER -> settlement.deadLetter(delivery, admission.reason(), admission.detail());
      case ABANDON -> delivery.abandon();
    }
  }

  private boolean mayBegin(Delivery delivery) {
    return !delivery.isLastAttempt() || lostAttempts.recordStart(delivery);
  }

  private void requeueLost(Delivery delivery) {
    if (lostAttempts.isOnClosingConnection(delivery)) {
      delivery.abandon();
      return;
    }
    withRedeliveries.add(delivery.queue());
    runner.lost(delivery);
    lostAttempts.requeue(delivery);
  }

  /**
   * Requeues the tasks that have let others pass for long, and use up the prefetch of idle slots.
   */
  public void requeuePassedOver() {
    waiting.passedOver().stream()
        .filter(delivery -> delivery.isHeldFor(MAX_PASSED_OVER))
        .limit(idle())
        .filter(waiting::remove)
        .forEach(settlement::requeue);
  }

  /** The number of slots that could begin a task at once. */
  public int idle() {
    return waiting.isEmpty() ? threads.idle() : 0;
  }

  /**
   * Requeues tasks that have waited here for a long time, ahead of new ones. Their consumers stop
   * consuming first. Otherwise the broker would replace them from a bounded queue, and callers
   * would find room again and again. Blocks for calls to the broker.
   */
  public void requeueHeldFor(Duration longest) {
    waiting.heldFor(longest).stream()
        .filter(Delivery::leavesNoRoom)
        .filter(waiting::remove)
        .forEach(settlement::requeue);
  }

  /**
   * Offers tasks that wait too long for a slot to other workers. So a busy worker holds no task
   * that an idle worker could run. Call it regularly.
   *
   * @param isEmpty whether a queue has no messages. A queue with messages has no idle worker, and
   *     an offered task would only lose its place
   */
  public void offerWaitingLong(Predicate<String> isEmpty) {
    Map<String, List<Delivery>> bySource =
        waiting.overdue().stream().collect(Collectors.groupingBy(Delivery::source));
    bySource.forEach((source, deliveries) -> {
      if (isEmpty.test(source)) {
        deliveries.stream().filter(waiting::remove).forEach(this::offer);
      }
    });
  }

  private void offer(Delivery delivery) {
    settlement
        .offer(delivery)
        .thenAccept(isTaken -> {
          if (!isTaken) {
            enqueue(delivery);
          }
        });
  }

  /**
   * Takes no more deliveries, and requeues those that no slot has begun.
   *
   * @return the number of requeued deliveries
   */
  public int requeueWaiting() {
    stopping = true;
    runner.closeBatches();
    List<Delivery> notBegun = waiting.drain();
    notBegun.forEach(settlement::requeue);
    return notBegun.size();
  }
}
