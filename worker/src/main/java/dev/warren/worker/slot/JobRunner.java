package dev.warren.worker.slot;

import dev.warren.Progress;
import dev.warren.wire.ChunkMessage;
import dev.warren.wire.ChunkReport;
import dev.warren.wire.TaskMessage;
import dev.warren.worker.execute.ChunkOutcome;
import dev.warren.worker.execute.ChunkRun;
import dev.warren.worker.execute.Outcome;
import dev.warren.worker.execute.StepLine;
import dev.warren.worker.execute.TaskExecutor;
import dev.warren.worker.execute.TaskLogContext;
import dev.warren.worker.execute.TaskRegistry;
import java.time.Duration;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BiFunction;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs jobs in slots, whatever their source. It gives a job its slots and a place within the limits
 * of its name. It then runs one attempt, alone or in a batch, and lets a cancel interrupt it.
 * Thread-safe.
 */
public final class JobRunner {
  /**
   * What a source hears of one attempt.
   *
   * @param arrival what a batch has to know of the task
   * @param whenCut gets how far a pool's chunk is at the end of its slice; must not block
   * @param whenStuck gets the outcome of a task that ignores its interrupt, on another thread
   */
  public record Listener(
      Consumer<Progress> progress,
      Supplier<Batches.Arrival> arrival,
      Consumer<ChunkOutcome> whenCut,
      Consumer<Outcome> whenStuck) {}

  private static final Logger log = LoggerFactory.getLogger(JobRunner.class);

  private final TaskRegistry registry;
  private final TaskExecutor executor;
  private final Revocations revocations;
  private final SlotThreads threads;
  private final Batches batches;
  private final RunningTasks running = new RunningTasks();

  @SuppressWarnings("ThreadLocalUsage") // of this worker's slots
  private final ThreadLocal<SlotNumbers.@Nullable Held> holding = new ThreadLocal<>();

  /** What ends each running chunk early, with the values that it has. */
  private final Set<Consumer<Outcome>> runningChunks = ConcurrentHashMap.newKeySet();

  private volatile BiFunction<TaskMessage, Supplier<Outcome>, Outcome> around =
      (task, run) -> run.get();

  public JobRunner(
      TaskRegistry registry,
      TaskExecutor executor,
      Revocations revocations,
      SlotThreads threads,
      Batches batches) {
    this.registry = registry;
    this.executor = executor;
    this.revocations = revocations;
    this.threads = threads;
    this.batches = batches;
  }

  public TaskRegistry registry() {
    return registry;
  }

  public TaskExecutor executor() {
    return executor;
  }

  public Revocations revocations() {
    return revocations;
  }

  public SlotThreads threads() {
    return threads;
  }

  public Batches batches() {
    return batches;
  }

  /** Sets what surrounds each run on its slot's thread, and may change its outcome. */
  public void surround(BiFunction<TaskMessage, Supplier<Outcome>, Outcome> runs) {
    around = runs;
  }

  /** Returns where sources note the tasks that they run. */
  public RunningTasks running() {
    return running;
  }

  /** Changes the number of slots. A slot with a task ends after that task. */
  public void resize(int slots) {
    threads.resize(slots);
    executor.resize(threads.regular());
  }

  /** Runs a job in the calling slot. A call of a batched task waits on a thread of its own. */
  public void run(Job job) {
    TaskMessage task = job.task();
    if (batches.gathers(task)) {
      batches.begin(() -> reserveApart(job));
    } else if (!inSlots(
        registry.slotsOf(task), () -> revocations.isRevoked(task), () -> reserve(job))) {
      job.giveBack();
    }
  }

  /** Runs work with so many slots. Returns false if the worker stops before it has them. */
  boolean inSlots(int count, BooleanSupplier isRevoked, Runnable work) {
    try (SlotNumbers.Held held = threads.take(count, isRevoked)) {
      holding.set(held);
      work.run();
      return true;
    } catch (InterruptedException e) {
      return false;
    }
  }

  private void reserveApart(Job job) {
    try {
      reserve(job);
    } catch (Throwable e) {
      log.error("failed to handle a task", e);
      job.failed(e);
    } finally {
      TaskLogContext.clear();
    }
  }

  private void reserve(Job job) {
    TaskMessage task = job.task();
    if (registry.apart(task) != null) { // it runs nothing
      job.begin();
      return;
    }
    Duration wait = registry.acquirePermit(task);
    if (wait != null) {
      job.defer(wait);
      return;
    }
    try {
      job.begin();
    } finally {
      registry.releasePermit(task);
    }
  }

  /**
   * Runs one attempt, and blocks until its thread is free again. The outcome of a pool's chunk has
   * a {@link ChunkOutcome}.
   *
   * @return null if the listener has got the outcome, because the task was stuck
   */
  public @Nullable Outcome attempt(TaskMessage task, Listener listener) {

    ChunkReport.Rest apart = registry.apart(task);
    if (apart != null) {
      return forSender(task, ChunkOutcome.refusing(apart, registry.wire()));
    }
    ChunkRun chunk = chunkRun(task, listener);
    SlotNumbers.Held held = holding.get();
    AtomicBoolean isOver = new AtomicBoolean();
    Consumer<Outcome> stuck =
        outcome -> {
          if (isOver.compareAndSet(false, true)) {
            Objects.requireNonNull(held).close();
            threads.stuck();
            listener.whenStuck.accept(
                chunk == null ? outcome : forSender(task, chunk.outcome(outcome)));
          }
        };
    if (chunk != null) {
      runningChunks.add(stuck);
    }
    Outcome outcome;
    try {
      outcome = around.apply(task, () -> execute(task, listener, stuck, chunk));
    } finally {
      runningChunks.remove(stuck);
    }
    if (isOver.compareAndSet(false, true)) {
      return outcome;
    }
    threads.recovered();
    log.info("task {} {} was stuck and has ended", ChunkMessage.called(task), task.id());
    return null;
  }

  private @Nullable ChunkRun chunkRun(TaskMessage task, Listener listener) {
    if (!ChunkMessage.isItemized(task)) {
      return null;
    }
    return new ChunkRun(
        registry.wire(), ChunkMessage.isStored(task) ? cut -> {} : listener.whenCut);
  }

  private Outcome execute(
      TaskMessage task, Listener listener, Consumer<Outcome> stuck, @Nullable ChunkRun chunk) {
    StepLine line = StepLine.current();
    if (line != null && line.isUndoReplay()) {
      return executor.run(task, () -> false, listener.progress, stuck);
    }
    Outcome outcome =
        revocations.run(
            task,
            revoked ->
                batches.gathers(task)
                    ? batches.join(listener.arrival.get(), task)
                    : executor.run(task, revoked, listener.progress, stuck, chunk));
    if (outcome.kind() == Outcome.Kind.REPLACED) {
      registry.keepApart(ChunkMessage.called(task));
    }
    return chunk == null ? outcome : forSender(task, chunk.outcome(outcome));
  }

  private static Outcome forSender(TaskMessage task, Outcome outcome) {
    return ChunkMessage.isStored(task) && outcome.value() instanceof ChunkOutcome chunk
        ? chunk.forStore(ChunkMessage.items(task)).withLog(outcome.log())
        : outcome;
  }

  /** Lets the open batches run, because no more calls will come. */
  public void closeBatches() {
    batches.waitNoMore();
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

  /** Ends the chunks that ignore their interrupt, so that their finished items count. */
  public void abandonChunks() {
    runningChunks.forEach(end -> end.accept(Outcome.abandoned()));
  }
}
