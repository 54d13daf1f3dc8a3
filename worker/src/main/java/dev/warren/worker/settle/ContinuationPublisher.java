package dev.warren.worker.settle;

import com.rabbitmq.client.AMQP.BasicProperties;
import dev.warren.logging.OncePerMinute;
import dev.warren.rabbit.Broker;
import dev.warren.rabbit.connection.AmqpMessages;
import dev.warren.rabbit.connection.Topology;
import dev.warren.rabbit.publish.PublishOutcome;
import dev.warren.rabbit.publish.Republishing;
import dev.warren.time.Backoff;
import dev.warren.wire.TaskError;
import dev.warren.wire.TaskMessage;
import dev.warren.wire.TaskStatus;
import dev.warren.wire.WireFormat;
import dev.warren.wire.codec.OneLine;
import dev.warren.wire.codec.WireMessage;
import dev.warren.worker.job.TaskReport;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ScheduledExecutorService;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Publishes one follow-up task until the broker has accepted it. Thread-safe; never blocks.
 *
 * <p>Follow-up tasks for this worker's own queues go ahead of new tasks, and are not subject to the
 * queue's bound. A full queue must not keep its own tasks from ending. A queue of other workers may
 * be full:
 *
 * <ul>
 *   <li>O1: a follow-up task never waits for room while the delivery before it is unsettled.
 *       Otherwise two bounded queues that feed each other could stop for ever.
 *   <li>O2: if the queue is one of Warren's, the task goes to {@code <queue>.due}. It takes the
 *       place of an accepted task, so a chain keeps the number of tasks.
 *   <li>O3: if there is no such queue (a Celery queue), the task goes into the broker's delay
 *       levels. It comes back to a worker of the previous queue, which publishes it again. After
 *       {@link #LONGEST} the task goes to the dead-letter queue, and its caller gets a failure.
 * </ul>
 */
public final class ContinuationPublisher {

  /** How long a task waits for room in a queue of other workers. */
  static final Duration LONGEST = Duration.ofHours(1);

  /** Header with the target queue of a forwarded message. */
  public static final String TARGET = WireFormat.FORWARD_TO;

  /** Header with the deadline for forwarding. */
  static final String UNTIL = "warren_forward_until";

  /** Header that counts how often the target queue was full. */
  private static final String TIMES = "warren_forward_times";

  private static final Logger log = LoggerFactory.getLogger(ContinuationPublisher.class);

  private static final Backoff BACKOFF = new Backoff(Duration.ofSeconds(1), Duration.ofSeconds(32));

  private final Broker broker;
  private final Replies replies;
  private final Set<String> ownQueues;
  private final SharedQueues shared;
  private final ScheduledExecutorService timer;
  private final Clock clock;
  private final OncePerMinute fullQueues = new OncePerMinute();

  ContinuationPublisher(
      Broker broker,
      Replies replies,
      Set<String> ownQueues,
      SharedQueues shared,
      ScheduledExecutorService timer) {
    this.broker = broker;
    this.replies = replies;
    this.ownQueues = ownQueues;
    this.shared = shared;
    this.timer = timer;
    this.clock = broker.clock();
  }

  /** A message and its target queue. Its task is null if it cannot be decoded. */
  record Message(
      String target, @Nullable TaskMessage task, BasicProperties properties, byte[] body) {}

  /** The target queue of a forwarded delivery; null for a task of the queue that delivered it. */
  public static @Nullable String target(Delivery delivery) {
    Object target = delivery.message().headers().get(TARGET);
    return target == null ? null : target.toString();
  }

  /** Whether the deadline for forwarding a message has not passed yet. */
  boolean mayWait(BasicProperties properties) {
    return clock.instant().isBefore(until(properties));
  }

  /**
   * Sends a task. Completes after the publisher confirm; exceptionally if it can never be sent.
   *
   * @param delivery the delivery of the task before it
   */
  CompletableFuture<Void> send(
      Delivery delivery, String queue, TaskMessage task, WireMessage message) {
    if (queue.equals(delivery.queue()) || ownQueues.contains(queue)) {
      return RetryingRepublish.keep(
          delivery, () -> publishToOwn(queue, message), () -> broker.redeclare(queue), timer);
    }
    return sendToOthers(
        delivery, new Message(queue, task, AmqpMessages.properties(message), message.body()));
  }

  /**
   * Publishes to a queue of this worker, ahead of new tasks if only Warren's workers consume the
   * queue.
   */
  private CompletableFuture<PublishOutcome> publishToOwn(String queue, WireMessage message) {
    BasicProperties properties = AmqpMessages.properties(message);
    return shared.takes(queue, message.headers())
        ? shared.publish(queue, Duration.ZERO, properties, message.body())
        : broker.publisher().publish(Topology.due(queue), properties, message.body());
  }

  /** As {@link #send}, to a queue of other workers. */
  CompletableFuture<Void> sendToOthers(Delivery delivery, Message message) {
    return RetryingRepublish.to(
        message.target(), delivery, () -> publish(delivery, message), timer);
  }

  /**
   * Publishes a message to its queue. If the queue is full, publishes to {@code <queue>.due} or
   * delays the message.
   *
   * @param from the delivery whose queue has the workers that try again
   */
  private CompletableFuture<PublishOutcome> publish(Delivery from, Message message) {
    BasicProperties plain = without(message.properties());
    return broker
        .publisher()
        .publish(message.target(), plain, message.body())
        .thenCompose(outcome ->
            outcome == PublishOutcome.FULL
                ? goAhead(from, message, plain)
                : CompletableFuture.completedFuture(outcome));
  }

  private CompletableFuture<PublishOutcome> goAhead(
      Delivery from, Message message, BasicProperties plain) {
    String due = Topology.due(message.target());
    return broker
        .publisher()
        .publish(due, plain, message.body())
        .thenCompose(outcome -> {
          if (outcome != PublishOutcome.FULL && outcome != PublishOutcome.UNROUTABLE) {
            logFull(message.target(), "the tasks that follow others go to '" + due + "'");
            return CompletableFuture.completedFuture(outcome);
          }
          logFull(message.target(), "the tasks that follow others wait for room for up to an hour");
          return delay(from, message);
        });
  }

  private CompletableFuture<PublishOutcome> delay(Delivery from, Message message) {
    int times = times(message.properties());
    Duration pause = BACKOFF.after(times + 1L);
    Map<String, Object> headers = new LinkedHashMap<>();
    headers.put(TARGET, message.target());
    headers.put(UNTIL, until(message.properties()).toString());
    headers.put(TIMES, times + 1);
    Instant next = clock.instant().plus(pause);
    return broker
        .delays()
        .publish(
            from.queue(),
            pause,
            Republishing.copy(
                message.properties(), headers, broker.publisher().largestProperties()),
            message.body())
        .thenApply(outcome -> {
          if (outcome != PublishOutcome.ACCEPTED) {
            // A failure to reach the delay levels says nothing about the target queue.
            return PublishOutcome.UNKNOWN;
          }
          announce(from, message, next);
          return outcome;
        });
  }

  /** Notifies the caller of a delayed task, which would take a silent task for lost. */
  private void announce(Delivery from, Message message, Instant next) {
    TaskMessage task = message.task();
    if (task != null) {
      TaskError full = new TaskError("QueueFull", "'" + message.target() + "' is full", null);
      replies.announce(from, task, new TaskReport(TaskStatus.RETRY, null, full, null).dueAt(next));
    }
  }

  private void logFull(String queue, String whatNext) {
    if (fullQueues.tryAcquire(queue)) {
      log.warn("queue '{}' is full: {}", OneLine.of(queue), whatNext);
    }
  }

  private static BasicProperties without(BasicProperties properties) {
    Map<String, Object> headers = properties.getHeaders();
    if (headers == null || !headers.containsKey(TARGET)) {
      return properties;
    }
    Map<String, Object> others = new LinkedHashMap<>(headers);
    others.keySet().removeAll(Set.of(TARGET, UNTIL, TIMES));
    return properties.builder().headers(others).build();
  }

  private static int times(BasicProperties properties) {
    Object times = AmqpMessages.header(properties, TIMES);
    return times instanceof Number number ? Math.max(0, number.intValue()) : 0;
  }

  private Instant until(BasicProperties properties) {
    Instant latest = clock.instant().plus(LONGEST);
    Object until = AmqpMessages.header(properties, UNTIL);
    if (until == null) {
      return latest;
    }
    try {
      Instant parsed = Instant.parse(until.toString()); // from a header, which any sender can write
      return parsed.isBefore(latest) ? parsed : latest;
    } catch (DateTimeParseException e) {
      return latest;
    }
  }
}
