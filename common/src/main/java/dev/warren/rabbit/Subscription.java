package dev.warren.rabbit;

import com.rabbitmq.client.Channel;
import com.rabbitmq.client.Connection;
import dev.warren.rabbit.connection.AmqpMessages;
import dev.warren.rabbit.connection.ChannelErrors;
import dev.warren.rabbit.connection.Channels;
import dev.warren.rabbit.consume.ConsumerLifecycle;
import dev.warren.wire.codec.WireMessage;
import java.io.IOException;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Receives broadcasts, such as commands and events, on this and each later connection. Its queue is
 * deleted with the connection, so it misses what is sent while the broker is unavailable. No
 * message stops it. Thread-safe.
 */
@NullMarked
public final class Subscription implements AutoCloseable {

  private static final Logger log = LoggerFactory.getLogger(Subscription.class);

  /** Declares and binds the queue, and returns its name. */
  public interface Declaration {
    String declare(Channel channel) throws IOException;
  }

  private final ConsumerLifecycle lifecycle;
  private final String what;
  private final Declaration queue;
  private final Consumer<WireMessage> handler;

  // Both are set before the start.
  private volatile Consumer<String> listening = name -> {};
  private volatile @Nullable String refusal;

  /**
   * Creates a subscription that is not started.
   *
   * @param what names the messages in the log
   * @param handler gets one message after the other, and must not block
   */
  public Subscription(
      Broker broker, String what, Declaration queue, Consumer<WireMessage> handler) {
    this.lifecycle = new ConsumerLifecycle(broker.consuming(), what, this::open);
    this.what = what;
    this.queue = queue;
    this.handler = handler;
  }

  /** Sets what gets the queue's name on each connection, once no later message is missed. */
  public Subscription whenListening(Consumer<String> action) {
    listening = action;
    return this;
  }

  /** Lets a user without the permission go on without these messages, after this warning. */
  public Subscription optional(String warning) {
    refusal = warning;
    return this;
  }

  /** Listens in the background. */
  public Subscription start() {
    var _ = lifecycle.start();
    return this;
  }

  private @Nullable Channel open(Connection connection) throws IOException, TimeoutException {
    try {
      return Channels.open(connection, this::listen);
    } catch (IOException e) {
      if (refusal == null || !ChannelErrors.isRefused(e)) {
        throw e;
      }
      log.warn("{}. Grant that, and restart", refusal);
      return null;
    }
  }

  private void listen(Channel channel) throws IOException {
    String name = queue.declare(channel);
    lifecycle.listen(
        channel,
        name,
        (properties, body) -> {
          try {
            handler.accept(AmqpMessages.read(properties, body));
          } catch (Throwable e) {
            log.error("Failed to handle a message of {}", what, e);
          }
        });
    listening.accept(name);
  }

  /** Stops listening. Blocks for a call to the broker, and for as long as a socket is stuck. */
  @Override
  public void close() {
    lifecycle.close();
  }
}
