package dev.warren.test.rig;

import dev.warren.wire.TaskMessage;
import dev.warren.wire.step.ClaimedTask;
import dev.warren.wire.step.Claimer;
import dev.warren.wire.step.GiveBack;
import dev.warren.worker.batch.BatchRules;
import dev.warren.worker.claim.EmbeddedSource;
import dev.warren.worker.execute.TaskRegistry;
import dev.warren.worker.job.Job;
import dev.warren.worker.job.JobLifecycle;
import dev.warren.worker.job.StoreRuns;
import dev.warren.worker.outcome.Outcome;
import dev.warren.worker.runtime.WorkerRuntime;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.jspecify.annotations.Nullable;

/**
 * Drives the two sources of the worker by hand: one task at a time, in the order of the calls. One
 * thread at a time steps it.
 */
final class Deliveries implements Claimer {

  /** A queue in memory, or the same one in the store. */
  private record Lane(String queue, boolean isStored) {}

  private final Site site;
  private final Faults faults;
  private final Runs runs;

  /** The lanes of the calls that have not had their turn. */
  private final Queue<Lane> calls = new ConcurrentLinkedQueue<>();

  /** The tasks that have run, and may come again; the latest first. */
  private final Deque<Duplicate> duplicates = new ConcurrentLinkedDeque<>();

  private volatile @Nullable WorkerRuntime worker; // set once
  private volatile @Nullable String wanted; // the queue of the claim that is under way
  private @Nullable String onlyTask; // its name, or null for any
  private long passed;

  Deliveries(Site site, Faults faults, Runs runs) {
    this.site = site;
    this.faults = faults;
    this.runs = runs;
  }

  void attach(WorkerRuntime runtime) {
    worker = runtime;
    source().stepByHand(this);
    runtime.lifecycle().observe(this::settles);
  }

  private EmbeddedSource source() {
    return (EmbeddedSource) Objects.requireNonNull(worker).source();
  }

  /** Notes a call, so that its task runs in its turn. */
  void called(String queue, boolean isStored) {
    calls.add(new Lane(queue, isStored));
  }

  /** Returns how many tasks the worker holds, or whose outcomes it writes. */
  int held() {
    WorkerRuntime runtime = worker;
    return runtime == null
        ? 0
        : runtime.lifecycle().unsettled().unsettled().size()
            + (source().stored().isWriting() ? Rig.SLOTS : 0);
  }

  /** Grows with each task that has left its queue. */
  long progress() {
    return passed + runs.begun();
  }

  /** Begins the task that has waited longest. Returns false if there is none. */
  boolean passTask() {
    for (Lane lane = calls.poll(); lane != null; lane = calls.poll()) {
      if (pass(lane, null)) {
        return true;
      }
    }
    return passAny(null);
  }

  /** Begins the next call of the task whose batch gathers. Returns false if there is none. */
  boolean passCallToBatch() {
    return runs.gatheringTask().filter(this::passAny).isPresent();
  }

  private boolean passAny(@Nullable String task) {
    WorkerRuntime runtime = worker;
    return runtime != null
        && runtime.queueNames().stream()
            .anyMatch(
                queue -> pass(new Lane(queue, false), task) || pass(new Lane(queue, true), task));
  }

  private boolean pass(Lane lane, @Nullable String task) {
    if (worker == null
        || site.transport.isStopped
        || !site.isConsumed(lane.queue)
        || source().consuming().getOrDefault(lane.queue, 0) == 0) {
      return false;
    }
    long before = passed;
    if (!lane.isStored) {
      passed +=
          source().direct().step(lane.queue, call -> task == null || task.equals(call.task()))
              ? 1
              : 0;
    } else if (!site.transport.filled.contains(lane.queue)) {
      onlyTask = task;
      wanted = lane.queue;
      try {
        site.engine.claim();
      } finally {
        wanted = null;
      }
    }
    return passed > before;
  }

  @Override
  public Offer offer() {
    Offer all = source().stored().offer();
    String queue = wanted;
    return queue == null
        ? all
        : new Offer(
            all.worker(),
            Map.of(queue, 1),
            all.names(),
            all.plain(),
            all.durable(),
            all.plainCode(),
            all.durableCode());
  }

  @Override
  public Room reserve() {
    return wanted == null ? Room.NONE : new Room(onlyTask == null ? 1 : BatchRules.LARGEST, false);
  }

  @Override
  public Room reserve(int tasks) {
    return Room.NONE;
  }

  /** For a batch, the engine has claimed many. All but the first call of its task go back. */
  @Override
  public void run(Room room, List<? extends ClaimedTask> claimed) {
    List<ClaimedTask> others = new ArrayList<>(claimed);
    claimed.stream()
        .filter(one -> onlyTask == null || onlyTask.equals(one.read().task()))
        .findFirst()
        .ifPresent(first -> {
          others.remove(first);
          passed++;
          source().stored().run(Room.NONE, List.of(first));
        });
    others.stream()
        .map(one -> one.giveBack(GiveBack.UNBEGUN))
        .toList()
        .forEach(CompletableFuture::join);
  }

  private void settles(Job job, TaskMessage task, Outcome outcome) {
    if (outcome instanceof Outcome.UnknownTask unknown) {
      runs.unknown(task, unknown.error());
    }
    TaskRegistry registry = Objects.requireNonNull(worker).registry();
    // A store refuses the claim of such a copy.
    boolean claims =
        StoreRuns.isStored(task)
            && (registry.isDurable(task.task()) || registry.isOnce(task.task()));
    if (runs.takeEnded(task.id()) && !claims && !(job instanceof Duplicate)) {
      duplicates.push(new Duplicate(worker.lifecycle(), job, task));
    }
  }

  /** Delivers a task again that has run. Returns false if there is none. */
  boolean passDuplicate() {
    Duplicate copy = duplicates.poll();
    if (copy == null || !faults.deliversTwice()) {
      return false;
    }
    JobLifecycle lifecycle = Objects.requireNonNull(worker).lifecycle();
    lifecycle.unsettled().add(copy);
    lifecycle.slots().threads().execute(() -> lifecycle.handle(copy));
    return true;
  }

  void clear() {
    calls.clear();
    duplicates.clear();
  }
}
