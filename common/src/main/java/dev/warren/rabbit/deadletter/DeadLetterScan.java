package dev.warren.rabbit.deadletter;

import com.rabbitmq.client.AMQP;
import com.rabbitmq.client.Channel;
import com.rabbitmq.client.Connection;
import com.rabbitmq.client.GetResponse;
import dev.warren.rabbit.connection.Channels;
import dev.warren.rabbit.connection.Topology;
import dev.warren.rabbit.publish.ConfirmedPublisher;
import dev.warren.rabbit.publish.Rotation;
import dev.warren.time.Deadline;
import dev.warren.transport.DeadLetter;
import dev.warren.transport.DeadLetters;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * One scan of a dead-letter queue. Messages that were read and not acknowledged return to the queue
 * at the end; to a quorum queue as copies (see {@link Rotation}). Used by one thread.
 */
final class DeadLetterScan implements AutoCloseable {

  /** The time after which a scan ends with the messages that it has. */
  static final Duration TIMEOUT = Duration.ofSeconds(20);

  private static final Duration AFTERGLOW = Duration.ofSeconds(2);
  private static final Duration ASK_AGAIN = Duration.ofMillis(20);

  private static final int BATCH = 100;
  private static final int BATCH_BYTES = 8 * 1024 * 1024;

  private final String dead;
  private boolean quorum; // by the settings, or by the broker
  private final Rotation rotation;

  /** Messages that were read, and neither acknowledged nor kept. */
  private final Map<Long, GetResponse> open = new LinkedHashMap<>();

  private final Channel channel;
  private final int atBegin;
  private final Deadline deadline = Deadline.in(TIMEOUT);
  private int taken;
  private int settled;
  private long left;

  private DeadLetterScan(
      String dead, boolean quorum, Channel channel, int atBegin, ConfirmedPublisher publisher) {
    this.rotation = new Rotation(publisher, channel, dead);
    this.dead = dead;
    this.quorum = quorum;
    this.channel = channel;
    this.atBegin = atBegin;
    this.left = atBegin;
  }

  static DeadLetterScan open(
      String queue, boolean quorum, Connection connection, ConfirmedPublisher publisher)
      throws IOException, TimeoutException {
    String dead = Topology.dead(queue);
    AtomicInteger messages = new AtomicInteger();
    Channel channel =
        Channels.open(
            connection, opened -> messages.set(unconsumed(opened, dead).getMessageCount()));
    return new DeadLetterScan(dead, quorum, channel, messages.get(), publisher);
  }

  /**
   * Waits until the queue has no consumers. A quorum queue counts a reader as a consumer for a
   * short time after its scan.
   */
  private static AMQP.Queue.DeclareOk unconsumed(Channel channel, String dead) throws IOException {
    Deadline afterglow = Deadline.in(AFTERGLOW);
    AMQP.Queue.DeclareOk found = channel.queueDeclarePassive(dead);
    while (found.getConsumerCount() > 0) {
      if (afterglow.hasPassed()) {
        throw new DeadLetters.BusyException(
            "%d consumers take messages out of '%s'; stop them first"
                .formatted(found.getConsumerCount(), dead));
      }
      LockSupport.parkNanos(ASK_AGAIN.toNanos());
      found = channel.queueDeclarePassive(dead);
    }
    return found;
  }

  /** Returns how many messages the queue had when this scan began. */
  int atBegin() {
    return atBegin;
  }

  /** Reads the next message; null if there is none, or if a limit of this scan is reached. */
  @Nullable GetResponse next() throws IOException {
    if (taken >= DeadLetters.MOST || deadline.hasPassed() || (quorum && taken >= atBegin)) {
      return null;
    }
    GetResponse response = channel.basicGet(dead, false);
    if (response != null) {
      // Only a quorum queue counts this reader as a consumer.
      quorum = quorum || (taken == 0 && channel.consumerCount(dead) > 0);
      taken++;
      left = quorum ? Math.max(0, atBegin - taken) : response.getMessageCount();
      open.put(response.getEnvelope().getDeliveryTag(), response);
    }
    return response;
  }

  /** Leaves a message in the queue. */
  void keep(GetResponse response) throws IOException {
    if (open.remove(response.getEnvelope().getDeliveryTag()) != null && quorum) {
      rotation.keep(response, DeadLetterMessages.identity(response));
    }
  }

  @Nullable GetResponse find(String key) throws IOException {
    for (GetResponse next = next(); next != null; next = next()) {
      if (DeadLetterMessages.key(next).equals(key)) {
        return next;
      }
      keep(next);
    }
    return null;
  }

  /**
   * Reads the next message that matches. Messages that arrived after the scan began do not count.
   *
   * @return null if there is none, or if a limit of this scan is reached
   */
  @Nullable GetResponse next(Predicate<DeadLetter> filter) throws IOException {
    while (taken < atBegin) {
      GetResponse next = next();
      if (next == null || filter.test(DeadLetterMessages.letter(next, 0))) {
        return next;
      }
      keep(next);
    }
    return null;
  }

  List<GetResponse> batch(int limit, Predicate<DeadLetter> filter) throws IOException {
    List<GetResponse> batch = new ArrayList<>();
    long bytes = 0;
    while (batch.size() < Math.min(limit, BATCH) && bytes < BATCH_BYTES) {
      GetResponse next = next(filter);
      if (next == null) {
        break;
      }
      batch.add(next);
      bytes += next.getBody().length;
    }
    return batch;
  }

  void ack(GetResponse response) throws IOException {
    rotation.acknowledge(response.getEnvelope().getDeliveryTag());
    open.remove(response.getEnvelope().getDeliveryTag());
    settled++;
  }

  /** The number of dead letters that remain: those that were not read, and those that return. */
  long left() {
    return left + unsettled();
  }

  private int unsettled() {
    return taken - settled;
  }

  /**
   * Returns the messages that were not acknowledged, and waits until they are in the queue again.
   * Copies go behind all other messages. So a quorum queue is read to its end, which keeps the
   * order.
   */
  void end() throws IOException, TimeoutException {
    if (unsettled() > 0) {
      for (GetResponse one : List.copyOf(open.values())) {
        keep(one);
      }
      for (GetResponse next = quorum ? next() : null; next != null; next = next()) {
        keep(next);
      }
      if (!quorum || !rotation.finish()) {
        channel.basicNack(0, true, true);
      }
      awaitReturn();
    } else if (quorum) {
      rotation.finish();
    }
    channel.close();
  }

  /** Waits until the messages are in the queue again, which takes a quorum queue a short time. */
  private void awaitReturn() throws IOException {
    Deadline afterglow = Deadline.in(AFTERGLOW);
    while (channel.messageCount(dead) < atBegin - settled && !afterglow.hasPassed()) {
      LockSupport.parkNanos(ASK_AGAIN.toNanos());
    }
  }

  @Override
  public void close() {
    Channels.abortQuietly(channel);
  }
}
