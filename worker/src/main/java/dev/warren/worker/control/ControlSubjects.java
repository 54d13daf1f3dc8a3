package dev.warren.worker.control;

import dev.warren.wire.celery.LamportClock;
import dev.warren.worker.WorkerProperties;
import dev.warren.worker.event.Events;
import dev.warren.worker.execute.TaskExecutor;
import dev.warren.worker.execute.TaskRegistry;
import dev.warren.worker.job.JobLifecycle;
import dev.warren.worker.job.Source;
import dev.warren.worker.job.WorkerQueues;
import dev.warren.worker.slot.Revocations;

/**
 * The parts of a worker that commands query and change.
 *
 * @param clock orders the events and answers of this worker, as Celery's clock does
 */
public record ControlSubjects(
    JobLifecycle lifecycle,
    Source source,
    WorkerQueues queues,
    Events events,
    LamportClock clock,
    String defaultQueue) {

  WorkerProperties properties() {
    return lifecycle.properties();
  }

  Revocations revocations() {
    return lifecycle.slots().revocations();
  }

  TaskRegistry registry() {
    return lifecycle.slots().registry();
  }

  TaskExecutor executor() {
    return lifecycle.slots().executor();
  }
}
