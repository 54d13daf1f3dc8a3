package dev.warren.worker.slot;

import dev.warren.telemetry.WarrenTelemetry;
import dev.warren.wire.ChordMessage;
import dev.warren.wire.ChunkMessage;
import dev.warren.wire.RetryBudget;
import dev.warren.wire.TaskMessage;
import dev.warren.wire.Turn;
import dev.warren.wire.WireFormat;
import dev.warren.worker.execute.Outcome;
import dev.warren.worker.execute.ProgressReports;
import dev.warren.worker.execute.StepLine;
import dev.warren.worker.execute.StepRun;
import dev.warren.worker.execute.TaskLogContext;
import dev.warren.worker.execute.TaskRegistry;
import dev.warren.worker.settle.Chords;
import dev.warren.worker.settle.DeclaredLimits;
import dev.warren.worker.settle.Delivery;
import dev.warren.worker.settle.Settlement;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Hands admitted deliveries to the {@link JobRunner}, and settles them. Thread-safe.
 *
 * <p>Before a run, this class makes three reservations, in this order. A chord's callback needs its
 * results. The task needs a place within the limits of its name. The worker needs to be below its
 * own limit of tasks. A task that does not get all three is deferred or requeued. A task that its
 * store has to grant then needs its claim.
 */
public final class TaskRunner {

  private static final Logger log = LoggerFactory.getLogger(TaskRunner.class);

  private final TaskRegistry registry;
  private final JobRunner jobs;
  private final Chords chords;
  private final TaskClaims claims;
  private final DeclaredLimits declared;
  private final Settlement settlement;
  private final TaskReporter reports;
  private final MaxTasks limit;
  private final Clock clock;
  private final RunningTasks running;
  private final EarlierRuns earlierRuns;

  /** The deliveries whose tasks still run, but have their outcomes. */
  private final Set<Delivery> endedEarly = ConcurrentHashMap.newKeySet();

  private volatile LongConsumer listener = nanos -> {};

  /** What a task must get before it runs, beside a place within the limits of its name. */
  public record Reservations(
      Chords chords, MaxTasks limit, TaskClaims claims, DeclaredLimits declared) {}

  public TaskRunner(
      TaskRegistry registry,
      JobRunner jobs,
      Reservations reservations,
      Settlement settlement,
      TaskReporter reports,
      Clock clock) {
    this.registry = registry;
    this.jobs = jobs;
    this.running = jobs.running();
    this.earlierRuns = new EarlierRuns(running);
    this.chords = reservations.chords();
    this.claims = reservations.claims();

    this.declared = reservations.declared();
    this.settlement = settlement;
    this.reports = reports;
    this.limit = reservations.limit();

    this.clock = clock;
  }

  /**
   * Sets the listener for the run time of each task, in nanoseconds. The listener runs in the
   * slots' threads and must not block.
   */
  public void onRun(LongConsumer nanos) {
    listener = nanos;
  }

  /** Sets what surrounds each run on its slot's thread, and may change its outcome. */
  public void surround(BiFunction<TaskMessage, Supplier<Outcome>, Outcome> runs) {
    jobs.surround(runs);
  }

  /** Changes the number of slots. A slot with a task ends after that task. */
  void resize(int slots) {
    jobs.resize(slots);
  }

  /** Reports that a slot has read the task's message. */
  void received(Delivery delivery, TaskMessage task) {
    if (!ChordMessage.is(task)) { // a chord is read repeatedly, and reported when it is called
      reports.received(delivery.queue(), task, delivery.message().headers());
    }
  }

  /** Reports that a worker was lost with a task, which runs again. */
  void lost(Delivery delivery) {
    if (!delivery.isExcused()) {
      reports.lost(delivery);
    }
  }

  /**
   * Settles a task that has expired or was revoked before it began. A durable one may need an undo
   * replay first.
   */
  void endUnrun(Delivery delivery, TaskMessage task, Outcome outcome) {
    chords.endedUncalled(delivery, task);
    if (outcome.kind() == Outcome.Kind.EXPIRED && claims.mustClaim(delivery, task)) {
      delivery.claims(); // by the reply's ticket, the store tells a duplicate from a redelivery
    }
    if (outcome.kind() != Outcome.Kind.REVOKED || !claims.mayHaveSteps(task)) {
      settlement.settle(delivery, task, outcome, null);
      return;
    }
    if (!jobs.inSlots(1, () -> false, () -> claimAndBegin(delivery, task, true))) {
      settlement.requeue(delivery);
    }
  }

  /** Runs a task and settles its delivery. Blocks until the task has ended. */
  void run(Delivery delivery, TaskMessage task) {
    TaskMessage called = chords.resolve(delivery, RetryBudget.ensured(task));
    if (called == null) {
      return; // settled, or deferred until more results are there
    }
    if (ChordMessage.is(task)) {
      reports.received(delivery.queue(), called, delivery.message().headers());
    }
    boolean isGivenBack = !ChunkMessage.isStored(called) && registry.apart(called) != null;
    if (isGivenBack || declared.areHeld(delivery, called, registry.turnRule(called))) {
      jobs.run(new DeliveredJob(delivery, called));
    }
  }

  private final class DeliveredJob implements Job {
    private final Delivery delivery;
    private final TaskMessage task;

    DeliveredJob(Delivery delivery, TaskMessage task) {
      this.delivery = delivery;
      this.task = task;
    }

    @Override
    public TaskMessage task() {
      return task;
    }

    @Override
    public void begin() {
      if (limit.begin()) {
        TaskRunner.this.begin(delivery, task);
      } else {
        giveBack();
      }
    }

