package dev.warren.queue;

import com.rabbitmq.client.Channel;
import com.rabbitmq.client.Envelope;
import dev.warren.logging.ErrorText;
import java.io.IOException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * An item as the broker delivered it. Only this class acknowledges and requeues items. The thread
 * of the {@link ItemConsumer} settles each delivery once, on the channel that it came on. If that
 * channel has closed, the broker has requeued the item already.
 */
final class ItemDelivery {

  private static final Logger log = LoggerFactory.getLogger(ItemDelivery.class);

  private final Channel channel;
  private final long tag;

  ItemDelivery(Channel channel, Envelope envelope) {
    this.channel = channel;
    this.tag = envelope.getDeliveryTag();
  }

  /** Whether the item can still be settled. */
  boolean isOpen() {
    return channel.isOpen();
  }

  /** Acknowledges the item. */
  void ack() {
    try {
      channel.basicAck(tag, false);
    } catch (IOException | RuntimeException e) {
      log.warn("Failed to acknowledge an item; the broker may redeliver it: {}", ErrorText.of(e));
    }
  }

  /** Requeues the item at its place in the queue. */
  void requeue() {
    try {
      channel.basicNack(tag, false, true);
    } catch (IOException | RuntimeException e) {
      log.debug("Failed to requeue an item; the broker has already done so: {}", ErrorText.of(e));
    }
  }
}
