package dev.warren.worker.job;

import dev.warren.telemetry.ProcessedTask;
import dev.warren.telemetry.WarrenTelemetry;
import dev.warren.wire.SecretCalls;
import dev.warren.wire.TaskError;
import dev.warren.wire.TaskMessage;
import dev.warren.worker.event.TaskEvents;
import dev.warren.worker.execute.TaskExecutor;
import dev.warren.worker.execute.TaskRegistry;
import dev.warren.worker.outcome.Outcome;
import dev.warren.worker.telemetry.OutcomeWord;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Reports tasks to monitors by events, and to tracing systems by spans. Thread-safe; never blocks.
 */
record TaskReporter(
    TaskEvents events, TaskExecutor executor, TaskRegistry registry, WarrenTelemetry telemetry) {

  /** Begins the span of an attempt, which the calling thread must close. */
  WarrenTelemetry.Attempt begin(Job job, TaskMessage task) {
    return telemetry.begin(
        new ProcessedTask(
            job.queue(),
            task,
            job.bytes(),
            job.tag(),
            () -> executor.isolation(task).name().toLowerCase(Locale.ROOT)));
  }

  /** Records how an attempt ended, before it is settled. */
  static void ended(WarrenTelemetry.Attempt attempt, Outcome outcome) {
    TaskError error = OutcomeWord.error(outcome);
    attempt.ended(
        OutcomeWord.of(outcome),
        error == null ? null : error.type(),
        error == null ? null : error.message());
  }

  /** Reports that the worker has read a task. */
  void received(Job job, TaskMessage task) {
    if (!events.isEnabled() || !registry.knows(task)) { // Celery sends no event of an unknown task
      return;
    }
    SecretCalls secrets = registry.secrets();
    if (secrets.mayHaveSecrets(task.task())) {
      Map<String, @Nullable Object> shown = new HashMap<>(job.headers());
      shown.keySet().removeAll(List.of("argsrepr", "kwargsrepr")); // the caller's own texts
      events.received(job.queue(), secrets.hide(task), shown);
    } else {
      events.received(job.queue(), task, job.headers());
    }
  }
}
