package dev.warren.worker.claim;

import dev.warren.telemetry.WarrenTelemetry;
import dev.warren.worker.WorkerProperties;
import dev.warren.worker.consume.WorkerQueues;
import dev.warren.worker.event.TaskEvents;
import dev.warren.worker.execute.TaskRegistry;
import dev.warren.worker.settle.Continuations;
import dev.warren.worker.settle.StallSigns;
import dev.warren.worker.settle.UnsettledDeliveries;
import dev.warren.worker.slot.Batches;
import dev.warren.worker.slot.JobRunner;
import dev.warren.worker.slot.MaxTasks;
import dev.warren.worker.slot.Revocations;
import dev.warren.worker.slot.SlotThreads;
import dev.warren.worker.slot.TaskClaims;
import dev.warren.worker.slot.TaskReporter;
import java.time.Clock;
import java.util.concurrent.ScheduledExecutorService;

/**
 * What a claimed task needs of its worker.
 *
 * @param store sends the requests of runs to the engine
 * @param replacements sends the tasks that run in the place of another
 */
public record ClaimParts(
    WorkerProperties properties,
    TaskRegistry registry,
    WorkerQueues queues,
    SlotThreads threads,
    JobRunner jobs,
    Batches batches,
    MaxTasks limit,
    Revocations revocations,
    UnsettledDeliveries unsettled,
    TaskClaims store,
    Continuations replacements,
    TaskReporter reports,
    TaskEvents events,
    StallSigns signs,
    WarrenTelemetry telemetry,
    ScheduledExecutorService timer,
    Clock clock) {}
