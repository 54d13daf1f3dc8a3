package dev.warren.client.submit;

import dev.warren.TaskCall;
import dev.warren.WarrenException.EncodingException;
import dev.warren.client.result.Chunk;
import dev.warren.client.result.ItemSender;
import dev.warren.client.result.PendingResult;
import dev.warren.wire.TaskIds;
import dev.warren.wire.TaskMessage;
import dev.warren.wire.celery.Canvas;
import dev.warren.wire.codec.WireMessage;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** Sends the calls of one group, each in its own message. For use by one thread. */
public final class GroupSender<R> implements ItemSender<R> {

  private final PoolTasks tasks;
  private final String group = UUID.randomUUID().toString();
  private int sent;

  public GroupSender(PoolTasks tasks) {
    this.tasks = tasks;
  }

  @Override
  @SuppressWarnings("unchecked") // a group has calls of that type only
  public void send(List<? extends @Nullable Object> calls, Sink<R> sink)
      throws InterruptedException {
    for (Object one : calls) {
      send((TaskCall<R>) one, sink);
    }
  }

  private void send(TaskCall<R> call, Sink<R> sink) throws InterruptedException {
    tasks.requireSending();
    Canvas place = new Canvas(null, null, group, sent++, List.of(), List.of(), List.of());
    TaskMessage alone = Messages.of(TaskIds.next(), call);
    TaskMessage message = alone.in(place.withErrbacks(alone.canvas().errbacks()));
    PendingResult<R> handle = tasks.handle(message, call.task().resultType(), call.callbacks());
    handle.silentUntil(call.eta());
    Chunk<R> chunk = Chunk.ofOne(List.of(call), handle);
    WireMessage encoded;
    try {
      encoded = tasks.encode(message);
    } catch (EncodingException e) {
      sink.accept(chunk);
      handle.fail(e);
      return;
    }
    sink.accept(chunk);
    tasks.follow(handle, false);
    tasks.publish(handle, encoded, call.queue(), true);
  }
}
