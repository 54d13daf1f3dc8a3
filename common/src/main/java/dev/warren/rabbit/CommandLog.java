package dev.warren.rabbit;

import com.rabbitmq.client.AMQP.BasicProperties;
import com.rabbitmq.client.Channel;
import com.rabbitmq.client.Connection;
import dev.warren.rabbit.connection.AmqpMessages;
import dev.warren.rabbit.connection.BrokerLink;
import dev.warren.rabbit.connection.Channels;
import dev.warren.rabbit.publish.PublishOutcome;
import dev.warren.time.Deadline;
import dev.warren.wire.WireFormat;
import dev.warren.wire.celery.ControlRequest;
import java.io.IOException;
import java.time.Duration;
import java.util.Date;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reads the commands that this worker missed while it was not connected. Clients also write each
 * revocation and each pause of a queue into a stream, which keeps it. The worker reads the stream
 * on each new connection before it consumes tasks. So a task that was cancelled before it began
 * does not begin, and neither does a task of a paused queue.
 *
 * <p>The worker publishes a marker and reads up to it. If the stream cannot be read, the worker
 * consumes tasks meanwhile and tries again.
 */
public final class CommandLog {

  private static final Logger log = LoggerFactory.getLogger(CommandLog.class);

  private static final String MARKER = "warren_marker";
  private static final int PREFETCH = 500;
  private static final Duration LONGEST = Duration.ofSeconds(10);

  /** How much later than this connection the publishing connection may open. */
  private static final Duration OTHER_CONNECTION = Duration.ofSeconds(5);

  private static final Duration LOOK = Duration.ofMillis(20);

  /** How much the clocks of broker and worker may differ. */
  private static final Duration OVERLAP = Duration.ofMinutes(5);

  private final Broker broker;
  private final WireFormat wire;
  private final String stream;
  private final BrokerLink.Opener declaration;
  private final Consumer<ControlRequest> command;
  private final Runnable read;
  private final BrokerLink.Opener opener = this::read;
  private @Nullable Date from; // used by the link's thread only; null for the start of the stream
  private boolean isFailureLogged; // used by the link's thread only

  /**
   * @param command called with each command, on a channel's own thread
   * @param read called once all missed commands were read, before tasks are consumed; may block
   */
  public CommandLog(
      Broker broker,
      WireFormat wire,
      String stream,
      BrokerLink.Opener declaration,
      Consumer<ControlRequest> command,
      Runnable read) {
    this.broker = broker;
    this.wire = wire;
    this.stream = stream;
    this.declaration = declaration;
    this.command = command;
    this.read = read;
  }

  /** Reads the stream on this and each later connection, before later openers run. */
  public void start() {
    broker.consuming().keepOpen(opener);
  }

  /** Declares the stream if it was deleted; its writers may lack that permission. Blocks. */
  public void redeclare() {
    try {
      declaration.open(broker.consuming().connection());
    } catch (IOException | TimeoutException | RuntimeException e) {
      log.debug("Failed to declare stream '{}'; trying again later: {}", stream, e.toString());
    }
  }

  public void stop() {
    broker.consuming().forget(opener);
  }

  private void read(Connection connection) throws IOException, TimeoutException {
    broker.consuming().leaderless().requireLeader(stream);
    Date begin = new Date(System.currentTimeMillis() - OVERLAP.toMillis());
    try {
      declaration.open(connection);
      if (from == null && !isFailureLogged) {
        broker.consuming().leaderless().awaitCreation(connection, stream);
      }
      Channel channel = Channels.open(connection, fresh -> fresh.basicQos(PREFETCH));
      try {
        awaitPublisher();
        readToMarker(channel);
        from = begin;
        isFailureLogged = false;
        read.run();
      } finally {
        Channels.abortQuietly(channel);
      }
    } catch (IOException | TimeoutException | ExecutionException | RuntimeException e) {
      if (!isFailureLogged) {
        log.warn(
            "Failed to read the commands in '{}' that this worker missed; trying again (on a broker without streams, set warren.streams=false): {}",
            stream,
            e.toString());
        isFailureLogged = true;
      }
      throw new IOException(e); // the link tries again
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  /**
   * Waits for the publishing connection: without it the marker is refused, and tasks begin before
   * the next attempt.
   */
  private void awaitPublisher() throws InterruptedException {
    Deadline deadline = Deadline.in(OTHER_CONNECTION);
    while (broker.state() == Broker.State.DOWN && !deadline.hasPassed()) {
      Thread.sleep(LOOK.toMillis());
    }
  }

  private void readToMarker(Channel channel)
      throws IOException, InterruptedException, ExecutionException, TimeoutException {
    String marker = UUID.randomUUID().toString();
    CountDownLatch isRead = new CountDownLatch(1);
    PublishOutcome outcome =
        broker
            .publisher()
            .publish(
                stream,
                new BasicProperties.Builder().headers(Map.of(MARKER, marker)).build(),
                new byte[0])
            .get(LONGEST.toMillis(), TimeUnit.MILLISECONDS);
    if (outcome != PublishOutcome.ACCEPTED) { // a broken stream would close this connection too
      throw new IOException("the broker has not confirmed a message to the stream");
    }
    channel.basicConsume(
        stream,
        false,
        Map.of("x-stream-offset", from == null ? "first" : from),
        (tag, message) -> {
          if (isRead.getCount() == 0) {
            return; // this worker also receives later commands directly
          }
          Object mark = AmqpMessages.header(message.getProperties(), MARKER);
          if (mark != null && marker.equals(mark.toString())) {
            isRead.countDown(); // the channel may be closed from now on
            return;
          }
          if (mark == null) {
            take(message.getProperties(), message.getBody());
          }
          channel.basicAck(message.getEnvelope().getDeliveryTag(), false);
        },
        tag -> {});
    if (!isRead.await(LONGEST.toMillis(), TimeUnit.MILLISECONDS)) {
      throw new TimeoutException("the stream was not read within " + LONGEST);
    }
  }

  private void take(BasicProperties properties, byte[] body) {
    try {
      ControlRequest request = wire.readControl(AmqpMessages.read(properties, body)).value();
      if (request != null) {
        command.accept(request);
      }
    } catch (RuntimeException e) {
      log.debug("Failed to read a command", e);
    }
  }
}
