package dev.warren.worker.local;

import dev.warren.Progress;
import dev.warren.concurrent.Threads;
import dev.warren.time.Deadline;
import dev.warren.wire.ChunkMessage;
import dev.warren.wire.ChunkReport;
import dev.warren.wire.TaskMessage;
import dev.warren.wire.TurnRule;
import dev.warren.wire.codec.OneLine;
import dev.warren.worker.ConsumedQueue;
import dev.warren.worker.Isolation;
import dev.warren.worker.WorkerProperties;
import dev.warren.worker.execute.ChunkOutcome;
import dev.warren.worker.execute.Outcome;
import dev.warren.worker.execute.ProgressReports;
import dev.warren.worker.execute.TaskExecutor;
import dev.warren.worker.execute.TaskLogContext;
import dev.warren.worker.execute.TaskRegistry;
import dev.warren.worker.slot.Batches;
import dev.warren.worker.slot.Job;
import dev.warren.worker.slot.JobRunner;
import dev.warren.worker.slot.SlotThreads;
import dev.warren.worker.slot.SpareSlots;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A worker whose slots take their jobs from a {@link MemorySource}. Thread-safe.
 *
 * <ul>
 *   <li>W1: While one of its queues has a task, the slots are asked to take one, or all are busy. A
 *       slot that takes one asks for the next before it runs its own.
 *   <li>W2: Calls run together only if the last ones of their name were short, and no rule counts
 *       them one by one.
 * </ul>
 */
public final class MemoryWorker {
  private static final Logger log = LoggerFactory.getLogger(MemoryWorker.class);
  private static final Duration LENDING_CHECK = Duration.ofMillis(20);
  private static final Duration STOP_TIMEOUT = Duration.ofSeconds(5);
  private static final long POLL_MILLIS = 5;

  /** How long calls should run together, and the most of them. */
  private static final long RUN_NANOS = TimeUnit.MILLISECONDS.toNanos(2);

  private static final int MAX_TOGETHER = 512;

  private final MemorySource source;
  private final TaskQueues queues;
  private final TaskRegistry registry;
  private final WorkerProperties properties;
  private final ScheduledExecutorService timer = Threads.scheduler("warren-settlement");
  private final TaskExecutor executor;
  private final SlotThreads threads;
  private final Batches batches;
  private final JobRunner runner;
  private final LocalSettlement settlement;

  /** Each queue stands here as often as its weight says. */
  private final List<TaskQueue> turns = new ArrayList<>();

  private final AtomicInteger turn = new AtomicInteger();
  private final AtomicBoolean isAsked = new AtomicBoolean();
  private final AtomicBoolean isStopping = new AtomicBoolean();
  private final AtomicInteger gathered = new AtomicInteger();
  private final AtomicLong begun = new AtomicLong();
  private final Set<LocalJob> jobs = ConcurrentHashMap.newKeySet();
  private final Map<String, Integer> together = new ConcurrentHashMap<>(); // by the tasks' names
  private int slots; // used by the timer

  /**
   * @param executors creates the executor of the tasks, with a timer that this worker owns
   */
  public MemoryWorker(
      MemorySource source,
      TaskRegistry registry,
      WorkerProperties properties,
      Function<ScheduledExecutorService, TaskExecutor> executors) {
    this.source = source;
    this.queues = source.queues();
    this.registry = registry;
    this.properties = properties;
    this.slots = properties.concurrency();
    this.executor = executors.apply(timer);
    this.threads = new SlotThreads(slots, Threads.named("warren-slot"));
    this.batches = new Batches(registry, executor, threads, timer, Clock.systemUTC(), false);
    this.runner = new JobRunner(registry, executor, source.revocations(), threads, batches);
    this.settlement = new LocalSettlement(source, registry.wire(), properties);
    for (ConsumedQueue queue : properties.consumed(source.client().settings().defaultQueue())) {
      turns.addAll(Collections.nCopies(queue.weight(), queues.declare(queue.name())));
    }
  }

  /** Begins to take tasks. */
  public void start() {
    source.add(this);
    List<String> names = turns.stream().map(queue -> queue.name).distinct().toList();
    SpareSlots spare = new SpareSlots(threads, LENDING_CHECK, () -> names, this::resizeBy);
    long period = LENDING_CHECK.toMillis();
    var _ = timer.scheduleWithFixedDelay(spare::update, period, period, TimeUnit.MILLISECONDS);
    turns.stream().distinct().forEach(queue -> queue.workers.add(this));
    wake();
  }

