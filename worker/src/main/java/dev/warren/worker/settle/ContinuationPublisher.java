package dev.warren.worker.settle;

import com.rabbitmq.client.AMQP.BasicProperties;
import dev.warren.rabbit.Broker;
import dev.warren.rabbit.connection.AmqpMessages;
import dev.warren.rabbit.connection.Topology;
import dev.warren.rabbit.publish.PublishOutcome;
import dev.warren.wire.TaskError;
import dev.warren.wire.TaskMessage;
import dev.warren.wire.TaskStatus;
import dev.warren.wire.codec.WireMessage;
import java.time.Duration;
import java.time.Instant;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/**
 * Publishes one follow-up task until the broker has accepted it. Thread-safe; never blocks.
 *
 * <ul>
 *   <li>U3: follow-up tasks for this worker's own queues go ahead of new tasks, and are not subject
 *       to the queue's bound. A full queue must not keep its own tasks from ending.
 *   <li>U4: follow-up tasks for another queue never wait in this worker for room (see {@link
 *       ContinuationOverflow}).
 * </ul>
 */
final class ContinuationPublisher {

  private final Broker broker;
  private final Replies replies;
  private final Set<String> ownQueues;
  private final SharedQueues shared;
  private final ContinuationOverflow overflow;
  private final ScheduledExecutorService timer;

  ContinuationPublisher(
      Broker broker,
      Replies replies,
      Set<String> ownQueues,
      SharedQueues shared,
      ContinuationOverflow overflow,
      ScheduledExecutorService timer) {
    this.broker = broker;
    this.replies = replies;
    this.ownQueues = ownQueues;
    this.shared = shared;
    this.overflow = overflow;
    this.timer = timer;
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
        delivery,
        task,
        new ContinuationOverflow.Message(queue, AmqpMessages.properties(message), message.body()));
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

  /**
   * Sends a task to another queue. If the task is delayed, notifies its caller, which would take a
   * silent task for lost.
   */
  CompletableFuture<Void> sendToOthers(
      Delivery delivery, @Nullable TaskMessage task, ContinuationOverflow.Message message) {
    AtomicReference<@Nullable Instant> until = new AtomicReference<>();
    return RetryingRepublish.to(
            message.target(),
            delivery,
            () ->
                overflow
                    .publish(delivery.queue(), message)
                    .thenApply(
                        sent -> {
                          until.set(sent.until());
                          return sent.outcome();
                        }),
            timer)
        .thenRun(
            () -> {
              Instant next = until.get();
              if (next != null && task != null) {
                TaskError full =
                    new TaskError("QueueFull", "'" + message.target() + "' is full", null);
                replies.announce(
                    delivery, task, new TaskReport(TaskStatus.RETRY, null, full, null).dueAt(next));
              }
            });
  }
}
