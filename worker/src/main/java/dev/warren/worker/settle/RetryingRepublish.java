package dev.warren.worker.settle;

import dev.warren.rabbit.publish.PublishOutcome;
import dev.warren.rabbit.publish.PublishRetries;
import dev.warren.rabbit.publish.RetryingPublish;
import dev.warren.time.Backoff;
import dev.warren.time.Deadline;
import dev.warren.wire.WireFormat;
import dev.warren.wire.codec.OneLine;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ScheduledExecutorService;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Publishes a message on behalf of a delivery until the broker has accepted it.
 *
 * <p>While the delivery's channel is open, attempts have no limit. The unsettled delivery keeps its
 * place in the prefetch, which is the back-pressure. Once the channel is closed, the broker
 * redelivers the task. Attempts then continue for {@link #AFTER_LOSS}, so that the caller may still
 * get the message.
 */
final class RetryingRepublish extends RetryingPublish {

  private static final Logger log = LoggerFactory.getLogger(RetryingRepublish.class);
  private static final Duration FIRST_PAUSE = Duration.ofMillis(50);
  private static final Duration LONGEST_PAUSE = Duration.ofSeconds(2);
  private static final Duration AFTER_LOSS = Duration.ofSeconds(60);

  private final String queue;
  private final Delivery delivery;
  private final Supplier<CompletableFuture<PublishOutcome>> publish;
  private final @Nullable Runnable redeclare;
  private final Duration afterLoss;
  private final CompletableFuture<Void> accepted = new CompletableFuture<>();
  private @Nullable Deadline lost; // since an attempt first found the channel closed

  private RetryingRepublish(
      String queue,
      Delivery delivery,
      Supplier<CompletableFuture<PublishOutcome>> publish,
      @Nullable Runnable redeclare,
      Duration afterLoss,
      ScheduledExecutorService timer) {
    super(timer);
    this.queue = queue;
    this.delivery = delivery;
    this.publish = publish;
    this.redeclare = redeclare;
    this.afterLoss = afterLoss;
  }

  /**
   * Publishes a message that must not be lost. Redeclares a missing queue.
   *
   * @param redeclare redeclares the queue in the background
   * @return completes when the broker has accepted the message; exceptionally if it can never be
   *     encoded; never if the worker stops first
   */
  static CompletableFuture<Void> keep(
      Delivery delivery,
      Supplier<CompletableFuture<PublishOutcome>> publish,
      Runnable redeclare,
      ScheduledExecutorService timer) {
    return start(
        new RetryingRepublish(delivery.queue(), delivery, publish, redeclare, AFTER_LOSS, timer));
  }

  /**
   * As {@link #keep}, for a queue that others declare.
   *
   * @return as {@link #keep}; also completes exceptionally if the queue does not exist
   */
  static CompletableFuture<Void> to(
      String queue,
      Delivery delivery,
      Supplier<CompletableFuture<PublishOutcome>> publish,
      ScheduledExecutorService timer) {
    return start(new RetryingRepublish(queue, delivery, publish, null, AFTER_LOSS, timer));
  }

  /**
   * As {@link #keep}, for a copy that replaces the delivery. The copy is not published once the
   * channel is closed, because the broker then redelivers the task itself.
   */
  static CompletableFuture<Void> requeue(
      Delivery delivery,
      Supplier<CompletableFuture<PublishOutcome>> publish,
      Runnable redeclare,
      ScheduledExecutorService timer) {
    return start(
        new RetryingRepublish(
            delivery.queue(), delivery, publish, redeclare, Duration.ZERO, timer));
  }

  private static CompletableFuture<Void> start(RetryingRepublish message) {
    message.publish();
    return message.accepted;
  }

  @Override
  protected boolean isWanted() {
    if (delivery.isOpen()) {
      return true;
    }
    Deadline end = lost == null ? Deadline.in(afterLoss) : lost;
    lost = end;
    if (end.hasPassed()) {
      String id = OneLine.of(String.valueOf(WireFormat.taskId(delivery.message())));
      if (afterLoss.isZero()) {
        log.info(
            "A message of task {} needs no requeue: the broker has taken it back, because its channel has closed",
            id);
      } else {
        log.warn(
            "Gave up publishing a message of task {} for queue '{}', because its delivery's channel has closed; the broker redelivers the task",
            id,
            OneLine.of(queue));
      }
      delivery.abandon();
      return false;
    }
    return true;
  }

  @Override
  protected CompletableFuture<PublishOutcome> publishOnce() {
    return publish.get();
  }

  @Override
  protected PublishRetries.Policy policy() {
    return new PublishRetries.Policy(
        queue, true, redeclare, null, new Backoff(FIRST_PAUSE, LONGEST_PAUSE));
  }

  @Override
  protected void accepted() {
    accepted.complete(null);
  }

  @Override
  protected void failed(Throwable why) {
    accepted.completeExceptionally(why);
  }

  /** Abandons the delivery, because the worker stops; the broker redelivers the task. */
  @Override
  protected void stopped() {
    delivery.abandon();
  }
}
