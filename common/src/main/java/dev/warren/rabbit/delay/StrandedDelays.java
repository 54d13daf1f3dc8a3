package dev.warren.rabbit.delay;

import com.rabbitmq.client.Channel;
import com.rabbitmq.client.Connection;
import com.rabbitmq.client.GetResponse;
import dev.warren.rabbit.Broker;
import dev.warren.rabbit.connection.AmqpMessages;
import dev.warren.rabbit.connection.Channels;
import dev.warren.rabbit.connection.QueueInspection;
import dev.warren.rabbit.connection.Topology;
import dev.warren.rabbit.publish.DelayHeaders;
import dev.warren.rabbit.publish.DelayQueues;
import dev.warren.rabbit.publish.PublishOutcome;
import dev.warren.rabbit.publish.Rotation;
import dev.warren.wire.codec.OneLine;
import java.io.IOException;
import java.time.Duration;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Delayed messages whose queue was missing when they were due, in {@value DelayQueues#DEAD}. Sends
 * on those whose queue exists now. Used by one thread, which it blocks.
 */
record StrandedDelays(Broker broker, BooleanSupplier stopping) {

  private static final Logger log = LoggerFactory.getLogger(StrandedDelays.class);

  /** The largest number of messages in one scan. */
  private static final int MOST = 100_000;

  private static final Duration CONFIRM_TIMEOUT = Duration.ofSeconds(10);

  /** Digits before the queue's name in the routing key of a message of an older version. */
  private static final int OLD_DIGITS = 25;

  /**
   * Since when a message is here, in milliseconds since 1970: its copies get a new time to live.
   */
  private static final String SINCE = "warren_delay_stranded";

  /** Sends on the messages whose queue exists now. The others return as copies. */
  void sendOn(Connection connection) throws IOException, TimeoutException, InterruptedException {
    takeOverEarlierOnes(connection);
    int waiting = QueueInspection.ready(connection, DelayQueues.DEAD);
    if (waiting == 0 || broker.state() != Broker.State.UP) {
      return;
    }
    Channel channel = Channels.open(connection, fresh -> {});
    Rotation rotation = new Rotation(broker.publisher(), channel, DelayQueues.DEAD);
    int sent = 0;
    try {
      sent = sendOn(channel, rotation, Math.min(waiting, MOST));
    } finally {
      end(channel, rotation);
    }
    if (sent > 0) {
      log.info(
          "Sent {} delayed tasks from {} to their queues, which exist now", sent, DelayQueues.DEAD);
    }
  }

  /**
   * Moves all messages of {@value DelayQueues#EARLIER_DEAD}. None may be left there and be looked
   * at again: that queue may drop a message after 20 deliveries.
   */
  private void takeOverEarlierOnes(Connection connection)
      throws IOException, TimeoutException, InterruptedException {
    int waiting = QueueInspection.ready(connection, DelayQueues.EARLIER_DEAD);
    if (waiting == 0 || !QueueInspection.exists(connection, DelayQueues.DEAD)) {
      return;
    }
    Channel channel = Channels.open(connection, fresh -> {});
    Rotation rotation = new Rotation(broker.publisher(), channel, DelayQueues.DEAD);
    try {
      for (int i = 0; i < waiting && !stopping.getAsBoolean(); i++) {
        GetResponse next = channel.basicGet(DelayQueues.EARLIER_DEAD, false);
        String queue = next == null ? null : queue(next);
        Map<String, Object> named = queue == null ? Map.of() : Map.of(DelayHeaders.QUEUE, queue);
        if (next == null || !publish(next, DelayQueues.DEAD, named)) {
          return;
        }
        rotation.acknowledge(next.getEnvelope().getDeliveryTag());
      }
    } finally {
      end(channel, rotation);
    }
  }

  /** Also after an interrupt: an original whose copy is published must not return. */
  private static void end(Channel channel, Rotation rotation) throws IOException {
    try {
      rotation.finish();
    } finally {
      Channels.abortQuietly(channel);
    }
  }

  private int sendOn(Channel channel, Rotation rotation, int most)
      throws IOException, InterruptedException {
    Set<String> missing = new HashSet<>();
    int sent = 0;
    for (int i = 0; i < most && !stopping.getAsBoolean(); i++) {
      GetResponse next = channel.basicGet(DelayQueues.DEAD, false);
      if (next == null) {
        break;
      }
      String queue = queue(next);
      if (queue != null
          && !missing.contains(queue)
          && publish(next, Topology.due(queue), Map.of())) {
        rotation.acknowledge(next.getEnvelope().getDeliveryTag());
        sent++;
      } else {
        if (queue != null) {
          missing.add(queue); // skips its other messages in this check
        }
        keep(next, queue, rotation);
      }
    }
    return sent;
  }

  private static void keep(GetResponse message, @Nullable String queue, Rotation rotation)
      throws IOException {
    long now = System.currentTimeMillis();
    Long since = DelayHeaders.number(message.getProps(), SINCE);
    if (since != null && now - since > DelayQueues.DEAD_TTL.toMillis()) {
      log.warn(
          "Dropped a delayed task, because its queue '{}' has been missing for {} days",
          OneLine.of(String.valueOf(queue)),
          DelayQueues.DEAD_TTL.toDays());
      rotation.acknowledge(message.getEnvelope().getDeliveryTag());
    } else {
      rotation.keep(
          message,
          queue == null ? Map.of(SINCE, now) : Map.of(SINCE, now, DelayHeaders.QUEUE, queue));
    }
  }

  private boolean publish(GetResponse message, String target, Map<String, Object> headers)
      throws InterruptedException {
    try {
      return broker
              .publisher()
              .publishCopy(
                  target, DelayHeaders.released(message.getProps()), headers, message.getBody())
              .get(CONFIRM_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS)
          == PublishOutcome.ACCEPTED;
    } catch (ExecutionException | TimeoutException e) {
      return false;
    }
  }

  /**
   * The queue's name, from its header. A message of an older version has the name at the end of its
   * routing key.
   */
  private static @Nullable String queue(GetResponse message) {
    Object named = AmqpMessages.header(message.getProps(), DelayHeaders.QUEUE);
    String key = message.getEnvelope().getRoutingKey();
    String queue = null;
    if (named != null) {
      queue = named.toString();
    } else if (key.matches("(?:[01]\\.){" + OLD_DIGITS + "}.+")) {
      queue = key.substring(2 * OLD_DIGITS);
    }
    return queue != null && AmqpMessages.fitsShortString(Topology.due(queue)) ? queue : null;
  }
}
