package dev.warren.worker.slot;

import dev.warren.telemetry.ProcessedTask;
import dev.warren.telemetry.WarrenTelemetry;
import dev.warren.wire.SecretCalls;
import dev.warren.wire.TaskError;
import dev.warren.wire.TaskMessage;
import dev.warren.wire.TaskStatus;
import dev.warren.wire.WireFormat;
import dev.warren.worker.event.TaskEvents;
import dev.warren.worker.execute.ChunkOutcome;
import dev.warren.worker.execute.Outcome;
import dev.warren.worker.execute.ProgressReports;
import dev.warren.worker.execute.TaskExecutor;
import dev.warren.worker.execute.TaskRegistry;
import dev.warren.worker.settle.Delivery;
import dev.warren.worker.settle.Replies;
import dev.warren.worker.settle.TaskReport;
import dev.warren.worker.telemetry.OutcomeWord;
import dev.warren.worker.telemetry.WaitTime;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Reports the progress of tasks: to callers by replies, to monitors by events, to tracing systems
 * by spans. Thread-safe; never blocks.
 */
public final class TaskReporter {

  private final Replies replies;
  private final TaskEvents events;
  private final TaskExecutor executor;
  private final TaskRegistry registry;
  private final SecretCalls secrets;
  private final WarrenTelemetry telemetry;

  public TaskReporter(
      Replies replies,
      TaskEvents events,
      TaskExecutor executor,
      TaskRegistry registry,
      WarrenTelemetry telemetry) {
    this.replies = replies;
    this.events = events;
    this.executor = executor;
    this.registry = registry;
    this.secrets = registry.secrets();
    this.telemetry = telemetry;
  }

  /** Begins the span of an attempt, which the calling thread must close. */
  public WarrenTelemetry.Attempt begin(String queue, TaskMessage task, int bytes, long tag) {
    return telemetry.begin(
        new ProcessedTask(
            queue,
            task,
            bytes,
            tag,
            () -> executor.isolation(task).name().toLowerCase(Locale.ROOT)));
  }

  /** Records how an attempt ended, before it is settled. */
  public static void ended(WarrenTelemetry.Attempt attempt, Outcome outcome) {
    TaskError error = OutcomeWord.error(outcome);
    attempt.ended(
        OutcomeWord.of(outcome),
        error == null ? null : error.type(),
        error == null ? null : error.message());
  }

  /** Reports that the worker has read a task. */
  public void received(String queue, TaskMessage task, Map<String, @Nullable Object> headers) {
    if (!events.isEnabled() || !registry.knows(task)) { // Celery sends no event of an unknown task
      return;
    }
    if (secrets.mayHaveSecrets(task.task())) {
      Map<String, @Nullable Object> shown = new HashMap<>(headers);
      shown.keySet().removeAll(List.of("argsrepr", "kwargsrepr")); // the caller's own texts
      events.received(queue, secrets.hide(task), shown);
    } else {
      events.received(queue, task, headers);
    }
  }

  /** Reports that the task begins to run. */
  void started(Delivery delivery, TaskMessage task, Instant startedAt) {
    if (!registry.knows(task)) {
      return;
    }
    if (task.trackStarted() && !delivery.hasClaimed()) {
      replies.announce(delivery, task, new TaskReport(TaskStatus.STARTED, null, null, startedAt));
    }
    boolean isFirst = !delivery.isRedelivered() && delivery.history().lostAttempts() == 0;
    events.started(
        delivery.queue(),
        task,
        isFirst ? WaitTime.of(task, delivery.message().headers(), startedAt) : null);
  }

  /** Tells a pool how far its chunk is, so that it can send the other items elsewhere. */
  void cut(Delivery delivery, TaskMessage task, ChunkOutcome chunk) {
    replies.announce(
        delivery, task, new TaskReport(TaskStatus.PROGRESS, chunk.interim().json(), null, null));
  }

  /** Reports that a worker was lost with the task, which runs again. */
  void lost(Delivery delivery) {
    events.redelivered(delivery.queue(), WireFormat.taskName(delivery.message()), "worker-lost");
  }

  /** Creates the receiver of the running task's progress. */
  ProgressReports progressOf(Delivery delivery, TaskMessage task, Instant startedAt) {
    return replies.progressOf(delivery, task, startedAt);
  }
}
