package dev.warren.worker.local;

import dev.warren.wire.ChunkMessage;
import dev.warren.wire.ChunkReport;
import dev.warren.wire.ReplyMessage;
import dev.warren.wire.TaskMessage;
import dev.warren.wire.celery.Signature;
import dev.warren.worker.ConsumedQueue;
import dev.warren.worker.WorkerProperties;
import dev.warren.worker.job.JobLifecycle;
import dev.warren.worker.outcome.ChunkOutcome;
import dev.warren.worker.slot.Slots;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Gives the slots the tasks of queues in memory. Thread-safe; never blocks.
 *
 * <ul>
 *   <li>M1: While one of its queues has a task, the slots are asked to take one, or all are busy. A
 *       slot that takes one asks for the next before it runs its own.
 *   <li>M2: Calls run together only if the last ones of their name were short, and no rule or
 *       monitor counts them one by one.
 * </ul>
 */
public final class MemorySource {

  private static final Logger log = LoggerFactory.getLogger(MemorySource.class);

  /** How long calls should run together, and the most of them. */
  private static final long RUN_NANOS = TimeUnit.MILLISECONDS.toNanos(2);

  private static final int MAX_TOGETHER = 512;

  private final MemoryHub hub;
  private final TaskQueues queues;
  private final JobLifecycle lifecycle;
  private final Slots slots;
  private final WorkerProperties properties;
  private final boolean combines;
  private final AtomicInteger turn = new AtomicInteger();
  private final AtomicBoolean isAsked = new AtomicBoolean();
  private final AtomicInteger gathered = new AtomicInteger();
  private final AtomicInteger taken = new AtomicInteger();
  private final Set<CallRun> runs = ConcurrentHashMap.newKeySet();
  private final Map<String, Integer> together = new ConcurrentHashMap<>(); // by the tasks' names

  /**
   * Each queue stands here as often as its weight says. Written under this lock, as is the next.
   */
  private volatile List<TaskQueue> turns = List.of();

  private volatile boolean isManual;

  /**
   * @param isMonitored whether events, meters or spans count each task
   */
  public MemorySource(MemoryHub hub, JobLifecycle lifecycle, boolean isMonitored) {
    this.hub = hub;
    this.queues = hub.queues();
    this.lifecycle = lifecycle;
    this.slots = lifecycle.slots();
    this.properties = lifecycle.properties();
    this.combines = !isMonitored && properties.maxTasks() == null;
  }

  /** Takes the tasks of these queues from now on, and of no others. */
  public synchronized void serve(List<ConsumedQueue> served) {
    List<TaskQueue> now = new ArrayList<>();
    served.forEach(
        queue -> now.addAll(Collections.nCopies(queue.weight(), queues.declare(queue.name()))));
    turns.stream()
        .filter(queue -> !now.contains(queue))
        .forEach(queue -> queue.workers.remove(this));
    now.forEach(queue -> queue.workers.addIfAbsent(this));
    turns = List.copyOf(now);
    if (!now.isEmpty()) { // a stop would count that slot as a running task
      wake();
    }
  }

  int concurrency() {
    return slots.threads().regular();
  }

  /** Returns whether a slot has one of its tasks. */
  public boolean isBusy() {
    return taken.get() > 0;
  }

  /** Starts the tasks that run in place of a stored one, whose replies go to its store. */
  public void replace(
      String queue, TaskMessage task, List<Signature> steps, Consumer<ReplyMessage> store) {
    hub.replies().replyToStore(task.id(), store);
    hub.replies().replace(queue, task, steps);
  }

  /** Lets the next free slot look at the queues. */
  void wake() {
    if (!isManual && !isAsked.get() && isAsked.compareAndSet(false, true)) {
      try {
        slots.threads().execute(this::takeNext);
      } catch (RejectedExecutionException stopped) {
        log.trace("Worker {} has stopped", properties.name());
      }
    }
  }

