package dev.warren.rabbit.publish;

import com.rabbitmq.client.AMQP.BasicProperties;
import com.rabbitmq.client.Channel;
import com.rabbitmq.client.Connection;
import com.rabbitmq.client.Delivery;
import dev.warren.logging.ErrorText;
import dev.warren.rabbit.connection.AmqpMessages;
import dev.warren.rabbit.connection.BrokerLink;
import dev.warren.rabbit.connection.Channels;
import dev.warren.rabbit.connection.Topology;
import dev.warren.time.ReferenceClock;
import java.io.IOException;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Date;
import java.util.Map;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The time of the broker, which all workers share. So a worker whose clock is wrong neither revokes
 * tasks that have not expired nor delays tasks that are due.
 *
 * <p>AMQP has no request for the time. But the broker writes the time, in whole seconds, into each
 * message that it dead-letters. So this class sends a message that expires at once through a queue
 * of this connection. It does so on each new connection and then once an hour. If the answer allows
 * that both clocks agree, the machine's time counts.
 */
public final class BrokerClock extends ReferenceClock {

  private static final Logger log = LoggerFactory.getLogger(BrokerClock.class);

  private static final Duration ASK_EVERY = Duration.ofHours(1);
  private static final Duration RESOLUTION = Duration.ofSeconds(1);

  private final BrokerLink link;
  private final ConfirmedPublisher publisher;
  private final BrokerLink.Opener question = this::ask;
  private final AtomicBoolean started = new AtomicBoolean();
  private final AtomicBoolean isAsked = new AtomicBoolean();
  private volatile boolean isAnother; // the broker's time differs from the machine's

  public BrokerClock(
      BrokerLink link, ConfirmedPublisher publisher, Clock machine, LongSupplier nanos) {
    super("broker", machine, nanos);
    this.link = link;
    this.publisher = publisher;
  }

  /** Asks on each new connection from now on. A second call does nothing. */
  public void start() {
    if (started.compareAndSet(false, true)) {
      link.keepOpen(question);
    }
  }

  /** The broker's time; asks again in the background if the last answer is old. */
  @Override
  public Instant instant() {
    if (started.get() && age().compareTo(ASK_EVERY) > 0 && isAsked.compareAndSet(false, true)) {
      link.reopen(question);
    }
    return isAnother ? super.instant() : machineTime();
  }

  /** Asks for the time. Never fails: without an answer the last one counts. */
  private void ask(Connection connection) {
    isAsked.set(true);
    try {
      Channels.open(connection, this::ask);
    } catch (IOException | TimeoutException | RuntimeException e) {
      log.debug("Failed to read the broker's time: {}", ErrorText.of(e));
    }
  }

  private void ask(Channel channel) throws IOException {
    String answers = Topology.declareClockQueue(channel, null);
    String questions = Topology.declareClockQueue(channel, answers);
    Instant askedAt = machineTime();
    channel.basicConsume(answers, true, (tag, answer) -> take(answer, askedAt, channel), tag -> {});
    publisher.publish(questions, new BasicProperties(), new byte[0]);
  }

  /** Runs on the channel's own thread. */
  private void take(Delivery answer, Instant askedAt, Channel channel) {
    Map<?, ?> death =
        AmqpMessages.lastDeath(AmqpMessages.read(answer.getProperties(), answer.getBody()));
    if (death != null && death.get("time") instanceof Date time) {
      answered(time.toInstant(), askedAt);
    }
    isAsked.set(false);
    Channels.abortQuietly(channel);
  }

  /**
   * Takes an answer.
   *
   * @param time the broker's time, cut to seconds
   * @param askedAt the machine's time before the question
   */
  void answered(Instant time, Instant askedAt) {
    Instant now = machineTime();
    Duration least = Duration.between(now, time);
    Duration most = Duration.between(askedAt, time.plus(RESOLUTION));
    boolean mayAgree = least.compareTo(Duration.ZERO) <= 0 && !most.isNegative();
    set(mayAgree ? now : now.plus(least.plus(most).dividedBy(2)), nanoTime());
    isAnother = !mayAgree;
  }
}
