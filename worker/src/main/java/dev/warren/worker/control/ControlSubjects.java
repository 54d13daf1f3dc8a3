package dev.warren.worker.control;

import dev.warren.worker.execute.TaskExecutor;
import dev.warren.worker.execute.TaskRegistry;
import dev.warren.worker.job.JobLifecycle;
import dev.warren.worker.job.Source;
import dev.warren.worker.job.WorkerQueues;
import dev.warren.worker.slot.Revocations;

/** The parts of a worker that commands query and change. */
public record ControlSubjects(JobLifecycle lifecycle, Source source, WorkerQueues queues) {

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
