package dev.warren.worker.settle;

import com.rabbitmq.client.AMQP.BasicProperties;
import dev.warren.WarrenException.AccessRefusedException;
import dev.warren.logging.ErrorText;
import dev.warren.rabbit.Broker;
import dev.warren.rabbit.connection.Topology;
import dev.warren.rabbit.publish.PublishOutcome;
import dev.warren.time.Deadline;
import dev.warren.wire.codec.Causes;
import dev.warren.worker.delivery.LostAttempts;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ScheduledExecutorService;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Republishes the message of a delivery, unchanged, to its task queue or a related queue.
 * Thread-safe; never blocks.
 *
 * <p>Requeuing a task also works this way: the worker publishes a copy, and acknowledges the
 * delivery after the publisher confirm. A negative-acknowledge would mark the message as
 * redelivered, as the loss of a worker does. An innocent task would then be charged for a loss (see
 * {@link LostAttempts}). For the same reason:
 *
 * <ul>
 *   <li>F1: the copy of a redelivered task has its {@link Delivery#lossHeaders}, because the copy
 *       itself is no longer marked as redelivered.
 *   <li>F2: requeuing and offering stop when the delivery's channel closes. The broker then
 *       redelivers the task itself, and a copy would be a duplicate.
 * </ul>
 */
public record Republisher(Broker broker, ScheduledExecutorService timer, SharedQueues shared) {

  private static final Logger log = LoggerFactory.getLogger(Republisher.class);

  private static final Duration PAUSE = Duration.ofSeconds(2);

  /** Requeues a task for any worker at once, ahead of new tasks. */
  public void requeue(Delivery delivery) {
    requeue(delivery, delivery.lossHeaders(0));
  }

  /** As above, with these headers in the copy. */
  public void requeue(Delivery delivery, Map<String, Object> headers) {
    requeue(delivery, () -> publishDelayed(delivery, Duration.ZERO, headers));
  }

  /** Requeues a task for any worker after {@link #PAUSE}. */
  public void requeueLater(Delivery delivery) {
    requeueAfter(PAUSE, delivery);
  }

  /** As above, with these headers in the copy. */
  public void requeueLater(Delivery delivery, Map<String, Object> headers) {
    requeueAfter(PAUSE, delivery, headers);
  }

  /** Requeues a task for any worker after a pause. */
  public void requeueAfter(Duration pause, Delivery delivery) {
    requeueAfter(pause, delivery, delivery.lossHeaders(0));
  }

  /** As above, with these headers in the copy. */
  public void requeueAfter(Duration pause, Delivery delivery, Map<String, Object> headers) {
    requeue(delivery, () -> publishLater(delivery, pause, headers));
  }

  /** Requeues a task for any worker at once, with one more lost attempt. */
  void requeueLost(Delivery delivery) {
    requeue(delivery, delivery.lossHeaders(1));
  }

  /**
   * Offers a waiting task to other workers, on the queue that delivered it. The queue's bound still
   * applies. An idle worker gets the task before this one can, because this worker's prefetch is
   * full until the acknowledgement.
   *
   * @return completes with whether the task is requeued, so that this worker no longer holds it
   */
  public CompletableFuture<Boolean> offer(Delivery delivery) {
    if (!delivery.isOpen()) {
      delivery.abandon();
      return CompletableFuture.completedFuture(true);
    }
    if (!delivery.canBeCopied()) {
      return CompletableFuture.completedFuture(false);
    }
    Map<String, Object> headers = delivery.lossHeaders(0);
    headers.put(DeliveryHistory.OFFERS, delivery.history().offers() + 1);
    CompletableFuture<PublishOutcome> sent =
        delivery.isDue()
            ? publishDelayed(delivery, Duration.ZERO, headers)
            : publishNow(delivery, delivery.queue(), headers);
    return sent.handle((outcome, failure) -> {
      boolean isTaken = outcome == PublishOutcome.ACCEPTED;
      if (isTaken) {
        delivery.willComeAgain();
        delivery.ack();
      }
      return isTaken;
    });
  }

  /**
   * As {@link #keep}, for a copy that comes back when a delay is over, or a little later. If the
   * broker's user may not use the delay levels, the copy comes back after about 2 s, to be delayed
   * again.
   */
  CompletableFuture<Void> delay(Delivery delivery, Duration delay, Map<String, Object> headers) {
    Deadline due = Deadline.in(delay);
    return untilAccepted(delivery, () -> publishDelayed(delivery, due.left(), headers))
        .exceptionallyCompose(failure -> {
          log.error(
              "Failed to delay a task; checking it again every 2 s: {}", ErrorText.of(failure));
          return untilAccepted(delivery, () -> publishLater(delivery, PAUSE, headers));
        });
  }

  private CompletableFuture<Void> untilAccepted(
      Delivery delivery, Supplier<CompletableFuture<PublishOutcome>> publish) {
    return RetryingRepublish.keep(
        delivery, publish, () -> broker.redeclare(delivery.queue()), timer);
  }

  /**
   * Publishes a copy that must not be lost, with additional headers; does not settle the delivery.
   *
   * @return completes after the publisher confirm; exceptionally if the copy can never be encoded;
   *     never if the worker stops first
   */
  CompletableFuture<Void> keep(Delivery delivery, String target, Map<String, Object> headers) {
    return untilAccepted(delivery, () -> publishNow(delivery, target, headers));
  }

  /** Negative-acknowledges a message whose copy would be incomplete. */
  private void requeue(Delivery delivery, Supplier<CompletableFuture<PublishOutcome>> publish) {
    if (!delivery.canBeCopied()) {
      delivery.requeue();
      return;
    }
    delivery.willComeAgain();
    delivery.ackAfter(
        RetryingRepublish.requeue(
            delivery, publish, () -> broker.redeclare(delivery.queue()), timer));
  }

  /**
   * Publishes a copy. Avoids {@code .delay} if the broker's user may use the delay levels. For
   * minutes after a node has started, messages that the broker dead-letters from {@code .delay} can
   * be stuck, see {@link dev.warren.rabbit.publish.DelayQueues}.
   */
  private CompletableFuture<PublishOutcome> publishLater(
      Delivery delivery, Duration pause, Map<String, Object> headers) {
    return publishDelayed(delivery, pause, headers)
        .exceptionallyCompose(failure ->
            Causes.unwrap(failure) instanceof AccessRefusedException
                ? publishNow(delivery, Topology.delay(delivery.queue()), headers)
                : CompletableFuture.failedFuture(failure));
  }

  /**
   * Publishes to a shared queue itself, or to {@code .due} if only Warren's workers consume the
   * queue.
   */
  private CompletableFuture<PublishOutcome> publishDelayed(
      Delivery delivery, Duration delay, Map<String, Object> headers) {
    String queue = delivery.queue();
    BasicProperties copy = delivery.successor(headers);
    byte[] body = delivery.message().body();
    return shared.takes(queue, delivery.message().headers())
        ? shared.publish(queue, delay, copy, body)
        : broker.delays().publish(queue, delay, copy, body);
  }

  private CompletableFuture<PublishOutcome> publishNow(
      Delivery delivery, String target, Map<String, Object> headers) {
    return broker
        .publisher()
        .publish(target, delivery.successor(headers), delivery.message().body());
  }
}
