package dev.warren.rabbit.deadletter;

import com.rabbitmq.client.AMQP;
import com.rabbitmq.client.Channel;
import com.rabbitmq.client.Connection;
import com.rabbitmq.client.GetResponse;
import dev.warren.rabbit.connection.Channels;
import dev.warren.rabbit.connection.Deadline;
import dev.warren.rabbit.connection.Topology;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * One scan of a dead-letter queue. Messages that were read and not acknowledged return to the queue
 * at the end. Used by one thread.
 */
final class DeadLetterScan implements AutoCloseable {

  /** The time after which a scan ends with the messages that it has. */
  static final Duration TIMEOUT = Duration.ofSeconds(20);

  private static final Duration AFTERGLOW = Duration.ofSeconds(2);
  private static final Duration ASK_AGAIN = Duration.ofMillis(20);
  private static final int BATCH = 100;
  private static final int BATCH_BYTES = 8 * 1024 * 1024;

  private final String dead;
  private final boolean quorum;
  private final Channel channel;
  private final int atBegin;
  private final Deadline deadline = Deadline.in(TIMEOUT);
  private int taken;
  private int settled;
  private long left;

  private DeadLetterScan(String dead, boolean quorum, Channel channel, int atBegin) {
    this.dead = dead;
    this.quorum = quorum;
    this.channel = channel;
    this.atBegin = atBegin;
    this.left = atBegin;
  }

  static DeadLetterScan open(String queue, boolean quorum, Connection connection)
      throws IOException, TimeoutException {
    String dead = Topology.dead(queue);
    AtomicInteger messages = new AtomicInteger();
    Channel channel =
        Channels.open(
            connection, opened -> messages.set(unconsumed(opened, dead).getMessageCount()));
    return new DeadLetterScan(dead, quorum, channel, messages.get());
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

  /** Reads the next message; null if there is none, or if a limit of this scan is reached. */
  @Nullable GetResponse next() throws IOException {
    if (taken >= DeadLetters.MOST || deadline.hasPassed()) {
      return null;
    }
    GetResponse response = channel.basicGet(dead, false);
    if (response != null) {
      taken++;
      left = response.getMessageCount();
    }
    return response;
  }

  @Nullable GetResponse find(String key) throws IOException {
    for (GetResponse next = next(); next != null; next = next()) {
      if (DeadLetterMessages.key(next).equals(key)) {
        return next;
      }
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
    channel.basicAck(response.getEnvelope().getDeliveryTag(), false);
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
   * Returns the messages that were not acknowledged, and waits until they are in the queue again. A
   * negative acknowledgement returns them, because a quorum queue from RabbitMQ 4.3 on does not
   * count that as a failed delivery. It would count the end of the channel. A quorum queue may put
   * the messages behind all others. So all messages are read and returned, which keeps their order.
   */
  void end() throws IOException, TimeoutException {
    if (unsettled() > 0) {
      while (quorum && next() != null) {
        // reads to the end of the queue
      }
      channel.basicNack(0, true, true);
      awaitReturn();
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
