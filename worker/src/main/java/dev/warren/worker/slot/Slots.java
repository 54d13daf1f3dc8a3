package dev.warren.worker.slot;

import dev.warren.Progress;
import dev.warren.wire.ChunkMessage;
import dev.warren.wire.ChunkReport;
import dev.warren.wire.LogLine;
import dev.warren.wire.TaskMessage;
import dev.warren.worker.WorkerProperties;
import dev.warren.worker.chunk.ChunkRun;
import dev.warren.worker.execute.TaskExecutor;
import dev.warren.worker.execute.TaskRegistry;
import dev.warren.worker.outcome.ChunkOutcome;
import dev.warren.worker.outcome.Outcome;
import dev.warren.worker.step.StepLine;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BiFunction;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The slots of a worker. A slot runs one attempt, alone or in a batch, and lets a cancel interrupt
 * it. Thread-safe.
 */
public final class Slots {
  /**
   * What the life cycle hears of one attempt.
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

  private static final Logger log = LoggerFactory.getLogger(Slots.class);

  private final TaskRegistry registry;
  private final TaskExecutor executor;
  private final Revocations revocations;
  private final SlotThreads threads;
  private final Batches batches;
  private final ScheduledExecutorService timer;
  private final Clock clock;

  @SuppressWarnings("ThreadLocalUsage") // of this worker's slots
  private final ThreadLocal<SlotNumbers.@Nullable Held> holding = new ThreadLocal<>();

  /** What ends each running chunk early, with the values that it has. */
  private final Set<Consumer<Outcome>> runningChunks = ConcurrentHashMap.newKeySet();

  private volatile BiFunction<TaskMessage, Supplier<Outcome>, Outcome> around =
      (task, run) -> run.get();

  /**
   * @param timer for short actions that call no broker
   */
  public Slots(
      TaskRegistry registry,
      TaskExecutor executor,
      Revocations revocations,
      WorkerProperties properties,
      ScheduledExecutorService timer,
      Clock clock) {
    this.registry = registry;
    this.executor = executor;
    this.revocations = revocations;
    this.threads = new SlotThreads(properties.concurrency(), properties.hasVirtualThreads());
    this.batches = new Batches(registry, executor, threads, timer, clock);
    this.timer = timer;
    this.clock = clock;
  }

  public ScheduledExecutorService timer() {
    return timer;
  }

  public Clock clock() {
    return clock;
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

  /**
   * Adds or removes slots, and returns their new number. A slot with a task ends after that task.
   *
   * @throws IllegalArgumentException if the worker cannot have that number
   */
  public synchronized int resize(int more) {
    long count = (long) threads.count() + more;
    if (count < 1 || count - threads.numbers.spare() > WorkerProperties.MAX_SLOTS) {
      throw new IllegalArgumentException(
          "this worker can have 1 to %d slots; it has %d"
              .formatted(WorkerProperties.MAX_SLOTS, threads.count()));
    }
    threads.resize((int) count);
    executor.resize(threads.regular());
    return (int) count;
  }

  /** Runs work with so many slots. Returns false if the worker stops before it has them. */
  public boolean hold(int count, BooleanSupplier isRevoked, Runnable work) {
    try (SlotNumbers.Held held = threads.numbers.take(count, isRevoked)) {
      holding.set(held);
      work.run();
      return true;
    } catch (InterruptedException e) {
      return false;
    }
  }

  /**
   * Runs one attempt, and blocks until its thread is free again. The outcome of a pool's chunk is a
   * {@link ChunkOutcome}.
   *
   * @return null if the listener has got the outcome, because the task was stuck
   */
  public @Nullable Outcome attempt(TaskMessage task, Listener listener) {

    ChunkReport.Rest apart = registry.apart(task);
    if (apart != null) {
      return forSender(task, ChunkOutcome.refusing(apart, registry.wire()), List.of());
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
                chunk == null ? outcome : forSender(task, chunk.outcome(outcome), outcome.log()));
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
                    : executor.run(
                        task, new TaskExecutor.Controls(revoked, listener.progress, stuck), chunk));
    if (outcome instanceof Outcome.Replaced) {
      registry.keepApart(ChunkMessage.called(task));
    }
    return chunk == null ? outcome : forSender(task, chunk.outcome(outcome), outcome.log());
  }

  private static Outcome forSender(TaskMessage task, Outcome outcome, List<LogLine> lines) {
    return ChunkMessage.isStored(task) && outcome instanceof ChunkOutcome chunk
        ? chunk.forStore(ChunkMessage.items(task)).withLog(lines)
        : outcome;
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
