package dev.warren.worker.slot;

import dev.warren.telemetry.WarrenTelemetry;
import dev.warren.wire.ChordMessage;
import dev.warren.wire.ChunkMessage;
import dev.warren.wire.TaskMessage;
import dev.warren.wire.Turn;
import dev.warren.wire.WireFormat;
import dev.warren.worker.execute.ChunkRecovery;
import dev.warren.worker.execute.Outcome;
import dev.warren.worker.execute.ProgressReports;
import dev.warren.worker.execute.StepLine;
import dev.warren.worker.execute.StepRun;
import dev.warren.worker.execute.TaskExecutor;
import dev.warren.worker.execute.TaskLogContext;
import dev.warren.worker.execute.TaskRegistry;
import dev.warren.worker.settle.Chords;
import dev.warren.worker.settle.DeclaredLimits;
import dev.warren.worker.settle.Delivery;
import dev.warren.worker.settle.Settlement;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs admitted tasks, each in the calling slot's thread. Thread-safe.
 *
 * <p>Before a run, this class makes three reservations, in this order. A chord's callback needs its
 * results. The task needs a place within the limits of its name. The worker needs to be below its
 * own limit of tasks. A task that does not get all three is deferred or requeued. A task that its
 * store has to grant then needs its claim.
 */
public final class TaskRunner {

  private static final Logger log = LoggerFactory.getLogger(TaskRunner.class);

  private final TaskRegistry registry;
  private final TaskExecutor executor;
  private final Revocations revocations;
  private final Chords chords;
  private final DurableRuns durable;
  private final Batches batches;
  private final DeclaredLimits declared;
  private final Settlement settlement;
  private final TaskReporter reports;
  private final MaxTasks limit;
  private final SlotThreads threads;
  private final Clock clock;
  private final Map<Thread, Delivery> running = new ConcurrentHashMap<>();
  private final EarlierRuns earlierRuns = new EarlierRuns(running.values());

  /** What gives up each stored chunk that runs, in place of a plain requeue. */
  private final Map<Delivery, Runnable> chunkRequeues = new ConcurrentHashMap<>();

  @SuppressWarnings("ThreadLocalUsage") // of this worker's slots
  private final ThreadLocal<SlotNumbers.@Nullable Held> holding = new ThreadLocal<>();

  private volatile LongConsumer listener = nanos -> {};
  private volatile BiFunction<TaskMessage, Supplier<Outcome>, Outcome> around =
      (task, run) -> run.get();

  /** What a task must get before it runs, beside a place within the limits of its name. */
  public record Reservations(
      Chords chords,
      MaxTasks limit,
      DurableRuns durable,
      Batches batches,
      DeclaredLimits declared) {}

  public TaskRunner(
      TaskRegistry registry,
      TaskExecutor executor,
      Revocations revocations,
      Reservations reservations,
      Settlement settlement,
      TaskReporter reports,
      SlotThreads threads,
      Clock clock) {
    this.registry = registry;
    this.executor = executor;
    this.revocations = revocations;
    this.chords = reservations.chords();
    this.durable = reservations.durable();
    this.batches = reservations.batches();
    this.declared = reservations.declared();
    this.settlement = settlement;
    this.reports = reports;
    this.limit = reservations.limit();
    this.threads = threads;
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
    around = runs;
  }

  /** The deliveries of the running tasks. */
  public List<Delivery> running() {
    return List.copyOf(running.values());
  }

  /** The thread of the slot that runs a task; null if the task does not run here. */
  public @Nullable Thread threadOf(String id) {
    return running.entrySet().stream()
        .filter(one -> id.equals(WireFormat.taskId(one.getValue().message())))
        .map(Map.Entry::getKey)
        .findAny()
        .orElse(null);
  }

  /** Changes the number of slots. A slot with a task ends after that task. */
  void resize(int slots) {
    threads.resize(slots);
    executor.resize(threads.regular());
  }

  /** Reports that a slot has read the task's message. */
  void received(Delivery delivery, TaskMessage task) {
    if (!ChordMessage.is(task)) { // a chord is read repeatedly, and reported when it is called
      reports.received(delivery, task);
    }
  }

