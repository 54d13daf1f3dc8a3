package dev.warren.rabbit;

import com.rabbitmq.client.AMQP.BasicProperties;
import com.rabbitmq.client.Channel;
import com.rabbitmq.client.Connection;
import dev.warren.rabbit.connection.AmqpMessages;
import dev.warren.rabbit.connection.ChannelErrors;
import dev.warren.rabbit.connection.Channels;
import dev.warren.rabbit.connection.Topology;
import dev.warren.rabbit.connection.WorkerTopology;
import dev.warren.rabbit.consume.ConsumerLifecycle;
import dev.warren.wire.WireFormat;
import dev.warren.wire.celery.ControlRequest;
import dev.warren.wire.codec.WireMessage;
import java.io.IOException;
import java.util.Optional;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Receives the commands that Celery's clients send to workers. The queue is deleted with its
 * connection, so commands are missed while the broker is unavailable. Thread-safe.
 */
public final class CeleryCommandListener implements AutoCloseable {
  private static final Logger log = LoggerFactory.getLogger(CeleryCommandListener.class);

  private final ConsumerLifecycle lifecycle;
  private final WireFormat wire;
  private final Consumer<ControlRequest> commands;

  /**
   * A listener that is not started.
   *
   * @param commands must not block
   */
  public CeleryCommandListener(Broker broker, WireFormat wire, Consumer<ControlRequest> commands) {
    this.lifecycle =
        new ConsumerLifecycle(broker.consuming(), "the commands of Celery", this::open);
    this.wire = wire;
    this.commands = commands;
  }

  /** Listens in the background, on this and each later connection. */
  public void start() {
    var _ = lifecycle.start();
  }

  private @Nullable Channel open(Connection connection) throws IOException, TimeoutException {
    try {
      return Channels.open(
          connection,
          fresh ->
              lifecycle.listen(
                  fresh, WorkerTopology.declareOverheardCommands(fresh), this::handle));
    } catch (IOException e) {
      if (!ChannelErrors.isRefused(e)) {
        throw e;
      }
      log.warn(
          "Celery's revoke() does not cancel stored tasks that wait: this user may not read {}. Grant that, and restart",
          Topology.CONTROL_EXCHANGE);
      return null;
    }
  }

  /** Stops listening. Blocks for a call to the broker. */
  @Override
  public void close() {
    lifecycle.close();
  }

  /** Celery counts its logical clock from 1, and Warren always sends 0. */
  private void handle(BasicProperties properties, byte[] body) {
    try {
      WireMessage message = AmqpMessages.read(properties, body);
      if (message.headers().get("clock") instanceof Number clock && clock.longValue() > 0) {
        Optional.ofNullable(wire.readControl(message).value()).ifPresent(commands);
      }
    } catch (RuntimeException e) {
      log.error("Failed to handle a command of Celery", e);
    }
  }
}
