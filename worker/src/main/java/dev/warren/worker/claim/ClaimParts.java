package dev.warren.worker.claim;

import dev.warren.telemetry.WarrenTelemetry;
import dev.warren.worker.WorkerProperties;
import dev.warren.worker.consume.WorkerQueues;
import dev.warren.worker.event.TaskEvents;
import dev.warren.worker.settle.Continuations;
import dev.warren.worker.settle.StallSigns;
import dev.warren.worker.settle.UnsettledDeliveries;
import dev.warren.worker.slot.JobRunner;
import dev.warren.worker.slot.MaxTasks;
import dev.warren.worker.slot.TaskClaims;
import dev.warren.worker.slot.TaskReporter;
import java.time.Clock;
import java.util.concurrent.ScheduledExecutorService;

/**
 * What a claimed task needs of its worker.
 *
 * @param store sends the requests of runs to the engine
 */
public record ClaimParts(
    Context context,
    WorkerQueues queues,
    JobRunner jobs,
    MaxTasks limit,
    TaskClaims store,
    Settling settling,
    TaskReporter reports,
    TaskEvents events) {

  /** What all parts of a worker share. */
  public record Context(
      WorkerProperties properties,
      WarrenTelemetry telemetry,
      ScheduledExecutorService timer,
      Clock clock) {}

  /**
   * What the end of a task needs beside its store.
   *
   * @param replacements sends the tasks that run in the place of another
   */
  public record Settling(
      UnsettledDeliveries unsettled, Continuations replacements, StallSigns signs) {}
}
