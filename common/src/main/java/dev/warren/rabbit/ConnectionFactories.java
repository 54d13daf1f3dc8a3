package dev.warren.rabbit;

import com.rabbitmq.client.Connection;
import com.rabbitmq.client.ConnectionFactory;
import com.rabbitmq.client.impl.ForgivingExceptionHandler;
import dev.warren.concurrent.Threads;
import java.time.Duration;
import java.util.concurrent.Executors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Configures the AMQP client: timeouts, heartbeat, threads and the largest message. */
final class ConnectionFactories {

  /** How long a call on a channel waits for the broker's answer. */
  static final Duration CALL_TIMEOUT = Duration.ofSeconds(5);

  private static final Logger log = LoggerFactory.getLogger(ConnectionFactories.class);
  private static final int HEARTBEAT_SECONDS = 10;
  private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(5);

  /**
   * RabbitMQ accepts no larger message, so that no message makes the client close the connection.
   */
  private static final int LARGEST_MESSAGE = 512 * 1024 * 1024;

  private ConnectionFactories() {}

  /** Returns a copy of the user's factory with the settings that Warren needs. */
  static ConnectionFactory prepare(ConnectionFactory factory) {
    ConnectionFactory prepared = factory.clone();
    prepared.setAutomaticRecoveryEnabled(false); // BrokerLink's work
    prepared.setTopologyRecoveryEnabled(false);
    prepared.setConnectionTimeout((int) CONNECT_TIMEOUT.toMillis());
    prepared.setHandshakeTimeout((int) CONNECT_TIMEOUT.toMillis());
    prepared.setChannelRpcTimeout((int) CALL_TIMEOUT.toMillis());
    prepared.setMaxInboundMessageBodySize(LARGEST_MESSAGE);
    prepared.setThreadFactory(Threads.named("warren-amqp"));
    prepared.setExceptionHandler(new QuietlyLosing());
    // Without it a connection whose socket is stuck is never reported as lost, because the client
    // flushes the socket on the thread that is to report it.
    prepared.setShutdownExecutor(
        Executors.newCachedThreadPool(Threads.named("warren-amqp-shutdown")));
    if (prepared.getRequestedHeartbeat() == ConnectionFactory.DEFAULT_HEARTBEAT) {
      prepared.setRequestedHeartbeat(HEARTBEAT_SECONDS);
    }
    return prepared;
  }

  /** The link logs a lost connection; the client must not log it, too. */
  private static final class QuietlyLosing extends ForgivingExceptionHandler {
    @Override
    public void handleUnexpectedConnectionDriverException(Connection connection, Throwable e) {
      log.debug("{}", connection, e);
    }
  }
}