  /** Reports that a worker was lost with a task, which runs again. */
  void lost(Delivery delivery) {
    if (!delivery.isExcused()) {
      reports.lost(delivery);
    }
  }

  /** As {@link DurableRuns#hasSucceeded}. */
  CompletableFuture<Boolean> hasSucceeded(Delivery delivery) {
    return durable.hasSucceeded(delivery);
  }

  /**
   * Settles a task that has expired or was revoked before it began. A durable one may need an undo
   * replay first.
   */
  void endUnrun(Delivery delivery, TaskMessage task, Outcome outcome) {
    chords.endedUncalled(delivery, task);
    if (outcome.kind() == Outcome.Kind.EXPIRED && durable.mustClaim(delivery, task)) {
      delivery.claims(); // by the reply's ticket, the store tells a duplicate from a redelivery
    }
    if (outcome.kind() != Outcome.Kind.REVOKED || !durable.mayHaveSteps(task)) {
      settlement.settle(delivery, task, outcome, null);
      return;
    }
    try (SlotNumbers.Held held = threads.take(1, () -> false)) {
      holding.set(held);
      claimAndBegin(delivery, task, true);
    } catch (InterruptedException e) { // the worker stops
      settlement.requeue(delivery);
    }
  }

  /** Fails a task that was lost too often, unless a run that was cut off has replied. Blocks. */
  void endLost(Delivery delivery, TaskMessage task) {
    if (durable.isStale(delivery, task)) {
      dropRedelivery(delivery);
    } else {
      settlement.workerLost(delivery, task);
    }
  }

  static void dropRedelivery(Delivery delivery) {
    log.info(
        "a run of task {} {} has ended, so its redelivery is dropped",
        WireFormat.taskName(delivery.message()),
        WireFormat.taskId(delivery.message()));
    delivery.ack();
  }

  /** Runs a task and settles its delivery. Blocks until the task has ended. */
  void run(Delivery delivery, TaskMessage task) {
    TaskMessage called = chords.resolve(delivery, task);
    if (called == null) {
      return; // settled, or deferred until more results are there
    }
    if (ChordMessage.is(task)) {
      reports.received(delivery, called);
    }
    if (!declared.areHeld(delivery, called, registry.turnRule(called))) {
      return;
    }
    if (batches.gathers(called)) {
      batches.begin(() -> runApart(delivery, called));
      return;
    }
    try (SlotNumbers.Held held =
        threads.take(registry.slotsOf(called), () -> revocations.isRevoked(called))) {
      holding.set(held);
      reserve(delivery, called);
    } catch (InterruptedException e) { // the worker stops
      settlement.requeue(delivery);
    }
  }

  private void runApart(Delivery delivery, TaskMessage task) {
    try {
      reserve(delivery, task);
    } catch (Throwable e) {
      log.error("failed to handle a delivery", e);
      settlement.failed(delivery, e);
    } finally {
      TaskLogContext.clear();
    }
  }

  private void reserve(Delivery delivery, TaskMessage called) {
    if (durable.isCopyOfSuccess(delivery)) {
      dropRedelivery(delivery);
      return;
    }
    Duration wait = registry.acquirePermit(called);
    if (wait != null) {
      settlement.delayFor(delivery, called, wait);
      return;
    }
    try {
      if (limit.begin()) {
        begin(delivery, called);
      } else {
        settlement.requeue(delivery);
      }
    } finally {
      registry.releasePermit(called);
    }
  }

  private void begin(Delivery delivery, TaskMessage task) {
    TaskLogContext.put(task, delivery.queue());
    // A claim would tell the store that a task runs which this worker only puts off.
    if (!durable.mustClaim(delivery, task) || !registry.knows(task)) {
      begin(delivery, task, registry.knows(task) ? durable.unclaimed(delivery, task) : null);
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
      dropRedelivery(held);
    } else {
      settlement.requeueLater(held); // the pause lets the store read that run's reply
    }
  }

  private void claimAndBegin(Delivery delivery, TaskMessage task, boolean isRevoked) {
    StepRun steps = durable.claim(delivery, task, isRevoked);
    if (steps != null) {
      begin(delivery, durable.counted(task, steps), steps);
    }
  }

