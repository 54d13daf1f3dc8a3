package dev.warren.worker.settle;

import dev.warren.rabbit.connection.Topology;
import dev.warren.transport.DeadLetter;
import dev.warren.wire.TaskMessage;
import dev.warren.wire.WireFormat;
import dev.warren.worker.event.TaskEvents;
import dev.warren.worker.job.FailureLog;
import dev.warren.worker.job.TaskReport;
import java.time.Clock;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Dead-letters a delivery: copies its message to {@code <queue>.dead} with the reason in headers,
 * replies with a failure, and then acknowledges (I4). Thread-safe; never blocks.
 */
record DeadLetterPublisher(
    Republisher republisher,
    Replies replies,
    Continuations continuations,
    String worker,
    Clock clock,
    TaskEvents events) {

  private static final Logger log = LoggerFactory.getLogger(DeadLetterPublisher.class);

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
      TaskReport last,
      @Nullable String output) {
    String detail = FailureLog.line(last.error());
    Map<String, Object> more = output == null ? Map.of() : Map.of(DeadLetter.OUTPUT, output);
    log.warn("dead-lettering task {} {}: {}", task.task(), task.id(), detail);
    delivery.ackAfter(
        publish(delivery, reason, detail, delivery.canBeCopied(more) ? more : Map.of())
            .thenCompose(kept -> continuations.end(delivery, task, last)));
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
    why.putAll(DeadLetter.headers(reason, detail, delivery.queue(), worker, clock.instant()));
    return republisher.keep(delivery, Topology.dead(delivery.queue()), why);
  }
}
