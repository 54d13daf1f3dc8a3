package dev.warren.worker.settle;

import dev.warren.logging.HostName;
import dev.warren.rabbit.connection.Topology;
import dev.warren.wire.TaskMessage;
import dev.warren.wire.TaskStatus;
import dev.warren.wire.WireFormat;
import dev.warren.worker.event.TaskEvents;
import dev.warren.worker.execute.Outcome;
import java.time.Clock;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Dead-letters a delivery: copies its message to {@code <queue>.dead} with the reason in headers,
 * replies with a failure, and then acknowledges (I4). A stored task that has failed gets only the
 * reply, because its store keeps the failure. Thread-safe; never blocks.
 */
final class DeadLetterPublisher {

  private static final Logger log = LoggerFactory.getLogger(DeadLetterPublisher.class);

  /** The reason of a task whose copy would be incomplete. */
  static final String TOO_LARGE = "headers-too-large";

  /** The detail of {@link #TOO_LARGE}. */
  static final String NO_ROOM =
      "its headers are too large for the broker's frame_max: a copy that comes later would lack"
          + " them";

  /** Header with the last output of the task's child process. */
  private static final String OUTPUT = "x-warren-output";

  private final Republisher republisher;
  private final Replies replies;
  private final Continuations continuations;
  private final String worker;
  private final Clock clock;
  private final TaskEvents events;

  DeadLetterPublisher(
      Republisher republisher,
      Replies replies,
      Continuations continuations,
      String worker,
      Clock clock,
      TaskEvents events) {
    this.republisher = republisher;
    this.replies = replies;
    this.continuations = continuations;
    this.worker = worker;
    this.clock = clock;
    this.events = events;
  }

  /** Dead-letters a message that cannot run. Replies if the message names a reply queue. */
  void invalid(Delivery delivery, String reason, String detail) {
    log.warn("dead-lettering a message of '{}': {}: {}", delivery.queue(), reason, detail);
    events.rejected(String.valueOf(WireFormat.taskId(delivery.message())), false);
    delivery.ackAfter(
        publish(delivery, reason, detail, Map.of())
            .thenCompose(kept -> replies.refuse(delivery, detail)));
  }

  /** Dead-letters a task that has failed for good. */
  void failed(
      Delivery delivery,
      TaskMessage task,
      String reason,
      Outcome outcome,
      @Nullable Instant startedAt) {
    end(delivery, task, reason, outcome, startedAt, Map.of());
  }

  /**
   * Dead-letters a task that was lost too often. The output of a child process may hold other
   * callers' data, so only operators see it.
   */
  void lost(Delivery delivery, TaskMessage task, Outcome outcome) {
    if (outcome.output() != null && isKeptByStore(task)) {
      log.warn("the last output of task {} {}:\n{}", task.task(), task.id(), outcome.output());
    }
    Map<String, Object> output =
        outcome.output() == null ? Map.of() : Map.of(OUTPUT, outcome.output());
    end(
        delivery,
        task,
        "worker-lost",
        outcome.withoutOutput(),
        null,
        delivery.canBeCopied(output) ? output : Map.of());
  }

  private void end(
      Delivery delivery,
      TaskMessage task,
      String reason,
      Outcome outcome,
      @Nullable Instant startedAt,
      Map<String, Object> headers) {
    String detail = FailureLog.line(outcome.error());
    events.ended(delivery.queue(), task, outcome, startedAt);
    TaskReport report = TaskReport.of(TaskStatus.FAILURE, outcome, startedAt);
    if (isKeptByStore(task)) {
      log.warn("task {} {} fails for good: {}", task.task(), task.id(), detail);
      delivery.ackAfter(continuations.end(delivery, task, report));
      return;
    }
    log.warn("dead-lettering task {} {}: {}", task.task(), task.id(), detail);
    delivery.ackAfter(
        publish(delivery, reason, detail, headers)
            .thenCompose(kept -> continuations.end(delivery, task, report)));
  }

  private static boolean isKeptByStore(TaskMessage task) {
    return task.wantsReply() && String.valueOf(task.replyTo()).startsWith(WireFormat.STORE_REPLIES);
  }

  /**
   * Only publishes the copy; the caller replies and settles. Completes after the publisher confirm.
   *
   * @param others further headers of the copy
   */
  CompletableFuture<Void> publish(
      Delivery delivery, String reason, String detail, Map<String, Object> others) {
    Map<String, Object> why = new LinkedHashMap<>(others);
    events.deadLettered(delivery.queue(), WireFormat.taskName(delivery.message()), reason);
    why.put("x-warren-reason", reason);
    why.put("x-warren-detail", detail);
    why.put("x-warren-queue", delivery.queue());
    why.put("x-warren-worker", worker);
    why.put("x-warren-host", HostName.get());
    why.put("x-warren-time", clock.instant().toString());
    return republisher.keep(delivery, Topology.dead(delivery.queue()), why);
  }
}