  private void takeNext() {
    isAsked.set(false);
    List<TaskQueue> all = turns;
    for (int left = all.size(); left > 0; left--) {
      TaskQueue queue = all.get(Math.floorMod(turn.getAndIncrement(), all.size()));
      List<TaskQueue.Entry> entries =
          queues.take(queue, this::mayRunTogether, properties.concurrency());
      if (!entries.isEmpty()) {
        Runnable work = open(entries);
        if (queues.hasWaiting(all)) { // M1
          wake();
        }
        work.run();
        return;
      }
    }
  }

  /** Leaves it to {@link #step} when tasks begin. Call it before any queue is served. */
  public void stepByHand() {
    isManual = true;
  }

  /** Gives a slot the first task of a queue that is wanted. Returns false if there is none. */
  public boolean step(String queue, Predicate<TaskMessage> isWanted) {
    TaskQueue.Entry entry = queues.takeFirst(queues.declare(queue), isWanted);
    if (entry != null) {
      gathered.addAndGet(slots.batches().gathers(entry.task()) ? 1 : 0);
      slots.threads().execute(open(List.of(entry)));
    }
    return entry != null;
  }

  /** Runs under the lock of the queues. */
  private int mayRunTogether(TaskQueue.Entry first) {
    String name = first.task().task();
    if (slots.batches().gathers(first.task())) {
      if (gathered.get() >= slots.batches().wanted(properties.concurrency(), name)) {
        return 0; // each waiting call has a thread
      }
      gathered.incrementAndGet();
    }
    return isCombinable(first) ? together.getOrDefault(name, 1) : 1;
  }

  private boolean isCombinable(TaskQueue.Entry entry) {
    return combines && entry.isPlain() && slots.registry().isPlain(entry.task().task());
  }

  /** Notes that a slot has some entries, and returns what the slot does with them. */
  private Runnable open(List<TaskQueue.Entry> entries) {
    TaskQueue.Entry first = entries.getFirst();
    taken.incrementAndGet();
    if (isCombinable(first)) {
      return () -> runTogether(entries);
    }
    queues.giveBack(entries.subList(1, entries.size())); // if its rules have just changed
    MemoryJob job = new MemoryJob(first, hub, lifecycle);
    boolean isGathered = slots.batches().gathers(first.task());
    lifecycle.unsettled().add(job);
    var _ =
        job.done()
            .thenRun(() -> {
              ended(first.queue());
              if (isGathered) {
                gathered.decrementAndGet();
                wake();
              }
            });
    // A child that is replaced after so many tasks must not run a chunk of more.
    return properties.child().maxTasks() != null && ChunkMessage.isItemized(first.task())
        ? () ->
            lifecycle.settle(
                job,
                job.task(),
                ChunkOutcome.refusing(ChunkReport.Rest.ALWAYS_APART, slots.registry().wire()),
                null)
        : () -> lifecycle.handle(job);
  }

  private void runTogether(List<TaskQueue.Entry> entries) {
    List<MemoryJob> calls = new ArrayList<>(entries.size());
    for (TaskQueue.Entry entry : entries) {
      MemoryJob call = new MemoryJob(entry, hub, lifecycle);
      if (lifecycle.admits(call)) {
        calls.add(call);
      } else {
        lifecycle.handle(call);
      }
    }
    if (calls.isEmpty()) {
      ended(entries.getFirst().queue());
      return;
    }
    TaskQueue.Entry first = calls.getFirst().entry;
    String name = first.task().task();
    CallRun run = new CallRun(calls, hub, lifecycle);
    if (calls.size() > 1) { // a cancel finds a single call by its id
      runs.add(run);
    }
    long began = System.nanoTime();
    run.run(
        () -> together.remove(name),
        begun -> {
          // M2. A child that is replaced after so many tasks counts its runs.
          if (properties.child().maxTasks() == null) {
            together.put(
                name,
                Math.clamp(
                    RUN_NANOS * begun / Math.max(1, System.nanoTime() - began), 1, MAX_TOGETHER));
          }
          runs.remove(run);
          ended(first.queue());
        });
  }

  private void ended(TaskQueue queue) {
    taken.decrementAndGet();
    queues.ended(queue);
  }

  /** Interrupts the cancelled calls that have begun together with others. */
  void interruptRevoked() {
    runs.forEach(CallRun::interruptIfRevoked);
  }
}
