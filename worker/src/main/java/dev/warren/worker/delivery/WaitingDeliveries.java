package dev.warren.worker.delivery;

import dev.warren.wire.RetryBudget;
import dev.warren.wire.TaskMessage;
import dev.warren.wire.Turn;
import dev.warren.wire.WireFormat;
import dev.warren.wire.codec.Decoded;
import dev.warren.worker.ConsumedQueue;
import dev.warren.worker.job.JobLifecycle;
import dev.warren.worker.settle.Chords;
import dev.warren.worker.settle.ContinuationPublisher;
import dev.warren.worker.settle.Delivery;
import dev.warren.worker.settle.DeliveryHistory;
import dev.warren.worker.settle.Republisher;
import dev.warren.worker.settle.Settlement;
import dev.warren.worker.slot.SlotThreads;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongConsumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The deliveries that wait for a slot. A slot takes the next one, and gives its task to the {@link
 * JobLifecycle}, unless the message itself needs attention. Thread-safe.
 *
 * <p>The prefetch bounds the deliveries that wait here.
 */
public final class WaitingDeliveries {

  private static final Logger log = LoggerFactory.getLogger(WaitingDeliveries.class);

  private static final Duration MAX_PASSED_OVER = Duration.ofSeconds(2);

  private final SlotThreads threads;
  private final FairQueue waiting;
  private final LostAttempts lostAttempts;
  private final Settlement settlement;
  private final Republisher republisher;
  private final WireFormat wire;
  private final Set<String> withRedeliveries = ConcurrentHashMap.newKeySet();
  private final Parts parts;
  private final EarlierRuns earlierRuns;
  private volatile boolean stopping;

  /**
   * What a delivery needs on its way through a slot.
   *
   * @param ran gets the run time of each task in nanoseconds, and must not block
   */
  public record Parts(
      JobLifecycle lifecycle,
      Settlement settlement,
      Republisher republisher,
      LostAttempts lostAttempts,
      TaskClaims claims,
      Chords chords,
      LongConsumer ran) {}

  public WaitingDeliveries(Parts parts, List<ConsumedQueue> queues, WireFormat wire) {
    this.parts = parts;
    this.wire = wire;
    this.threads = parts.lifecycle.slots().threads();
    this.waiting = new FairQueue(queues, parts.lifecycle.suspects());
    this.lostAttempts = parts.lostAttempts;
    this.settlement = parts.settlement;
    this.republisher = parts.republisher;
    this.earlierRuns = new EarlierRuns(parts.lifecycle.running());
    parts.lifecycle.suspects().onRoom(() -> reconsider(1));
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
    waiting.close(queue).forEach(republisher::requeue);
  }

  /** Begins tasks of a queue again. */
  public void release(String queue) {
    waiting.open(queue);
  }

  /** Returns how many deliveries wait for nothing but a slot. */
  public int count() {
    return waiting.size();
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
      reconsider(Integer.MAX_VALUE);
    }
  }

  private void reconsider(int max) {
    for (int left = waiting.reconsider(max); left > 0 && !stopping; left--) {
      threads.execute(this::takeNext);
    }
  }

  /** Takes a delivery at once. Its task runs when a slot is free. */
  public void accept(Delivery delivery) {
    lostAttempts.classify(delivery);
    if (!holdBehindEarlierRun(delivery)) {
      enqueue(delivery);
    }
  }

  private void enqueue(Delivery delivery) {
    if (stopping || !waiting.add(delivery)) {
      republisher.requeue(delivery); // the delivery was on its way when its consumer was cancelled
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
    try {
      if (!holdBehindEarlierRun(delivery)) { // a channel may have closed since its arrival
        handle(delivery);
      }
    } catch (Throwable e) {
      log.error("failed to handle a delivery", e);
      settlement.failed(delivery, e);
    }
  }

  private void handle(Delivery delivery) {
    DeliveryHistory history = delivery.history();
    String death = history.deadLetterReason();
    if (!delivery.isOpen()) {
      delivery.abandon();
    } else if (death != null && !death.equals("maxlen") && !history.hasExpired()) {
      settlement.deadLetter(
          delivery, death, "the broker dead-lettered it from '" + delivery.queue() + "'");
    } else if (lostAttempts.mayRunAgain(delivery)) {
      requeueLost(delivery);
    } else if (ContinuationPublisher.target(delivery) != null) { // its own queue was full
      settlement.forward(delivery);
    } else {
      read(delivery);
    }
  }

  private void read(Delivery delivery) {
    Decoded<TaskMessage> decoded = wire.readTask(delivery.message());
    TaskMessage task = decoded.value();
    if (task == null) {
      Decoded.Reason reason = decoded.reason();
      settlement.deadLetter(
          delivery, reason == null ? "unknown" : reason.code(), String.valueOf(decoded.detail()));
    } else if (!lostAttempts.requeueIfWorkerMayLive(delivery)) {
      TaskMessage call = RetryBudget.ensured(task.deliveredAs(delivery.requestProperties()));
      parts.lifecycle.handle(new DeliveredJob(delivery, call, parts, earlierRuns));
    }
  }

  /**
   * Holds the delivery of a task until its run here from before a lost channel is settled, so that
   * no worker begins it, or ends it and frees its key. Returns whether it does. A redelivery is
   * copied first, which counts its loss and resets the broker's delivery limit.
   */
  private boolean holdBehindEarlierRun(Delivery delivery) {
    Map<String, @Nullable Object> headers = delivery.message().headers();
    String id = WireFormat.taskId(delivery.message());
    if (id == null
        || lostAttempts.mayRunAgain(delivery)
        || !(headers.containsKey(Turn.HEADER) || headers.containsKey(WireFormat.COUNTED_AT))) {
      return false;
    }
    Delivery earlier = earlierRuns.take(id);
    if (earlier == null) {
      return false;
    }
    log.info(
        "task {} {} still runs here or has just ended, so its redelivery waits",
        WireFormat.taskName(earlier.message()),
        id);
    var _ = earlier.done().thenRun(() -> release(delivery, earlier));
    return true;
  }

  private void release(Delivery held, Delivery earlier) {
    if (!held.isOpen()) {
      held.abandon();
    } else if (EarlierRuns.hasAnswered(earlier, held)) {
      log.info(
          "a run of task {} {} has ended, so its redelivery is dropped",
          WireFormat.taskName(held.message()),
          held.taskId());
      held.ack();
    } else {
      republisher.requeueLater(held); // the pause lets the store read that run's reply
    }
  }

  private void requeueLost(Delivery delivery) {
    if (lostAttempts.isOnClosingConnection(delivery)) {
      delivery.abandon();
      return;
    }
    withRedeliveries.add(delivery.queue());
    if (!delivery.isExcused()) {
      parts
          .lifecycle
          .events()
          .redelivered(delivery.queue(), WireFormat.taskName(delivery.message()), "worker-lost");
    }
    lostAttempts.requeue(delivery);
  }

  /**
   * Requeues the tasks that have let others pass for long, and use up the prefetch of idle slots.
   */
  public void requeuePassedOver() {
    reconsider(idle()); // the one that was to begin may have left meanwhile
    waiting.passedOver().stream()
        .filter(delivery -> delivery.isHeldFor(MAX_PASSED_OVER))
        .limit(idle())
        .filter(waiting::remove)
        .forEach(republisher::requeue);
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
        .forEach(republisher::requeue);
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
    var _ =
        republisher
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
    List<Delivery> notBegun = waiting.drain();
    notBegun.forEach(republisher::requeue);
    return notBegun.size();
  }
}
