package dev.warren.rabbit.publish;

import com.rabbitmq.client.AMQP.BasicProperties;
import com.rabbitmq.client.Channel;
import com.rabbitmq.client.Connection;
import dev.warren.QueueType;
import dev.warren.WarrenException.AccessRefusedException;
import dev.warren.logging.ErrorText;
import dev.warren.rabbit.connection.BrokerLink;
import dev.warren.rabbit.connection.ChannelErrors;
import dev.warren.rabbit.connection.Channels;
import dev.warren.rabbit.connection.QueueArguments;
import dev.warren.rabbit.connection.QueueInspection;
import dev.warren.rabbit.connection.Topology;
import dev.warren.rabbit.delay.DelayMover;
import dev.warren.wire.codec.WireMessage;
import java.io.IOException;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Holds delayed messages on the broker until a {@link DelayMover} puts them into a {@code
 * <queue>.due}. Thread-safe; never blocks.
 *
 * <p>There are {@value DelayLevels#LEVELS} levels. Each is a quorum queue, named after the time
 * that a message stays in it: {@code warren.delay.1s}, {@code warren.delay.2s}, {@code
 * warren.delay.4s} and so on. A message enters the longest level that is not longer than the rest
 * of its delay, and then shorter ones. So the messages of a level leave it in the order of their
 * arrival, none blocks another, and any delay takes few steps.
 *
 * <p>Workers take each step. The broker's own dead-lettering would wait for three minutes after a
 * node has started without exchanges, and hide the messages meanwhile.
 *
 * <p>Queue names are literal: there is no exchange, binding or pattern. A due message whose queue
 * is missing is kept in {@value #DEAD} for {@link #DEAD_TTL}, and sent on once the queue exists.
 *
 * <p>The worker that takes a message in the end delays it once more if it is early by the worker's
 * clock. So clocks that differ change only how late a message is.
 */
public final class DelayQueues {

  private static final Logger log = LoggerFactory.getLogger(DelayQueues.class);

  /** The levels for short delays, of up to two minutes. */
  private static final int SHORT_LEVELS = 7;

  /** Messages whose queue was missing when they were due. */
  public static final String DEAD = "warren.delay.stranded";

  /**
   * Where workers of earlier releases keep such messages. Each of them declares it with other
   * arguments, so it is emptied here, and never declared.
   */
  public static final String EARLIER_DEAD = "warren.delay.dead";

  public static final Duration DEAD_TTL = Duration.ofDays(7);

  private final BrokerLink link;
  private final ConfirmedPublisher publisher;
  private final Clock clock;

  /**
   * The declaration of the levels, which all publishes share; null if the next one must declare.
   */
  private final AtomicReference<@Nullable CompletableFuture<Void>> declared =
      new AtomicReference<>();

  /** Called after each declaration of a task queue; the mover then sends on the messages for it. */
  private volatile @Nullable Runnable onDeclared;

  /**
   * @param link to declare on
   * @param publisher to publish with
   * @param clock decides when a message is due
   */
  public DelayQueues(BrokerLink link, ConfirmedPublisher publisher, Clock clock) {
    this.link = link;
    this.publisher = publisher;
    this.clock = clock;
  }

  /**
   * The number of messages in the levels, as passive declares count them.
   *
   * @param ready waiting messages that no mover holds
   * @param readyShort the waiting messages in the levels for short delays
   * @param movers workers that move messages
   */
  public record Counts(long ready, long readyShort, int movers) {}

  /** The task queue of a delayed message; null if the message is not delayed. */
  public static @Nullable String queue(WireMessage delayed) {
    return delayed.headers().get(DelayHeaders.QUEUE) instanceof String name ? name : null;
  }

  /**
   * Publishes a message that reaches a queue's {@code .due} after a delay. The first call declares
   * the levels.
   *
   * @param delay of any length; zero or less publishes to {@code .due} at once
   * @return as {@link ConfirmedPublisher#publish}; or fails with a {@link
   *     dev.warren.WarrenException} if the levels cannot be declared
   */
  public CompletableFuture<PublishOutcome> publish(
      String queue, Duration delay, BasicProperties properties, byte[] body) {
    if (delay.isNegative() || delay.isZero()) {
      return publisher.publish(Topology.due(queue), properties, body);
    }
    long now = clock.millis();
    long millis = Math.max(1, delay.plusNanos(999_999).toMillis()); // rounded up: never early
    int level = levelFor(millis);
    BasicProperties delayed = DelayHeaders.delayed(properties, queue, level, now, millis);
    CompletableFuture<PublishOutcome> taken = new CompletableFuture<>();
    declare()
        .whenComplete((done, refusal) -> {
          if (refusal == null) {
            publisher
                .publish(DelayLevels.queue(level), delayed, body)
                .whenComplete((outcome, failure) -> answered(taken, outcome, failure));
          } else {
            taken.completeExceptionally(refusal);
          }
        });
    return taken;
  }

  /**
   * The level for the rest of a delay. In place of one without a leader, the nearest shorter one;
   * else a longer one.
   */
  public int levelFor(long millis) {
    int usual = DelayLevels.levelOf(millis);
    for (int i = 0; i < DelayLevels.LEVELS; i++) {
      int level = i <= usual ? usual - i : i;
      if (!link.leaderless().isUnreadable(DelayLevels.queue(level))) {
        return level;
      }
    }
    return usual;
  }

  private void answered(
      CompletableFuture<PublishOutcome> taken,
      @Nullable PublishOutcome outcome,
      @Nullable Throwable failure) {
    if (outcome != PublishOutcome.ACCEPTED) {
      declared.set(null); // they may have been deleted
    }
    if (failure == null) {
      taken.complete(outcome);
    } else {
      taken.completeExceptionally(failure);
    }
  }

  private CompletableFuture<Void> declare() {
    CompletableFuture<Void> mine = new CompletableFuture<>();
    CompletableFuture<Void> known = declared.compareAndExchange(null, mine);
    if (known != null) {
      return known;
    }
    BrokerLink.Opener opener = DelayQueues::declareLevels;
    link.keepOpen(opener)
        .whenComplete((done, failure) -> {
          link.forget(opener);
          if (failure == null) {
            mine.complete(null);
          } else {
            declared.compareAndSet(mine, null);
            mine.completeExceptionally(failure);
          }
        });
    return mine;
  }

  /**
   * Declares the levels and {@value #DEAD}. If this user may not declare them, existing ones are
   * used as they are. Blocks for a call for each.
   *
   * @throws AccessRefusedException if they do not exist and this user may not declare them
   */
  public static void declareLevels(Connection connection) throws IOException, TimeoutException {
    try {
      declareDead(connection);
      Channels.open(connection, DelayQueues::declareAll).close();
    } catch (IOException e) {
      if (!ChannelErrors.isRefused(e)) {
        throw e;
      }
      // A client may lack the permission to declare shared queues, which includes deleting them.
      if (!QueueInspection.exists(connection, DelayLevels.queue(DelayLevels.LEVELS - 1))) {
        throw new AccessRefusedException(
            "the broker does not let this user declare the delay levels, "
                + DelayLevels.queue(0)
                + " and so on, and they do not exist; start a worker whose user may: "
                + ErrorText.of(e),
            e);
      }
      log.info("This user may not declare the delay levels; using the existing ones");
    }
  }

  /**
   * Each scan of the queue requeues its messages. By default, RabbitMQ 4 drops a message that was
   * returned 20 times.
   */
  private static void declareDead(Connection connection) throws IOException, TimeoutException {
    Map<String, Object> arguments = QueueArguments.unlimitedDeliveries(QueueType.QUORUM);
    arguments.put("x-message-ttl", DEAD_TTL.toMillis());
    Channels.declareDurable(connection, DEAD, arguments);
  }

  private static void declareAll(Channel channel) throws IOException {
    // Movers requeue messages that they hold for long; older brokers have no "unlimited".
    Map<String, Object> arguments = QueueArguments.unlimitedDeliveries(QueueType.QUORUM);
    for (String level : DelayLevels.queues()) {
      channel.queueDeclare(level, true, false, false, arguments);
    }
  }

  /** Counts the messages in the levels; none if a level is missing. Blocks for a call for each. */
  public static Counts count(Connection connection) throws IOException, TimeoutException {
    long ready = 0;
    long readyShort = 0;
    int movers = 0;
    List<QueueInspection.Count> counts = QueueInspection.counts(connection, DelayLevels.queues());
    for (int level = 0; level < counts.size(); level++) {
      QueueInspection.Count count = counts.get(level);
      ready += count.ready();
      readyShort += level < SHORT_LEVELS ? count.ready() : 0;
      movers = Math.max(movers, count.consumers());
    }
    return new Counts(ready, readyShort, movers);
  }

  /** Sets the listener for declarations of task queues. */
  public void onDeclared(@Nullable Runnable listener) {
    onDeclared = listener;
  }

  /** Reports that a task queue was declared. */
  public void queueDeclared() {
    Runnable listener = onDeclared;
    if (listener != null) {
      listener.run();
    }
  }
}
