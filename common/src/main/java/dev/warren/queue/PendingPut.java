package dev.warren.queue;

import com.rabbitmq.client.AMQP.BasicProperties;
import dev.warren.WarrenException;
import dev.warren.WarrenException.OutcomeUnknownException;
import dev.warren.WarrenException.QueueClosedException;
import dev.warren.rabbit.Broker;
import dev.warren.rabbit.connection.AmqpMessages;
import dev.warren.rabbit.publish.PublishOutcome;
import dev.warren.rabbit.publish.PublishRetries;
import dev.warren.time.Backoff;
import dev.warren.time.Deadline;
import dev.warren.wire.codec.WireMessage;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Publishes one item on the caller's thread until its queue has accepted the item. The caller
 * decides how long to wait while the queue is full. If an answer was lost, the item may be in the
 * queue twice.
 */
final class PendingPut {

  private static final Duration FIRST_PAUSE = Duration.ofMillis(5);
  private static final Duration LONGEST_PAUSE = Duration.ofMillis(200);

  private final ItemQueue queue;
  private final Broker broker;
  private final CountDownLatch closed;
  private final BasicProperties properties;
  private final byte[] body;
  private final Deadline room;
  private final PublishRetries retries;
  private boolean maybePut;
  private @Nullable CompletableFuture<PublishOutcome> published; // the answer is outstanding

  /**
   * @param channel declares a missing queue again
   * @param closed counted down when the queue is closed
   * @param room the deadline for a full queue to have room
   */
  PendingPut(
      Broker broker,
      ItemQueue queue,
      QueueChannel channel,
      CountDownLatch closed,
      WireMessage message,
      Deadline room) {
    this.broker = broker;
    this.queue = queue;
    this.closed = closed;
    this.properties = AmqpMessages.properties(message);
    this.body = message.body();
    this.room = room;
    this.retries =
        new PublishRetries(
            new PublishRetries.Policy(
                queue.name(),
                true,
                channel::redeclare,
                broker.settings().publishTimeout(),
                new Backoff(FIRST_PAUSE, LONGEST_PAUSE)),
            Duration.ZERO);
  }

  /**
   * Publishes until there is a result. After an interrupt it can be called again, and continues
   * where it stopped.
   *
   * @return whether the queue accepted the item; false if the queue was full until the deadline
   */
  boolean run() throws InterruptedException {
    while (true) {
      PublishOutcome outcome = null;
      WarrenException failure = null;
      try {
        outcome = Waits.get(begin()); // the publisher sets the limit
      } catch (WarrenException e) {
        failure = e;
      }
      published = null;
      if (outcome == PublishOutcome.ACCEPTED) {
        return true;
      }
      boolean isFull = outcome == PublishOutcome.FULL;
      if (isFull && room.hasPassed()) {
        return full();
      }
      maybePut |= outcome == PublishOutcome.UNKNOWN;
      if (retries.after(outcome, failure) instanceof WarrenException end) {
        throw end;
      }
      pause(isFull ? room : Deadline.NEVER);
    }
  }

  /** Publishes the item, and does not wait. The action runs if the queue has not accepted it. */
  void begin(Runnable ifFailed) {
    var unused =
        begin()
            .whenComplete((outcome, failure) -> {
              if (outcome != PublishOutcome.ACCEPTED) {
                ifFailed.run();
              }
            });
  }

  /** Publishes the item unless an answer is outstanding. */
  private CompletableFuture<PublishOutcome> begin() {
    if (published == null) {
      requireOpen();
      published = broker.publisher().publish(queue.name(), properties, body);
    }
    return published;
  }

  int bytes() {
    return body.length;
  }

  /** Returns false, or throws if this very item may be in the queue and fill it. */
  private boolean full() {
    if (maybePut) {
      throw new OutcomeUnknownException(queue.name(), broker.settings().publishTimeout());
    }
    return false;
  }

  private void pause(Deadline limit) throws InterruptedException {
    long nanos = Math.min(retries.pause().toNanos(), limit.leftNanos());
    if (closed.await(nanos, TimeUnit.NANOSECONDS)) {
      requireOpen();
    }
  }

  private void requireOpen() {
    if (closed.getCount() == 0) {
      throw new QueueClosedException(queue.name());
    }
  }
}