  private void begin(Delivery delivery, TaskMessage task, @Nullable StepRun steps) {
    try (WarrenTelemetry.Attempt attempt = reports.begin(delivery, task)) {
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
    AtomicBoolean settled = new AtomicBoolean();
    Consumer<Outcome> settle =
        ofTheCode -> {
          Outcome outcome = steps == null ? ofTheCode : steps.ended(ofTheCode);
          TaskReporter.ended(attempt, outcome);
          settlement.settle(delivery, task, outcome, startedAt);
        };
    Outcome outcome =
        steps == null
            ? execute(delivery, task, startedAt, settled, settle)
            : StepLine.during(steps, () -> execute(delivery, task, startedAt, settled, settle));
    if (settled.compareAndSet(false, true)) {
      settle.accept(outcome);
    } else {
      threads.recovered();
      log.info("task {} {} was stuck and has ended", task.task(), task.id());
    }
  }

  /**
   * @param settled set when the task is settled: at its end, or earlier if the task is stuck
   */
  private Outcome execute(
      Delivery delivery,
      TaskMessage task,
      Instant startedAt,
      AtomicBoolean settled,
      Consumer<Outcome> settle) {
    delivery.begins(startedAt);
    running.put(Thread.currentThread(), delivery);
    long began = System.nanoTime();
    ProgressReports progress = reports.progressOf(delivery, task, startedAt);
    SlotNumbers.Held held = holding.get();
    Consumer<Outcome> stuck =
        outcome -> {
          if (settled.compareAndSet(false, true)) {
            progress.close();
            Objects.requireNonNull(held).close();
            threads.stuck();
            settle.accept(outcome);
          }
        };
    if (ChunkMessage.is(task.task()) && StepLine.current() instanceof StepRun chunk) {
      chunkRequeues.put(delivery, () -> requeueUnfinished(delivery, task, chunk, stuck));
    }
    try {
      if (StepLine.current() instanceof StepRun run && run.isUndoReplay()) {
        return around.apply(task, () -> executor.run(task, () -> false, progress, stuck));
      }
      return around.apply(
          task,
          () ->
              revocations.run(
                  task,
                  revoked ->
                      batches.gathers(task)
                          ? batches.join(delivery, task)
                          : executor.run(task, revoked, progress, stuck)));
    } finally {
      progress.close();
      earlierRuns.ended(delivery);
      running.remove(Thread.currentThread());
      chunkRequeues.remove(delivery);
      listener.accept(System.nanoTime() - began);
    }
  }

  /**
   * Interrupts the running tasks, and waits for them to end. They count as abandoned, not as
   * failed.
   */
  public void interrupt(Duration grace) throws InterruptedException {
    executor.stopping();
    try {
      threads.interrupt(grace);
    } finally {
      batches.abandonWaiting();
    }
  }

  /** Lets the open batches run, because no more calls will come. */
  void closeBatches() {
    batches.waitNoMore();
  }

  /**
   * Requeues the tasks that ignore their interrupt. The connection can then close gracefully, and
   * no task is charged with a lost attempt.
   */
  public void requeueRunning() {
    running().forEach(one -> chunkRequeues.getOrDefault(one, () -> settlement.requeue(one)).run());
  }

  private void requeueUnfinished(
      Delivery delivery, TaskMessage chunk, StepRun steps, Consumer<Outcome> stuck) {
    Outcome outcome = ChunkRecovery.withFinishedItems(steps, chunk, Outcome.abandoned());
    if (outcome.value() == null) {
      settlement.requeue(delivery);
    } else {
      stuck.accept(outcome);
    }
  }

  /**
   * Abandons tasks that called {@code System.exit}: that call waits for the worker to stop, and the
   * worker would wait for the task. The broker redelivers them and counts a lost attempt.
   */
  public void abandonExiting() {
    running.forEach(
        (thread, delivery) -> {
          if (isExiting(thread)) {
            log.warn(
                "task {} called System.exit, which ends this worker",
                WireFormat.taskId(delivery.message()));
            delivery.abandon();
          }
        });
  }

  private static boolean isExiting(Thread thread) {
    for (StackTraceElement frame : thread.getStackTrace()) {
      if (frame.getClassName().equals(Runtime.class.getName())
          && frame.getMethodName().equals("exit")) {
        return true;
      }
    }
    return false;
  }
}
