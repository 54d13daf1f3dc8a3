package dev.warren.queue;

import com.rabbitmq.client.AMQP.BasicProperties;
import com.rabbitmq.client.Channel;
import com.rabbitmq.client.DefaultConsumer;
import com.rabbitmq.client.Envelope;
import dev.warren.rabbit.Broker;
import dev.warren.wire.WireFormat;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/**
 * Takes items for good: each item is acknowledged as it is given to its call.
 *
 * <ul>
 *   <li>P1: This end consumes only while a call waits, with prefetch 1. It cancels its consumer
 *       before the acknowledgement that serves the last call. So the broker sends no item without a
 *       waiting call, unless the call's timeout passes at the same time.
 *   <li>P2: This end reads the queue itself only after its consumer has stopped and all deliveries
 *       have been handled. So no item overtakes another that is on its way or was requeued.
 * </ul>
 */
final class PushItemConsumer<T> extends ItemConsumer<T> {

  private @Nullable Deliveries consumer; // the intake's thread's
  private boolean stopping; // the intake's thread's; cancelled, but deliveries may still arrive

  PushItemConsumer(Broker broker, ItemQueue queue, WireFormat wire) {
    super(broker, queue, wire);
  }

  @Override
  void serve(Channel open) throws IOException {
    if (consumer != null) {
      rest(open); // the calls are served when the consumer has stopped
      return;
    }
    handOut(open);
    if (someoneWaits()) {
      Deliveries fresh = new Deliveries(open);
      fresh.tag = open.basicConsume(queue().name(), false, fresh);
      consumer = fresh;
    }
  }

  @Override
  void rest(Channel open) throws IOException {
    Deliveries current = consumer;
    if (current != null && !stopping) {
      open.basicCancel(current.tag);
      stopping = true;
    }
  }

  @Override
  void taken(ItemDelivery delivery, PendingTake<T> taker) {
    settle(delivery, true);
  }

  @Override
  public void lost() {
    consumer = null;
    stopping = false;
  }

  private void delivered(
      Deliveries from, ItemDelivery delivery, BasicProperties properties, byte[] body) {
    if (from != consumer || !delivery.isOpen()) {
      return; // its channel has closed, and the broker has requeued the item
    }
    channel()
        .attempt(() -> {
          if (countWaiting() <= 1) {
            rest(channel().channel());
          }
          hand(delivery, properties, body);
          return true;
        });
  }

  private void stopped(Deliveries gone) {
    if (gone == consumer) {
      consumer = null;
      stopping = false;
      serve();
    }
  }

  /** Passes each delivery from the channel's own thread to the intake's. */
  private final class Deliveries extends DefaultConsumer {

    private String tag = ""; // the intake's thread's; getConsumerTag() is known only later

    Deliveries(Channel channel) {
      super(channel);
    }

    @Override
    public void handleDelivery(
        String consumerTag, Envelope envelope, BasicProperties properties, byte[] body) {
      ItemDelivery delivery = new ItemDelivery(getChannel(), envelope);
      channel().post(() -> delivered(this, delivery, properties, body));
    }

    /** The consumer has stopped; all its deliveries were passed on before. */
    @Override
    public void handleCancelOk(String consumerTag) {
      channel().post(() -> stopped(this));
    }

    /** The queue was deleted. The next attempt finds that out and declares the queue again. */
    @Override
    public void handleCancel(String consumerTag) {
      channel().post(() -> stopped(this));
    }
  }
}
