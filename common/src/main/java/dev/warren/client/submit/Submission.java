package dev.warren.client.submit;

import dev.warren.WarrenException;
import dev.warren.WarrenException.BrokerUnavailableException;
import dev.warren.WarrenException.PoolClosedException;
import dev.warren.client.result.PendingResult;
import dev.warren.rabbit.Broker;
import dev.warren.rabbit.TaskSender;
import dev.warren.rabbit.publish.PublishOutcome;
import dev.warren.rabbit.publish.PublishRetries;
import dev.warren.rabbit.publish.RetryingPublish;
import dev.warren.time.Backoff;
import dev.warren.wire.codec.WireMessage;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;

/**
 * Publishes one task until the broker has accepted it, definitely rejected it, or the publish
 * timeout has passed.
 *
 * <p>The task may be in the queue twice. It then runs twice, and its second reply is ignored.
 */
final class Submission extends RetryingPublish {

  private static final Duration FIRST_PAUSE = Duration.ofMillis(20);
  private static final Duration LONGEST_PAUSE = Duration.ofSeconds(1);

  private final PendingResult<?> handle;
  private final String queue;
  private final boolean mayDeclare;
  private final WireMessage message;
  private final boolean waitForRoom;
  private final PoolContext warren;
  private final TaskSender sender;

  /**
   * @param mayDeclare whether to declare a missing queue
   * @param waitForRoom whether to wait without a limit while the queue is full, instead of failing
   *     the handle
   */
  Submission(
      PoolContext warren,
      TaskSender sender,
      String queue,
      boolean mayDeclare,
      PendingResult<?> handle,
      WireMessage message,
      boolean waitForRoom) {
    super(warren.timer());
    this.handle = handle;
    this.queue = queue;
    this.mayDeclare = mayDeclare;
    this.message = message;
    this.waitForRoom = waitForRoom;
    this.warren = warren;
    this.sender = sender;
  }

  @Override
  protected boolean isWanted() {
    return !handle.hasEnded();
  }

  /** Publishes the task only if its reply queue exists. Otherwise the result would be lost. */
  @Override
  protected CompletableFuture<PublishOutcome> publishOnce() {
    String replyTo = message.replyTo();
    return replyTo == null || warren.isReplyQueueDeclared(replyTo)
        ? sender.send(queue, message)
        : CompletableFuture.failedFuture(
            new BrokerUnavailableException(warren.broker().whyUndeclared(replyTo), null));
  }

  @Override
  protected PublishRetries.Policy policy() {
    Broker broker = warren.broker();
    return new PublishRetries.Policy(
        queue,
        waitForRoom,
        mayDeclare ? () -> broker.redeclare(queue) : null,
        broker.settings().publishTimeout(),
        new Backoff(FIRST_PAUSE, LONGEST_PAUSE));
  }

  @Override
  protected void accepted() {
    handle.acceptedBy(queue);
    Objects.requireNonNull(warren.events()).sent(queue, message, age());
  }

  @Override
  protected void failed(Throwable why) {
    handle.fail(
        why instanceof WarrenException known
            ? known
            : new WarrenException("the task could not be published", why));
  }

  @Override
  protected void stopped() {
    handle.fail(new PoolClosedException("closed while task " + handle.id() + " was submitted"));
  }
}
