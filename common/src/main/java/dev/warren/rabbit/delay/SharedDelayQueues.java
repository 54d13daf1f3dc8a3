package dev.warren.rabbit.delay;

import com.rabbitmq.client.AMQP.BasicProperties;
import dev.warren.rabbit.Broker;
import dev.warren.rabbit.connection.BrokerLink;
import dev.warren.rabbit.connection.Channels;
import dev.warren.rabbit.connection.QueueArguments;
import dev.warren.rabbit.publish.ConfirmedPublisher;
import dev.warren.rabbit.publish.DelayQueues;
import dev.warren.rabbit.publish.PublishOutcome;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Holds messages on the broker until they return to their task queue, without the help of a worker.
 * So workers that are not Warren's receive them, too. {@link DelayQueues} serves task queues that
 * only Warren's workers consume.
 *
 * <p>A message waits in {@code <queue>.wait.<milliseconds>ms}, a quorum queue that dead-letters to
 * the task queue. There are few such queues, because a time is rounded down to {@value #DIGITS}
 * binary digits. A message may therefore return before it is due, and its receiver must then delay
 * it once more. Queues that are not used for two days expire. Thread-safe; never blocks.
 */
public final class SharedDelayQueues {

  private static final int DIGITS = 4;
  private static final long UNIT_MILLIS = 100;

  /** Longer than a task queue is ever full, because a queue expires with what is in it. */
  private static final Duration UNUSED = Duration.ofDays(2);

  private static final Duration DECLARED_FOR = Duration.ofDays(1);

  private final Broker broker;

  /** When each queue was last declared, by {@link System#nanoTime}. */
  private final Map<String, Long> declared = new ConcurrentHashMap<>();

  /** Publishes to the wait queues of a broker. */
  public SharedDelayQueues(Broker broker) {
    this.broker = broker;
  }

  /**
   * Publishes a message that returns to a task queue after a time.
   *
   * @param delay longer than zero
   * @return as {@link ConfirmedPublisher#publish}; exceptionally if the queue cannot be declared
   */
  public CompletableFuture<PublishOutcome> publish(
      String queue, Duration delay, BasicProperties properties, byte[] body) {
    long millis = stay(delay.toMillis());
    String name = queue + ".wait." + millis + "ms";
    return declare(name, queue, millis)
        .thenCompose(done -> broker.publisher().publish(name, properties, body))
        .thenApply(outcome -> {
          if (outcome != PublishOutcome.ACCEPTED) {
            declared.remove(name); // somebody may have deleted it
          }
          return outcome;
        });
  }

  /** How long a message with this remaining delay stays in its wait queue. */
  static long stay(long millis) {
    long units = Math.max(1, (millis + UNIT_MILLIS - 1) / UNIT_MILLIS);
    int surplus = Math.max(0, Long.SIZE - Long.numberOfLeadingZeros(units) - DIGITS);
    return (units >> surplus << surplus) * UNIT_MILLIS;
  }

  private CompletableFuture<Void> declare(String name, String queue, long millis) {
    Long before = declared.get(name);
    if (before != null && System.nanoTime() - before < DECLARED_FOR.toNanos()) {
      return CompletableFuture.completedFuture(null);
    }
    Map<String, Object> arguments = QueueArguments.waiting(millis, queue);
    arguments.put("x-expires", millis + UNUSED.toMillis());
    BrokerLink.Opener opener = connection -> Channels.declareDurable(connection, name, arguments);
    long now = System.nanoTime();
    return broker.consuming().openOnce(opener).thenRun(() -> declared.put(name, now));
  }
}
