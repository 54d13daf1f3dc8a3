package dev.warren.worker.settle;

import com.rabbitmq.client.AMQP;
import com.rabbitmq.client.AlreadyClosedException;
import com.rabbitmq.client.Channel;
import com.rabbitmq.client.ShutdownSignalException;
import dev.warren.rabbit.consume.Acknowledgements;
import java.io.IOException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * An unsettled delivery as the broker counts it: a number on one channel. Only {@link Delivery}
 * settles it. On a closed channel nothing happens, because the broker redelivers the message.
 *
 * @param since the {@link System#nanoTime} of the arrival
 * @param acks writes the acknowledgement; null to write it at once
 */
record DeliveryTag(
    Channel channel, long number, long since, Acknowledgements.@Nullable Ledger acks) {

  private static final Logger log = LoggerFactory.getLogger(DeliveryTag.class);

  void ack() {
    settle(false);
  }

  /** Returns whether the acknowledgement is written. */
  boolean flush() {
    if (acks == null) {
      return true;
    }
    acks.flush();
    return !acks.isPending(number);
  }

  /** Makes a call that changes nothing. Returns false if the channel is closed. */
  boolean ping() {
    try {
      channel.rpc(new AMQP.Channel.Flow.Builder().active(true).build());
    } catch (IOException | ShutdownSignalException e) {
      log.debug("The broker did not answer on the channel of a delivery: {}", e.toString());
    }
    return channel.isOpen();
  }

  void requeue() {
    settle(true);
  }

  private void settle(boolean requeue) {
    if (!channel.isOpen()) {
      return;
    }
    try {
      if (acks != null && requeue) {
        acks.requeue(number);
      } else if (acks != null) {
        acks.ack(number);
      } else if (requeue) {
        channel.basicNack(number, false, true);
      } else {
        channel.basicAck(number, false);
      }
    } catch (IOException | AlreadyClosedException e) {
      log.debug("The channel closed before the settlement; the broker redelivers the message");
    }
  }
}
