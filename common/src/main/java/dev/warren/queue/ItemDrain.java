package dev.warren.queue;

import com.rabbitmq.client.Channel;
import com.rabbitmq.client.Delivery;
import dev.warren.WarrenException.BrokerUnavailableException;
import dev.warren.logging.ErrorText;
import dev.warren.rabbit.Broker;
import dev.warren.rabbit.connection.AmqpMessages;
import dev.warren.rabbit.connection.Channels;
import dev.warren.wire.WireFormat;
import dev.warren.wire.codec.WireMessage;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Takes the items that wait in a queue, with a consumer that asks for many at once. An item is
 * acknowledged only after the caller has it; closing the channel returns all others.
 */
final class ItemDrain {
  private static final int MAX_AT_ONCE = 500;

  /** Another consumer may have taken the items that were counted. */
  private static final Duration MAX_SILENCE = Duration.ofMillis(200);

  private ItemDrain() {}

  /**
   * Passes items on, up to the first one that does not fit its type. Ignores an interrupt.
   *
   * @return how many items were passed on
   */
  static <T> int run(
      Broker broker, WireFormat wire, ItemQueue queue, int maxItems, Consumer<@Nullable T> target) {
    Channel channel = null;
    int count = 0;
    try {
      channel = Channels.open(broker.consuming().connection(), opened -> {});
      int wanted = (int) Math.min(maxItems, channel.messageCount(queue.name()));
      while (count < wanted) {
        int asked = Math.min(wanted - count, MAX_AT_ONCE);
        List<Delivery> arrivals = fetch(channel, queue.name(), asked);
        for (Delivery next : arrivals) {
          WireMessage message = AmqpMessages.read(next.getProperties(), next.getBody());
          Optional<T> item = wire.<T>readItem(message, queue.type()).value();
          if (item == null) {
            return count;
          }
          target.accept(item.orElse(null));
          new ItemDelivery(channel, next.getEnvelope()).ack();
          count++;
        }
        if (arrivals.size() < asked) {
          break;
        }
      }
      return count;
    } catch (IOException | TimeoutException e) {
      throw new BrokerUnavailableException(
          "the broker did not answer for queue '%s': %s".formatted(queue.name(), ErrorText.of(e)),
          e);
    } finally {
      Channels.abortQuietly(channel);
    }
  }

  /** The consumer ends before the first acknowledgement, so the broker sends no item too many. */
  private static List<Delivery> fetch(Channel channel, String queue, int count) throws IOException {
    BlockingQueue<Delivery> arrivals = new LinkedBlockingQueue<>();
    channel.basicQos(count);
    String tag =
        channel.basicConsume(
            queue, false, (consumer, message) -> arrivals.add(message), consumer -> {});
    List<Delivery> all = new ArrayList<>();
    for (Delivery next; all.size() < count && (next = poll(arrivals).orElse(null)) != null; ) {
      all.add(next);
    }
    channel.basicCancel(tag);
    return all;
  }

  private static Optional<Delivery> poll(BlockingQueue<Delivery> arrivals) {
    return Waits.uninterruptibly(
        () -> Optional.ofNullable(arrivals.poll(MAX_SILENCE.toMillis(), TimeUnit.MILLISECONDS)));
  }
}