    @Override
    public void defer(Duration wait) {
      settlement.delayFor(delivery, task, wait);
    }

    @Override
    public void giveBack() {
      settlement.requeue(delivery);
    }

    @Override
    public void failed(Throwable fault) {
      settlement.failed(delivery, fault);
    }
  }

  private void begin(Delivery delivery, TaskMessage task) {
    TaskLogContext.put(task, delivery.queue());
    if (registry.isOfAnotherStore(task, delivery.message())) {
      String why =
          "only other applications saw this call of '%s'; give each application its own queues";
      endUnrun(delivery, task, Outcome.unknownTask(why.formatted(ChunkMessage.called(task))));
      return;
    }
    // A claim would tell the store that a task runs which this worker only puts off.

    if (!claims.mustClaim(delivery, task) || !registry.knows(task)) {
      begin(delivery, task, registry.knows(task) ? claims.unclaimed(delivery, task) : null);
    } else {
      claimAndBegin(delivery, task, false);
    }
  }

  /**
   * Holds the delivery of a task until its run here from before a lost channel is settled, so that
   * no worker begins it, or ends it and frees its key. Returns whether it does.
   */
  boolean holdBehindEarlierRun(Delivery delivery) {
    Map<String, @Nullable Object> headers = delivery.message().headers();
    String id = WireFormat.taskId(delivery.message());
    if (id == null
        || !(headers.containsKey(Turn.HEADER) || headers.containsKey(WireFormat.COUNTED_AT))) {
      return false;
    }
    Delivery earlier = earlierRuns.take(id);
    if (earlier == null) {
      return false;
    }
    log.info(
        "task {} {} still runs here or has just ended, so its redelivery waits",
        WireFormat.taskName(earlier.message()),
        id);
    var unused = earlier.done().thenRun(() -> release(delivery, earlier));
    return true;
  }

  private void release(Delivery held, Delivery earlier) {
    if (!held.isOpen()) {
      held.abandon();
    } else if (EarlierRuns.hasAnswered(earlier, held)) {
      log.info(
          "a run of task {} {} has ended, so its redelivery is dropped",
          held.taskName(),
          held.taskId());
      held.ack();
    } else {
      settlement.requeueLater(held); // the pause lets the store read that run's reply
    }
  }

  private void claimAndBegin(Delivery delivery, TaskMessage task, boolean isRevoked) {
    StepRun steps = claims.claim(delivery, task, isRevoked);
    if (steps != null) {
      begin(delivery, steps.counted(task), steps);
    }
  }

  private void begin(Delivery delivery, TaskMessage task, @Nullable StepRun steps) {
    try (WarrenTelemetry.Attempt attempt =
        reports.begin(delivery.queue(), task, delivery.message().body().length, delivery.tag())) {
      run(delivery, attempt.trace(task), attempt, steps);
    }
  }

  private void run(
      Delivery delivery,
      TaskMessage task,
      WarrenTelemetry.Attempt attempt,
      @Nullable StepRun steps) {
    Instant startedAt = clock.instant();
    reports.started(delivery, task, startedAt);

    Consumer<Outcome> settle =
        ofTheCode -> {
          Outcome outcome = steps == null ? ofTheCode : steps.ended(ofTheCode);
          TaskReporter.ended(attempt, outcome);
          settlement.settle(delivery, task, outcome, startedAt);
        };
    if (steps != null) {
      delivery.onDoubt(() -> stopIfSuperseded(delivery, task, steps));
    }
    Outcome outcome =
        steps == null
            ? execute(delivery, task, startedAt, settle)
            : StepLine.during(steps, () -> execute(delivery, task, startedAt, settle));
    if (outcome != null) {
      settle.accept(outcome);
    }
  }

  private void stopIfSuperseded(Delivery delivery, TaskMessage task, StepRun steps) {
    if (claims.isSuperseded(delivery, steps)) {
      log.info("task {} {} has gone to another run; interrupting this one", task.task(), task.id());
      jobs.revocations().interrupt(task);
    }
  }

  /** Returns null if the task was stuck, and is settled. */
  private @Nullable Outcome execute(
      Delivery delivery, TaskMessage task, Instant startedAt, Consumer<Outcome> settle) {
    delivery.begins(startedAt);
    running.begin(delivery);
    long began = System.nanoTime();
    ProgressReports progress = reports.progressOf(delivery, task, startedAt);
    try {
      return jobs.attempt(
          task,
          new JobRunner.Listener(
              progress,
              () ->
                  new Batches.Arrival(
                      delivery.message().body().length,
                      delivery.isLastAttempt(),
                      delivery.isDue() ? delivery.queue() : null),
              cut -> reports.cut(delivery, task, cut),
              outcome -> {
                progress.close();
                endedEarly.add(delivery);
                settle.accept(outcome);
              }));
    } finally {
      progress.close();
      earlierRuns.ended(delivery);
      running.end();
      endedEarly.remove(delivery);
      listener.accept(System.nanoTime() - began);
    }
  }

  /**
   * Interrupts the running tasks, and waits for them to end. They count as abandoned, not as
   * failed.
   */
  public void interrupt(Duration grace) throws InterruptedException {
    jobs.interrupt(grace);
  }

  /** Lets the open batches run, because no more calls will come. */
  void closeBatches() {
    jobs.closeBatches();
  }

  /**
   * Requeues the tasks that ignore their interrupt. The connection can then close gracefully, and
   * no task is charged with a lost attempt.
   */
  public void requeueRunning() {
    jobs.abandonChunks();
    running.deliveries().stream()
        .filter(one -> !endedEarly.contains(one))
        .forEach(settlement::requeue);
  }
}
