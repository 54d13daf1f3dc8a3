package dev.warren.rabbit.reply;

import com.rabbitmq.client.AMQP.BasicProperties;
import com.rabbitmq.client.Channel;
import com.rabbitmq.client.Connection;
import com.rabbitmq.client.Envelope;
import dev.warren.QueueType;
import dev.warren.logging.ErrorText;
import dev.warren.rabbit.connection.BrokerLink;
import dev.warren.rabbit.connection.ChannelErrors;
import dev.warren.rabbit.connection.Channels;
import dev.warren.rabbit.connection.QueueInspection;
import dev.warren.rabbit.connection.Topology;
import dev.warren.rabbit.consume.Acknowledgements;
import dev.warren.rabbit.consume.ConsumerLifecycle;
import java.io.IOException;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeoutException;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One of a client's reply queues, with its consumer. The queue is opened again after every loss
 * except that of its node. {@link ReplyListener} then opens the queue once the node is up.
 */
final class ReplyInbox {

  private static final Logger log = LoggerFactory.getLogger(ReplyInbox.class);
  private static final int PREFETCH = 500;

  private final BrokerLink link;
  private final QueueType type;
  private final Acknowledgements acks;
  private final BiConsumer<BasicProperties, byte[]> handler;
  private final BiConsumer<ReplyInbox, String> whenLost;
  private final BiConsumer<ReplyInbox, String> whenUnavailable;
  private final String queue;
  private final ConsumerLifecycle lifecycle;
  private final CompletableFuture<Void> opened = new CompletableFuture<>();
  private boolean lost; // supervisor only: the queue was gone, and whenLost is still to be called
  private volatile boolean declared; // written by the supervisor

  /**
   * @param whenLost called after the queue was lost with the replies in it
   * @param whenUnavailable called when the queue exists but cannot be used; it is not opened again
   *     then
   */
  ReplyInbox(
      BrokerLink link,
      String prefix,
      QueueType type,
      Acknowledgements acks,
      BiConsumer<BasicProperties, byte[]> handler,
      BiConsumer<ReplyInbox, String> whenLost,
      BiConsumer<ReplyInbox, String> whenUnavailable) {
    this.link = link;
    this.queue = prefix + UUID.randomUUID();
    this.lifecycle = new ConsumerLifecycle(link, queue, this::open);
    this.type = type;
    this.acks = acks;
    this.handler = handler;
    this.whenLost = whenLost;
    this.whenUnavailable = whenUnavailable;
  }

  String queue() {
    return queue;
  }

  QueueType type() {
    return type;
  }

  boolean isStopped() {
    return lifecycle.isStopped();
  }

  boolean isConsumed() {
    Channel channel = lifecycle.channel();
    return channel != null && channel.isOpen();
  }

  /** Whether the queue was declared at least once. */
  boolean isDeclared() {
    return declared;
  }

  /**
   * Completes when the queue was first opened, or exceptionally with the failure of the first
   * attempt.
   */
  CompletableFuture<Void> isOpened() {
    return opened;
  }

  /** Declares and consumes the queue in the background, on this and each later connection. */
  void open() {
    lifecycle
        .start()
        .whenComplete((done, failure) -> {
          if (failure == null) {
            opened.complete(null);
          } else {
            opened.completeExceptionally(failure);
          }
        });
  }

  /** Stops opening the queue again. */
  void stop() {
    lifecycle.stop();
  }

  /** Deletes the queue. Blocks for a call to the broker. */
  void delete() {
    try {
      Channels.delete(link.connection(), queue);
    } catch (IOException | TimeoutException | RuntimeException e) {
      log.debug(
          "Failed to delete reply queue {}; it expires by itself: {}", queue, ErrorText.of(e));
    }
  }

  private @Nullable Channel open(Connection connection) throws IOException, TimeoutException {
    Channel channel;
    try {
      channel = declareAndConsume(connection);
    } catch (IOException e) {
      if (!declared || !ChannelErrors.isUnavailable(e)) {
        throw e;
      }
      lifecycle.stop(); // a call without an answer keeps all others on this link waiting
      whenUnavailable.accept(this, ErrorText.of(e));
      return null;
    }
    if (lost) {
      lost = false;
      whenLost.accept(this, "the reply queue was deleted or had expired");
    }
    return channel;
  }

  private Channel declareAndConsume(Connection connection) throws IOException, TimeoutException {
    // A queue that was found may be gone a moment later. Declaring it would hide that loss.
    if (!declared || !QueueInspection.exists(connection, queue)) {
      lost |= declared;
      Topology.declareReplyQueue(connection, queue, type, Topology.REPLY_QUEUE_EXPIRY);
      declared = true;
    }
    return Channels.open(
        connection,
        channel -> {
          channel.basicQos(PREFETCH);
          channel.basicConsume(queue, false, new ReplyConsumer(channel));
        });
  }

  private final class ReplyConsumer extends ConsumerLifecycle.Consumer {

    private final Acknowledgements.Ledger handled;

    ReplyConsumer(Channel channel) {
      super(lifecycle, channel);
      this.handled = acks.of(channel, PREFETCH);
    }

    @Override
    public void handleDelivery(
        String consumerTag, Envelope envelope, BasicProperties properties, byte[] body) {
      handled.delivered(envelope.getDeliveryTag());
      handler.accept(properties, body);
      handled.ack(envelope.getDeliveryTag());
    }
  }
}