  private void resizeBy(int change) {
    slots += change;
    runner.resize(slots);
  }

  int concurrency() {
    return properties.concurrency();
  }

  /** Returns whether the worker takes tasks now. */
  public boolean isReady() {
    return !isStopping.get() && threads.isWithinCap();
  }

  /** Lets the next free slot look at the queues. Never blocks. */
  void wake() {
    if (!isAsked.get() && isAsked.compareAndSet(false, true)) {
      try {
        threads.execute(this::takeNext);
      } catch (RejectedExecutionException stopped) {
        log.trace("Worker {} has stopped", properties.name());
      }
    }
  }

  private void takeNext() {
    isAsked.set(false);
    List<TaskQueue.Entry> run = List.of();
    for (int left = turns.size(); run.isEmpty() && left > 0 && !isStopping.get(); left--) {
      TaskQueue queue = turns.get(Math.floorMod(turn.getAndIncrement(), turns.size()));
      run = queues.take(queue, this::mayRunTogether, properties.concurrency());
    }
    if (run.isEmpty()) {
      return;
    }
    LocalJob job = new LocalJob(run);
    if (queues.hasWaiting(turns)) { // W1
      wake();
    }
    try {
      job.admit();
    } catch (Throwable e) {
      log.error("failed to handle a task", e);
      job.failed(e);
    } finally {
      TaskLogContext.clear();
    }
  }

  /** Runs under the lock of the queues. */
  private int mayRunTogether(TaskQueue.Entry first) {
    Integer maxTasks = properties.maxTasks();
    if (maxTasks != null && begun.get() >= maxTasks) {
      return 0;
    }
    if (batches.gathers(first.task())) {
      if (gathered.get() >= batches.wanted(properties.concurrency(), first.task().task())) {
        return 0; // each waiting call has a thread
      }
      gathered.incrementAndGet();
    }
    begun.incrementAndGet();
    return maxTasks == null && first.isPlain() ? together.getOrDefault(first.task().task(), 1) : 1;
  }

  /** A child that is replaced after so many tasks counts its runs. */
  private boolean mayCombine(String task) {
    return properties.child().maxTasks() == null && registry.isPlain(task);
  }

  /** Interrupts the cancelled calls that have begun together with others. */
  void interruptRevoked() {
    jobs.forEach(LocalJob::interruptIfRevoked);
  }

  /**
   * Takes no more tasks, and interrupts those that run after a time. Blocks until they have ended.
   */
  public void stop(Duration drain) {
    if (!isStopping.compareAndSet(false, true)) {
      return;
    }
    turns.forEach(queue -> queue.workers.remove(this));
    runner.closeBatches();
    try {
      for (Deadline end = Deadline.in(drain); !jobs.isEmpty() && !end.hasPassed(); ) {
        Thread.sleep(POLL_MILLIS);
      }
      runner.interrupt(STOP_TIMEOUT);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } finally {
      executor.close();
      timer.shutdownNow();
      source.remove(this);
    }
  }

  /** What a slot has taken: one task, or calls that run together. */
  private final class LocalJob implements Job {
    private final List<TaskQueue.Entry> entries;
    private final TaskQueue.Entry first;
    private final boolean isGathered;
    private volatile @Nullable CallRun calls; // written once, before the job runs

    LocalJob(List<TaskQueue.Entry> entries) {
      this.entries = entries;
      this.first = entries.get(0);
      this.isGathered = batches.gathers(first.task());
      jobs.add(this);
    }

    void admit() {
      List<TaskQueue.Entry> wanted = new ArrayList<>(entries.size());
      for (TaskQueue.Entry entry : entries) {
        Outcome refusal = refusal(entry.task());
        if (refusal == null) {
          wanted.add(entry);
        } else {
          settlement.settle(entry, refusal, null);
        }
      }
      if (wanted.isEmpty()) {
        ended();
        return;
      }
      if (first.isPlain() && registry.isPlain(first.task().task())) {
        calls = new CallRun(wanted, queues, settlement, registry.wire());
      } else {
        together.remove(first.task().task());
        if (entries.size() > 1) { // its rules have just changed
          queues.giveBack(wanted);
          ended();
          return;
        }
      }
      runner.run(this);
    }

