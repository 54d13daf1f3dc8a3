package dev.warren.rabbit.delay;

import com.rabbitmq.client.AMQP.BasicProperties;
import com.rabbitmq.client.Channel;
import com.rabbitmq.client.Delivery;
import dev.warren.concurrent.Threads;
import dev.warren.logging.OncePerMinute;
import dev.warren.rabbit.Broker;
import dev.warren.rabbit.connection.AmqpMessages;
import dev.warren.rabbit.connection.Topology;
import dev.warren.rabbit.publish.DelayHeaders;
import dev.warren.rabbit.publish.DelayLevels;
import dev.warren.rabbit.publish.DelayQueues;
import dev.warren.rabbit.publish.PublishOutcome;
import java.time.Clock;
import java.time.Duration;
import java.util.Collection;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ScheduledExecutorService;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Decides when each held message leaves its level, and sends it on. The message goes to a shorter
 * level, to the {@code .due} of its queue, or back to the broker. {@link DelayMover} states the
 * rules D1 to D6. Thread-safe; never waits for the broker.
 */
final class DelayedMessageRouter {

  private static final Logger log = LoggerFactory.getLogger(DelayedMessageRouter.class);

  /** A message that is due within this time stays in its level. */
  private static final long LAST_MILLIS = 2_000;

  private static final Duration AFTER_FAILURE = Duration.ofSeconds(1);

  private final DelayedMessages held;
  private final Broker broker;
  private final Clock clock;
  private final long longestHoldMillis;
  private final Predicate<String> isRevoked;
  private final Consumer<String> released;
  private final ScheduledExecutorService timer;

  /** Queues whose absence was logged. */
  private final Set<String> loggedMissing = ConcurrentHashMap.newKeySet();

  private final OncePerMinute loggedFailures = new OncePerMinute();

  private volatile boolean stopping;

  /** For the other parameters see {@link DelayMover}. */
  DelayedMessageRouter(
      DelayedMessages held,
      Broker broker,
      Clock clock,
      Duration longestHold,
      Predicate<String> isRevoked,
      Consumer<String> released,
      ScheduledExecutorService timer) {
    this.held = held;
    this.broker = broker;
    this.clock = clock;
    this.longestHoldMillis = longestHold.toMillis();
    this.isRevoked = isRevoked;
    this.released = released;
    this.timer = timer;
  }

  /** As {@link DelayMover#revoked}. */
  void revoked(Collection<String> ids) {
    held.forEachOf(ids, one -> later(one, 0, false));
  }

  /** Stops sending messages on. */
  void stop() {
    stopping = true;
  }

  /** Takes a message that was delivered. Runs on the channel's own thread. */
  void arrived(Channel from, int level, Delivery content) {
    DelayedMessage one = held.hold(from, level, content);
    long wait = DelayLevels.waitFor(content.getProperties(), level, clock.millis());
    boolean isRenewed =
        content.getEnvelope().isRedeliver()
            && wait > LAST_MILLIS
            && !held.holdsTooManyBytes(); // D6, within D4
    if (wait > 0 && !isRenewed && !isRevoked(one)) {
      if (held.holdsTooManyBytes() && wait > LAST_MILLIS) {
        one.drop();
      }
      later(one, Math.min(wait, longestHoldMillis), wait > longestHoldMillis);
    } else {
      move(one);
    }
  }

  private boolean isRevoked(DelayedMessage one) {
    String id = one.id;
    return id != null && isRevoked.test(id);
  }

  private void later(DelayedMessage one, long millis, boolean tooLong) {
    // After a stop, the broker redelivers the message to another worker.
    Threads.later(
        timer,
        millis,
        () -> {
          if (tooLong || one.content() == null) {
            held.requeue(one);
          } else {
            move(one);
          }
        });
  }

  /** Sends a message on. Runs on the timer's thread or the channel's. */
  private void move(DelayedMessage one) {
    Delivery content = one.content();
    if (content == null || stopping || !one.channel.isOpen()) {
      return;
    }
    BasicProperties properties = content.getProperties();
    byte[] body = content.getBody();
    Object queue = AmqpMessages.header(properties, DelayHeaders.QUEUE);
    Long due = DelayHeaders.number(properties, DelayHeaders.DUE);
    if (queue == null || due == null || !AmqpMessages.fitsShortString(Topology.due("" + queue))) {
      log.warn("A message in {} names no queue; keeping it in {}", levelOf(one), DelayQueues.DEAD);
      publish(one, DelayQueues.DEAD, properties, body);
      return;
    }
    if (isRevoked(one)) {
      publish(
          one,
          Topology.due("" + queue),
          DelayHeaders.withHeaders(properties, Map.of(DelayMover.REVOKED, true)),
          body);
      return;
    }
    long now = clock.millis();
    long left = due - now;
    if (left <= 0) {
      publish(one, Topology.due("" + queue), properties, body);
    } else if (one.isFinishing() || left <= LAST_MILLIS && held.mayFinish(one)) {
      later(one, left, false);
    } else {
      int level = broker.delays().levelFor(left);
      publish(one, DelayLevels.queue(level), DelayHeaders.moved(properties, level, now, due), body);
    }
  }

  private static boolean isLevel(String queue) {
    return queue.startsWith("warren.delay.");
  }

  private static String levelOf(DelayedMessage one) {
    return DelayLevels.queue(one.level);
  }

  private void publish(DelayedMessage one, String target, BasicProperties properties, byte[] body) {
    if (one.beginsToMove()) {
      publishNow(one, target, properties, body);
    }
  }

  private void publishNow(
      DelayedMessage one, String target, BasicProperties properties, byte[] body) {
    broker
        .publisher()
        .publishCopy(
            target,
            isLevel(target) ? properties : DelayHeaders.released(properties),
            Map.of(),
            body)
        .whenComplete((outcome, failure) -> published(one, target, outcome, failure));
  }

  private void published(
      DelayedMessage one,
      String target,
      @Nullable PublishOutcome outcome,
      @Nullable Throwable failure) {
    try {
      Delivery content = one.content();
      if (outcome == PublishOutcome.ACCEPTED) {
        accepted(one, target);
      } else if (outcome == PublishOutcome.UNROUTABLE && !isLevel(target) && content != null) {
        logMissing(target);
        publishNow(one, DelayQueues.DEAD, content.getProperties(), content.getBody());
      } else {
        if (loggedFailures.tryAcquire(target)) {
          log.warn(
              "Failed to send a delayed message to {}; trying again: {}",
              target,
              failure == null ? outcome : failure.getMessage());
        }
        one.movesNoMore();
        // A requeue counts as a delivery (D6), so it happens only as often as D2 needs it.
        later(one, AFTER_FAILURE.toMillis(), one.heldMillis() > longestHoldMillis);
      }

    } catch (RuntimeException e) {
      log.error("Failed to settle a delayed message; the broker redelivers it", e);
      one.movesNoMore();
    }
  }

  private void accepted(DelayedMessage one, String target) {
    String id = one.id;
    if (id != null) {
      released.accept(id);
    }
    loggedMissing.remove(target);
    held.acknowledge(one);
  }

  private void logMissing(String queue) {
    if (loggedMissing.size() < DelayMover.PREFETCH && loggedMissing.add(queue)) {
      log.warn(
          "Queue '{}' of a delayed task is missing; keeping such tasks in {} for {} days, until"
              + " the queue exists",
          queue,
          DelayQueues.DEAD,
          DelayQueues.DEAD_TTL.toDays());
    }
  }
}
