package dev.warren.rabbit.consume;

import com.rabbitmq.client.AMQP.BasicProperties;
import com.rabbitmq.client.Channel;
import com.rabbitmq.client.Connection;
import com.rabbitmq.client.DefaultConsumer;
import com.rabbitmq.client.Envelope;
import com.rabbitmq.client.ShutdownSignalException;
import dev.warren.rabbit.connection.BrokerLink;
import dev.warren.rabbit.connection.Channels;
import java.io.IOException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeoutException;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps a consumer on a queue from start to stop. Thread-safe.
 *
 * <ul>
 *   <li>L1: The consumer is opened on each new connection. An attempt that fails is repeated with
 *       back-off, see {@link BrokerLink}.
 *   <li>L2: The consumer is also opened again after the broker has closed its channel or cancelled
 *       it. The broker cancels a consumer when its queue is deleted or its node goes down.
 *   <li>L3: After {@link #stop} no consumer is opened, and one that is being opened is closed.
 * </ul>
 */
public final class ConsumerLifecycle {

  /** Declares a queue and consumes it. */
  @FunctionalInterface
  public interface Opening {
    /**
     * Runs on the link's own thread.
     *
     * @return the channel of the consumer, which extends {@link Consumer}; null if there is nothing
     *     to consume on this connection
     */
    @Nullable Channel open(Connection connection) throws IOException, TimeoutException;
  }

  private static final Logger log = LoggerFactory.getLogger(ConsumerLifecycle.class);

  private final BrokerLink link;
  private final String queue;
  private final Opening opening;
  private final BrokerLink.Opener opener = this::open;
  private volatile @Nullable Channel channel; // written by the link's thread
  private volatile boolean stopped = true;

  /**
   * A consumer that is not started.
   *
   * @param queue the queue that log lines name
   */
  public ConsumerLifecycle(BrokerLink link, String queue, Opening opening) {
    this.link = link;
    this.queue = queue;
    this.opening = opening;
  }

  /**
   * Opens the consumer in the background. It can be started again after a stop.
   *
   * @return completes when it was first opened, or exceptionally with the first attempt's failure;
   *     the attempts continue either way
   */
  public CompletableFuture<Void> start() {
    stopped = false;
    return link.keepOpen(opener);
  }

  /** Opens the consumer again soon, although its channel may be open. */
  public void reopen() {
    link.reopen(opener);
  }

  /** Does not open the consumer any more. An open channel stays open. Never blocks. */
  public void stop() {
    stopped = true;
    link.forget(opener);
  }

  /**
   * Stops, and closes the channel: the broker requeues what was not acknowledged. Blocks for a call
   * to the broker.
   */
  public void close() {
    stop();
    Channels.abortQuietly(channel);
  }

  public boolean isStopped() {
    return stopped;
  }

  /** The channel that was opened last; null before. */
  public @Nullable Channel channel() {
    return channel;
  }

  /** Consumes a queue whose messages need no acknowledgement. The handler must not throw. */
  public void listen(Channel on, String name, BiConsumer<BasicProperties, byte[]> handler)
      throws IOException {
    Consumer consumer =
        new Consumer(this, on) {
          @Override
          public void handleDelivery(
              String tag, Envelope envelope, BasicProperties properties, byte[] body) {
            handler.accept(properties, body);
          }
        };
    on.basicConsume(name, true, consumer);
  }

  private void open(Connection connection) throws IOException, TimeoutException {
    link.leaderless().requireLeader(queue);
    Channel fresh = opening.open(connection);
    if (fresh != null) {
      channel = fresh;
    }
    if (stopped) { // close() may not have seen it
      Channels.abortQuietly(fresh);
    }
  }

  /** The consumer on one channel. Its methods run on the connection's threads. */
  public abstract static class Consumer extends DefaultConsumer {

    private final ConsumerLifecycle lifecycle;
    private volatile boolean isCancelled;

    /** A consumer that a lifecycle opens again when it is lost. */
    protected Consumer(ConsumerLifecycle lifecycle, Channel channel) {
      super(channel);
      this.lifecycle = lifecycle;
    }

    /** Closes the channel of a consumer that the broker has cancelled. */
    protected void closeCancelled() {
      Channels.abortQuietly(getChannel());
    }

    @Override
    public final void handleCancel(String consumerTag) {
      if (!lifecycle.stopped) {
        log.info("The broker cancelled the consumer of {}; opening it again", lifecycle.queue);
        isCancelled = true;
        closeCancelled();
        lifecycle.reopen();
      }
    }

    @Override
    public void handleShutdownSignal(String consumerTag, ShutdownSignalException cause) {
      boolean isOurs = isCancelled || cause.isInitiatedByApplication();
      if (!lifecycle.stopped && !isOurs && !cause.isHardError()) {
        lifecycle.reopen();
      }
    }
  }
}
