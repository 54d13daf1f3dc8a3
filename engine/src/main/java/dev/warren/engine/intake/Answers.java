package dev.warren.engine.intake;

import dev.warren.rabbit.publish.PublishOutcome;
import dev.warren.rabbit.reply.ReplyCoalescer;
import dev.warren.wire.ReplyMessage;
import dev.warren.wire.TaskError;
import dev.warren.wire.TaskStatus;
import dev.warren.wire.WireFormat;
import dev.warren.wire.codec.WireMessage;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Sends replies to clients. Thread-safe; never blocks. */
final class Answers {

  private final Outlet outlet;
  private final ReplyCoalescer shared;
  private final WireFormat wire;

  /** The way to clients that are not in this application, or do not wait for an answer. */
  interface Outlet {
    CompletableFuture<PublishOutcome> send(String queue, WireMessage reply, boolean isPersistent);
  }

  Answers(Outlet outlet, WireFormat wire) {
    this.outlet = outlet;
    this.shared =
        new ReplyCoalescer(
            new ReplyCoalescer.Thrift(queue -> true, null),
            (queue, reply) -> outlet.send(queue, reply, false),
            new ReplyCoalescer.Watch() {},
            System::nanoTime);
    this.wire = wire.ofAnySize();
  }

  /** Sends an answer once. A client that does not get it asks again, or gives up. */
  void answer(Recipient to, Object value) {
    tell(to, TaskStatus.SUCCESS, value, null);
  }

  /** Lets the answers that an action gives share their messages. */
  void together(Runnable answers) {
    shared.together(answers);
  }

  /** As {@link #answer}, for a request that has failed. */
  void fail(Recipient to, String type, String message) {
    tell(to, TaskStatus.FAILURE, null, new TaskError(type, message, null));
  }

  private void tell(
      Recipient to, TaskStatus status, @Nullable Object value, @Nullable TaskError error) {
    Consumer<ReplyMessage> within = to.within();
    Object result = within == null ? value : wire.intake().answer(value);
    ReplyMessage reply =
        new ReplyMessage(to.correlationId(), status, result, error, null, 0, null, null);
    if (within == null) {
      var _ = shared.publish(to.queue(), wire.writeReplyOrFailure(reply, to.correlationId()), true);
    } else {
      within.accept(reply);
    }
  }

  /** Sends the reply of a task to a Celery client, which does not ask again. */
  CompletableFuture<PublishOutcome> send(Recipient to, ReplyMessage reply) {
    return outlet.send(to.queue(), wire.writeReplyOrFailure(reply, to.correlationId()), true);
  }
}
