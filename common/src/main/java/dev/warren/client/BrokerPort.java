package dev.warren.client;

import dev.warren.QueueStatus;
import dev.warren.WarrenException.OutcomeUnknownException;
import dev.warren.WarrenException.QueueFullException;
import dev.warren.client.submit.ChordQueues;
import dev.warren.process.TaskPort;
import dev.warren.rabbit.TaskSender;
import dev.warren.rabbit.publish.PublishOutcome;
import dev.warren.rabbit.reply.ChordReplies;
import dev.warren.rabbit.reply.ReplyListener;
import dev.warren.wire.ReplyMessage;
import dev.warren.wire.TaskMessage;
import dev.warren.wire.codec.WireMessage;
import java.time.Duration;
import java.util.Collection;
import java.util.function.Consumer;

/**
 * The way to the broker in this process for those who have only a {@link TaskPort}: the children of
 * an embedded application, and the tasks of its pools. Thread-safe.
 */
final class BrokerPort implements TaskPort, ReplyListener.Handler {
  private static final Duration FULL_PAUSE = Duration.ofMillis(20);

  private final RabbitWarren warren;
  private final Consumer<ReplyMessage> replies;
  private final ReplyListener listener;
  private final TaskSender sender;

  BrokerPort(RabbitWarren warren, Consumer<ReplyMessage> replies) {
    this.warren = warren;
    this.replies = replies;
    this.sender = new TaskSender(warren.broker(), warren.wire());
    this.listener = new ReplyListener(warren.broker(), warren.wire(), this).awaitOpen();
  }

  @Override
  public String replyQueue() {
    return listener.queue();
  }

  @Override
  public void submit(String queue, TaskMessage task, int bytes, boolean waitsForRoom)
      throws InterruptedException {
    WireMessage message = warren.wire().writeAttempt(task);
    String replyTo = String.valueOf(task.replyTo());
    if (ChordReplies.isOne(replyTo)) {
      new ChordQueues(warren, queue).declare(replyTo, () -> true);
    }
    warren.unserved().watch(queue);
    for (boolean isDeclared = false; ; ) {
      PublishOutcome outcome = sender.send(queue, message).join();
      if (outcome == PublishOutcome.ACCEPTED) {
        return;
      } else if (outcome == PublishOutcome.UNROUTABLE && !isDeclared) {
        warren.broker().declare(queue);
        isDeclared = true;
      } else if (outcome != PublishOutcome.FULL) {
        throw new OutcomeUnknownException(queue, warren.settings().confirmTimeout());
      } else if (waitsForRoom) {
        Thread.sleep(FULL_PAUSE.toMillis());
      } else {
        throw new QueueFullException(queue);
      }
    }
  }

  @Override
  public void revoke(Collection<String> ids) {
    warren.revokeOnBroker(ids);
  }

  @Override
  public QueueStatus status(String queue) {
    return warren.broker().queueStatus(queue);
  }

  @Override
  public void onReply(ReplyMessage reply) {
    replies.accept(reply);
  }

  /** A broker in this process loses no queue. */
  @Override
  public void onRepliesLost(String queue, String why) {}

  @Override
  public void close() {
    listener.close();
  }
}
