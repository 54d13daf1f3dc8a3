package dev.warren.rabbit;

import com.rabbitmq.client.AMQP.BasicProperties;
import com.rabbitmq.client.Channel;
import com.rabbitmq.client.Connection;
import dev.warren.rabbit.connection.BrokerLink;
import dev.warren.rabbit.connection.Channels;
import dev.warren.rabbit.connection.WorkerTopology;
import dev.warren.transport.ControlBus;
import java.io.IOException;
import java.util.Map;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;

/**
 * Publishes events to Celery's exchange for them. Events are transient and not confirmed, because
 * nothing depends on them. They have a channel of their own, which the broker closes if the
 * exchange is missing or not allowed. For one thread.
 */
public final class EventPublisher implements ControlBus.EventOutlet {

  private static final int TRANSIENT = 1;

  private final BrokerLink link;
  private @Nullable Channel channel;

  /** Publishes over a broker's publishing connection. */
  public EventPublisher(Broker broker) {
    this.link = broker.publishing();
  }

  @Override
  public boolean open() throws IOException, TimeoutException {
    Connection connection = link.unblockedConnection();
    Channel open = channel;
    if (open != null && open.getConnection() == connection) {
      if (open.isOpen()) {
        return false;
      }
      channel = null; // the next call opens another one; the last publish caused this failure
      throw new IOException(open.getCloseReason());
    }
    channel = Channels.open(connection, WorkerTopology::declareEventsExchange);
    return true;
  }

  @Override
  public void publish(String routingKey, String worker, byte[] body) throws IOException {
    Channel open = channel;
    if (open == null) {
      throw new IllegalStateException("not open");
    }
    BasicProperties properties =
        new BasicProperties.Builder()
            .contentType("application/json")
            .contentEncoding("utf-8")
            .deliveryMode(TRANSIENT)
            .headers(Map.of("hostname", worker))
            .build();
    open.basicPublish(WorkerTopology.EVENTS_EXCHANGE, routingKey, properties, body);
  }

  @Override
  public void close() {
    Channels.abortQuietly(channel);
  }
}
