package dev.warren.rabbit;

import com.rabbitmq.client.Channel;
import com.rabbitmq.client.Connection;
import dev.warren.WarrenException.BrokerUnavailableException;
import dev.warren.concurrent.Threads;
import dev.warren.rabbit.connection.AmqpMessages;
import dev.warren.rabbit.connection.BrokerLink;
import dev.warren.rabbit.connection.Channels;
import dev.warren.rabbit.connection.Topology;
import dev.warren.wire.codec.WireMessage;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Publishes commands, and the answers to them, to named exchanges. Messages are transient,
 * published once, and confirmed one after the other. They are few, and no task depends on them. A
 * missing exchange closes the channel, so this channel is not the one for tasks. Thread-safe; never
 * blocks its caller.
 */
public final class ControlPublisher implements AutoCloseable {

  private static final int MOST_WAITING = 1_000;
  private static final Duration CONFIRM_TIMEOUT = Duration.ofSeconds(3);
  private static final Duration CLOSE_TIMEOUT = Duration.ofSeconds(2);

  private final BrokerLink link;
  private final ThreadPoolExecutor thread;
  private volatile @Nullable Channel channel; // written by the thread

  /** Publishes over a broker's publishing connection. */
  public ControlPublisher(Broker broker) {
    this.link = broker.publishing();
    this.thread = Threads.pool("warren-control", 1, MOST_WAITING, Duration.ofSeconds(10));
  }

  /**
   * Publishes a message, soon and once.
   *
   * @param message makes the message, on the thread that publishes it
   * @return completes when the broker has accepted the message, even if no queue receives it. Fails
   *     if that is unknown after some seconds, or if the message cannot be written
   */
  public CompletableFuture<Void> publish(
      String exchange, String routingKey, Supplier<WireMessage> message) {
    CompletableFuture<Void> taken = new CompletableFuture<>();
    try {
      thread.execute(() -> {
        try {
          publishNow(exchange, routingKey, message.get());
          taken.complete(null);
        } catch (Throwable e) {
          taken.completeExceptionally(e);
        }
      });
    } catch (RejectedExecutionException e) {
      taken.completeExceptionally(
          new BrokerUnavailableException(MOST_WAITING + " commands wait for the broker", e));
    }
    return taken;
  }

  private void publishNow(String exchange, String routingKey, WireMessage message)
      throws IOException, TimeoutException, InterruptedException {
    Connection connection = link.unblockedConnection();
    Channel open = channel;
    if (open == null || !open.isOpen() || open.getConnection() != connection) {
      open = Channels.open(connection, ControlPublisher::setUp);
      channel = open;
    }
    try {
      open.basicPublish(exchange, routingKey, AmqpMessages.properties(message), message.body());
      if (!open.waitForConfirms(CONFIRM_TIMEOUT.toMillis())) {
        throw new IOException("the broker refused the message");
      }
    } catch (IOException | TimeoutException | InterruptedException | RuntimeException e) {
      channel = null; // a late answer would count for the next message
      Channels.abortQuietly(open);
      throw e;
    }
  }

  private static void setUp(Channel fresh) throws IOException {
    Topology.declareControlExchange(fresh);
    fresh.confirmSelect();
  }

  /** Publishes the waiting messages, for at most {@link #CLOSE_TIMEOUT}, and accepts no more. */
  @Override
  public void close() {
    Threads.finish(thread, CLOSE_TIMEOUT);
    Channels.abortQuietly(channel);
  }
}