    private @Nullable Outcome refusal(TaskMessage task) {
      if (task.expires() != null && !Instant.now().isBefore(task.expires())) {
        return Outcome.expired();
      }
      if (source.revocations().isRevoked(task.id())) {
        return Outcome.revoked();
      }
      TurnRule rule = registry.turnRule(task);
      if (rule != null && !rule.limits().isEmpty() && !ChunkMessage.is(task.task())) {
        return Outcome.limitNotHeld(
            "the task declares the limits %s, but only an engine keeps those; enqueue it as a stored task, or remove them"
                .formatted(rule.limits()),
            null);
      }
      // A child that is replaced after so many tasks must not run a chunk of more.
      return properties.child().maxTasks() != null && ChunkMessage.isItemized(task)
          ? ChunkOutcome.refusing(ChunkReport.Rest.ALWAYS_APART, registry.wire())
          : null;
    }

    @Override
    public TaskMessage task() {
      CallRun run = calls;
      return run == null ? first.task() : run.message();
    }

    @Override
    public void begin() {
      TaskMessage task = task().deliveredAs(first.queue().delivery);
      if (executor.isolation(task) == Isolation.THREAD) {
        TaskLogContext.put(task, first.queue().name);
      }
      Instant startedAt = Instant.now();
      long began = System.nanoTime();
      Outcome outcome;
      try (ProgressReports progress =
          new ProgressReports(
              this::progressed,
              System::nanoTime,
              (pause, action) -> {
                var _ = timer.schedule(action, pause.toNanos(), TimeUnit.NANOSECONDS);
              })) {
        outcome =
            runner.attempt(
                task,
                new JobRunner.Listener(
                    progress,
                    () -> new Batches.Arrival(first.bytes(), isLastAttempt(), null),
                    this::cut,
                    stuck -> settle(stuck, startedAt, began)));
      }
      if (outcome != null) {
        settle(outcome, startedAt, began);
      }
    }

    private boolean isLastAttempt() {
      return first.task().lostAttempts() >= properties.maxLostAttempts() - 1;
    }

    private void progressed(Progress progress) {
      CallRun run = calls;
      TaskQueue.Entry entry = run == null ? first : run.last();
      if (entry != null) {
        settlement.progressed(entry, progress);
      }
    }

    private void cut(ChunkOutcome chunk) {
      CallRun run = calls;
      if (run == null) {
        settlement.cut(first, chunk);
      } else {
        together.remove(first.task().task());
        run.cut(chunk);
        interruptIfRevoked();
      }
    }

    void interruptIfRevoked() {
      CallRun run = calls;
      TaskQueue.Entry last = run == null ? null : run.last();
      if (run != null && last != null && source.revocations().isRevoked(last.task().id())) {
        source.revocations().revoke(List.of(run.message().id()), true);
      }
    }

    private void settle(Outcome outcome, @Nullable Instant startedAt, long began) {
      long nanos = Math.max(1, System.nanoTime() - began);
      CallRun run = calls;
      if (run == null) {
        settlement.settle(first, outcome, startedAt);
      } else {
        int count = run.end(outcome);
        if (startedAt != null && mayCombine(first.task().task())) { // W2
          long fitting = Math.max(1, Math.min(MAX_TOGETHER, RUN_NANOS * count / nanos));
          together.put(first.task().task(), (int) fitting);
        }
      }
      ended();
    }

    @Override
    public void defer(Duration wait) {
      begun.decrementAndGet();
      queues.delay(first, wait);
      ended();
    }

    @Override
    public void giveBack() {
      settle(Outcome.abandoned(), null, 0);
    }

    @Override
    public void failed(Throwable fault) {
      if (jobs.contains(this)) {
        settle(
            Outcome.failedAs(fault.getClass().getSimpleName(), OneLine.of(fault.toString())),
            null,
            0);
      }
    }

    private void ended() {
      jobs.remove(this);
      queues.ended(first.queue());
      Integer maxTasks = properties.maxTasks();
      if (maxTasks != null && begun.get() >= maxTasks && jobs.isEmpty()) {
        Threads.named("warren-spent").newThread(() -> stop(properties.drainTimeout())).start();
      } else if (isGathered || maxTasks != null) {
        gathered.addAndGet(isGathered ? -1 : 0);
        wake();
      }
    }
  }
}
