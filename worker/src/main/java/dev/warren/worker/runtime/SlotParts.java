package dev.warren.worker.runtime;

import dev.warren.client.stored.StepClient;
import dev.warren.worker.event.TaskEvents;
import dev.warren.worker.execute.TaskExecutor;
import dev.warren.worker.execute.TaskRegistry;
import dev.warren.worker.settle.DeclaredLimits;
import dev.warren.worker.slot.AdmissionPolicy;
import dev.warren.worker.slot.Batches;
import dev.warren.worker.slot.DurableRuns;
import dev.warren.worker.slot.JobRunner;
import dev.warren.worker.slot.LostAttempts;
import dev.warren.worker.slot.MaxTasks;
import dev.warren.worker.slot.Revocations;
import dev.warren.worker.slot.RunningTasks;
import dev.warren.worker.slot.SlotPool;
import dev.warren.worker.slot.SlotThreads;
import dev.warren.worker.slot.TaskReporter;
import dev.warren.worker.slot.TaskRunner;
import java.util.concurrent.ThreadFactory;

/**
 * The parts that run tasks.
 *
 * @param revocations the tasks that must not run
 */
record SlotParts(
    SlotThreads threads,
    TaskRunner runner,
    SlotPool slots,
    Revocations revocations,
    TaskRegistry registry,
    TaskExecutor executor,
    DurableRuns durable,
    Batches batches,
    JobRunner jobs,
    TaskReporter reports,
    MaxTasks limit) {

  RunningTasks running() {
    return jobs.running();
  }

  /**
   * @param factory creates the slots' threads
   * @param beforeLast called before the last task begins, if the worker has a limit of tasks
   */
  static SlotParts assemble(
      WorkerContext context,
      SettlementParts settle,
      TaskEvents events,
      TaskRegistry registry,
      TaskExecutor executor,
      ThreadFactory factory,
      Runnable beforeLast) {
    SlotThreads threads = new SlotThreads(context.properties().concurrency(), factory);
    Revocations revocations = new Revocations();
    LostAttempts lostAttempts =
        new LostAttempts(
            context.properties().maxLostAttempts(),
            settle.republisher(),
            context.broker(),
            settle.renewals()::recordStart);
    lostAttempts.exempt(registry::isDurable);
    DurableRuns durable =
        new DurableRuns(
            registry,
            new StepClient(context.broker(), context.wire(), context.timer()),
            context.wire(),
            context.telemetry(),
            settle.settlement(),
            lostAttempts,
            context.properties(),
            context.clock());
    Batches batches =
        new Batches(
            registry,
            executor,
            threads,
            context.timer(),
            context.clock(),
            context.broker().isStepped());
    DeclaredLimits limits =
        new DeclaredLimits(
            context.broker(),
            context.wire().payloads(),
            settle.replies(),
            settle.republisher(),
            settle.settlement());
    JobRunner jobs = new JobRunner(registry, executor, revocations, threads, batches);
    MaxTasks limit = new MaxTasks(context.properties().maxTasks(), beforeLast);
    TaskReporter reports =
        new TaskReporter(settle.replies(), events, executor, registry, context.telemetry());
    TaskRunner runner =
        new TaskRunner(
            registry,
            jobs,
            new TaskRunner.Reservations(settle.chords(), limit, durable, limits),
            settle.settlement(),
            reports,
            context.clock());
    SlotPool slots =
        new SlotPool(
            threads,
            context.queues(),
            lostAttempts,
            new AdmissionPolicy(context.wire(), revocations, lostAttempts, context.clock()),
            runner,
            settle.settlement());
    return new SlotParts(
        threads,
        runner,
        slots,
        revocations,
        registry,
        executor,
        durable,
        batches,
        jobs,
        reports,
        limit);
  }
}
