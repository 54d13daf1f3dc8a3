package dev.warren.engine.intake;

import dev.warren.engine.store.Recipient;
import dev.warren.rabbit.Broker;
import dev.warren.rabbit.TaskSender;
import dev.warren.rabbit.publish.PublishOutcome;
import dev.warren.wire.ReplyMessage;
import dev.warren.wire.TaskError;
import dev.warren.wire.TaskStatus;
import dev.warren.wire.WireFormat;
import java.util.concurrent.CompletableFuture;

/** Sends replies to clients. Thread-safe; never blocks. */
final class Answers {

  private final TaskSender sender;
  private final WireFormat wire;

  Answers(Broker broker, WireFormat wire) {
    this.sender = new TaskSender(broker, wire);
    this.wire = wire.ofAnySize();
  }

  /** Sends an answer once. A client that does not get it asks again, or gives up. */
  void answer(Recipient to, Object value) {
    var unused =
        send(
            to,
            new ReplyMessage(
                to.correlationId(), TaskStatus.SUCCESS, value, null, null, 0, null, null));
  }

  /** As {@link #answer}, for a request that has failed. */
  void fail(Recipient to, String type, String message) {
    var unused =
        send(
            to,
            new ReplyMessage(
                to.correlationId(),
                TaskStatus.FAILURE,
                null,
                new TaskError(type, message, null),
                null,
                0,
                null,
                null));
  }

  CompletableFuture<PublishOutcome> send(Recipient to, ReplyMessage reply) {
    return sender.send(to.queue(), wire.writeReplyOrFailure(reply, to.correlationId()));
  }
}
