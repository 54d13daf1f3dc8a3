package dev.warren.worker.runtime;

import dev.warren.client.stored.StepClient;
import dev.warren.worker.event.TaskEvents;
import dev.warren.worker.execute.TaskExecutor;
import dev.warren.worker.execute.TaskRegistry;
import dev.warren.worker.settle.DeclaredLimits;
import dev.warren.worker.settle.PauseDetector;
import dev.warren.worker.slot.AdmissionPolicy;
import dev.warren.worker.slot.Batches;
import dev.warren.worker.slot.ClaimWatch;
import dev.warren.worker.slot.JobRunner;
import dev.warren.worker.slot.LostAttempts;
import dev.warren.worker.slot.MaxTasks;
import dev.warren.worker.slot.Revocations;
import dev.warren.worker.slot.RunningTasks;
import dev.warren.worker.slot.SlotPool;
import dev.warren.worker.slot.SlotThreads;
import dev.warren.worker.slot.TaskClaims;
import dev.warren.worker.slot.TaskReporter;
import dev.warren.worker.slot.TaskRunner;
import java.time.Duration;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;

/** The parts that run tasks. */
record SlotParts(
    TaskRunner runner,
    SlotPool slots,
    TaskClaims claims,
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
    TaskClaims claims =
        new TaskClaims(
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
            new TaskRunner.Reservations(settle.chords(), limit, claims, limits),
            settle.settlement(),
            reports,
            context.clock());
    PauseDetector pauses = new PauseDetector(System::nanoTime);
    every(context, PauseDetector.PERIOD, pauses::tick);
    every(context, Duration.ofSeconds(1), new ClaimWatch(jobs.running(), pauses)::tick);
    SlotPool slots =
        new SlotPool(
            threads,
            context.queues(),
            lostAttempts,
            new AdmissionPolicy(context.wire(), revocations, lostAttempts, context.clock()),
            runner,
            settle.settlement(),
            pauses);
    return new SlotParts(runner, slots, claims, jobs, reports, limit);
  }

  private static void every(WorkerContext context, Duration period, Runnable job) {
    long millis = period.toMillis();
    var unused = context.timer().scheduleWithFixedDelay(job, millis, millis, TimeUnit.MILLISECONDS);
  }
}
