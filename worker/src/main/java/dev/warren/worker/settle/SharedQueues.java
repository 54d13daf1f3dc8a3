package dev.warren.worker.settle;

import com.rabbitmq.client.AMQP.BasicProperties;
import dev.warren.logging.ErrorText;
import dev.warren.rabbit.Broker;
import dev.warren.rabbit.connection.AmqpMessages;
import dev.warren.rabbit.connection.BrokerLink;
import dev.warren.rabbit.connection.QueueInspection;
import dev.warren.rabbit.connection.Topology;
import dev.warren.rabbit.delay.SharedDelayQueues;
import dev.warren.rabbit.publish.PublishOutcome;
import dev.warren.wire.ChordMessage;
import dev.warren.wire.WireFormat;
import dev.warren.wire.codec.WireMessage;
import java.time.Duration;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The task queues that Celery's workers consume as well. A task that this worker defers or requeues
 * returns to the queue itself instead of {@code <queue>.due}, which only Warren's workers consume.
 * Thread-safe; never blocks.
 *
 * <p>A queue is shared if Celery declared it, so that it lacks Warren's dead-lettering, or if
 * {@code warren.worker.celery.shared-queues} names it. The callbacks of chords are excepted:
 * Celery's workers do not know them.
 */
public final class SharedQueues {

  private static final Logger log = LoggerFactory.getLogger(SharedQueues.class);

  private static final Duration LONGEST_LOOK = Duration.ofSeconds(10);
  private static final int MOST_REMEMBERED = 2_000;
  private static final int LARGEST_SHOWN = 10_000;

  /** The time for another worker to receive a task that has returned. */
  private static final Duration ANSWERED_FOR = Duration.ofSeconds(3);

  private final Broker broker;
  private final SharedDelayQueues waitQueues;
  private final Map<String, Boolean> shared = new ConcurrentHashMap<>();

  /** Tasks that wait because of this worker, by id. */
  private final Map<String, Waiting> waiting = new ConcurrentHashMap<>();

  /**
   * A task that waits.
   *
   * @param until when it returns, by {@link System#nanoTime}
   */
  public record Waiting(String queue, WireMessage message, long until) {

    /** Whether another worker is responsible for the task by now. */
    boolean isOver() {
      return System.nanoTime() - until > ANSWERED_FOR.toNanos();
    }
  }

  /**
   * @param named queues that are shared, no matter which side declared them
   */
  public SharedQueues(Broker broker, Collection<String> named) {
    this.broker = broker;
    this.waitQueues = new SharedDelayQueues(broker);
    named.forEach(queue -> shared.put(queue, true));
  }

  /**
   * Finds out which task queues are shared. Blocks for some calls to the broker, if it is
   * connected.
   */
  public void inspect(Collection<String> queues) {
    CompletableFuture<?>[] looks =
        queues.stream().map(this::check).toArray(CompletableFuture<?>[]::new);
    if (!broker.consuming().isUp()) {
      return;
    }
    try {
      CompletableFuture.allOf(looks).get(LONGEST_LOOK.toMillis(), TimeUnit.MILLISECONDS);
    } catch (ExecutionException | TimeoutException e) {
      log.debug("Failed to check which queues are shared; trying again later: {}", e.toString());
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private CompletableFuture<Void> check(String queue) {
    if (shared.putIfAbsent(queue, false) != null || broker.settings().queue(queue).isDemanding()) {
      return CompletableFuture.completedFuture(null);
    }
    BrokerLink.Opener opener =
        connection -> {
          if (QueueInspection.isForeign(connection, queue)) {
            shared.put(queue, true);
            log.info("Queue '{}' is Celery's; deferred tasks return to it", queue);
          }
        };
    return broker
        .consuming()
        .openOnce(opener)
        .whenComplete((done, failure) -> {
          if (failure != null) {
            shared.remove(queue, false); // checked again with the next task
          }
        });
  }

  /** Whether Celery's workers consume a queue, as far as that is known. */
  public boolean isShared(String queue) {
    return shared.getOrDefault(queue, false);
  }

  /** Whether a task returns to its queue, where workers of both kinds get it. */
  boolean takes(String queue, Map<String, ?> headers) {
    if (!shared.containsKey(queue)) {
      check(queue);
    }
    return isShared(queue) && !ChordMessage.isOne(headers.get("task"));
  }

  /**
   * Publishes a task that returns to a shared queue after a delay, or at once.
   *
   * @return as {@link dev.warren.rabbit.publish.DelayQueues#publish}
   */
  CompletableFuture<PublishOutcome> publish(
      String queue, Duration delay, BasicProperties properties, byte[] body) {
    if (delay.isNegative() || delay.isZero()) {
      return publishNow(queue, properties, body);
    }
    remember(queue, delay, AmqpMessages.read(properties, body));
    return waitQueues
        .publish(queue, delay, properties, body)
        .exceptionallyCompose(failure -> {
          log.warn(
              "Failed to hold a task for '{}'; it waits for a Warren worker instead: {}",
              queue,
              ErrorText.of(failure));
          return broker.delays().publish(queue, delay, properties, body);
        });
  }

  /**
   * Publishes to the queue, or to {@code .due} if the queue is full: otherwise the worker could not
   * release the task, which would block a slot.
   */
  private CompletableFuture<PublishOutcome> publishNow(
      String queue, BasicProperties properties, byte[] body) {
    return broker
        .publisher()
        .publish(queue, properties, body)
        .thenCompose(outcome ->
            outcome == PublishOutcome.FULL
                ? broker.publisher().publish(Topology.due(queue), properties, body)
                : CompletableFuture.completedFuture(outcome));
  }

  private void remember(String queue, Duration delay, WireMessage message) {
    waiting.values().removeIf(Waiting::isOver);
    String id = WireFormat.taskId(message);
    if (id != null && waiting.size() < MOST_REMEMBERED && message.body().length < LARGEST_SHOWN) {
      waiting.put(id, new Waiting(queue, message, System.nanoTime() + delay.toNanos()));
    }
  }

  /** The tasks that wait because of this worker. */
  public List<Waiting> waiting() {
    long now = System.nanoTime();
    return waiting.values().stream().filter(one -> one.until() - now > 0).toList();
  }

  /** The ids among these of tasks that wait because of this worker, or have just returned. */
  public Set<String> heldOf(Set<String> ids) {
    Set<String> held = new HashSet<>(ids);
    held.removeIf(id -> {
      Waiting one = waiting.get(id);
      return one == null || one.isOver();
    });
    return held;
  }
}
