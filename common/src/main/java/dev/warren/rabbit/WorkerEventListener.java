package dev.warren.rabbit;

import com.rabbitmq.client.AMQP.BasicProperties;
import com.rabbitmq.client.Channel;
import com.rabbitmq.client.Connection;
import dev.warren.rabbit.connection.Channels;
import dev.warren.rabbit.connection.WorkerTopology;
import dev.warren.rabbit.consume.ConsumerLifecycle;
import java.io.IOException;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Receives the events that workers, Warren's and Celery's, send about themselves. The queue is
 * deleted with its connection, so events are missed while the broker is unavailable. Thread-safe.
 */
public final class WorkerEventListener implements AutoCloseable {

  private static final Logger log = LoggerFactory.getLogger(WorkerEventListener.class);

  private final ConsumerLifecycle lifecycle;
  private final Runnable listening;
  private final Consumer<byte[]> events;

  /**
   * A listener that is not started.
   *
   * @param listening called on each new connection, once no later event is missed; must not block
   * @param events receives the JSON of each event, one after the other; must not block
   */
  public WorkerEventListener(Broker broker, Runnable listening, Consumer<byte[]> events) {
    this.lifecycle = new ConsumerLifecycle(broker.consuming(), "the events of workers", this::open);
    this.listening = listening;
    this.events = events;
  }

  /** Listens in the background, on this and each later connection. */
  public void start() {
    lifecycle.start();
  }

  private Channel open(Connection connection) throws IOException, TimeoutException {
    Channel channel =
        Channels.open(
            connection,
            fresh ->
                lifecycle.listen(fresh, WorkerTopology.declareWorkerEvents(fresh), this::handle));
    listening.run();
    return channel;
  }

  /** Stops listening. Blocks for a call to the broker. */
  @Override
  public void close() {
    lifecycle.close();
  }

  private void handle(BasicProperties properties, byte[] body) {
    try {
      events.accept(body);
    } catch (Throwable e) {
      log.error("failed to handle the event of a worker", e);
    }
  }
}
