package dev.warren.worker.claim;

import dev.warren.client.stored.StepClient;
import dev.warren.time.Deadline;
import dev.warren.wire.TaskMessage;
import dev.warren.wire.step.ClaimedTask;
import dev.warren.wire.step.Claimer;
import dev.warren.wire.step.Claimers;
import dev.warren.wire.step.GiveBack;
import dev.warren.worker.ConsumedQueue;
import dev.warren.worker.execute.TaskRegistry;
import dev.warren.worker.job.JobLifecycle;
import dev.warren.worker.job.UnwrittenBytes;
import dev.warren.worker.job.WorkerQueues;
import dev.warren.worker.local.MemorySource;
import dev.warren.worker.slot.Batches;
import dev.warren.worker.slot.SlotThreads;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Gives the slots the tasks that the engine has claimed for them. The slots also run direct tasks.
 * Thread-safe; blocks only slots.
 *
 * <ul>
 *   <li>S1: A task is claimed only for a free slot, or as one of the {@link ClaimPrefetch}.
 *   <li>S2: A task that waits here for long goes back to the store, for another instance.
 *   <li>S3: While direct tasks keep the slots busy, one claimed task waits for its turn among them.
 *   <li>S4: No task is claimed or begun while too many {@link UnwrittenBytes} wait for the store.
 * </ul>
 */
public final class StoreSource implements Claimer {
  private static final Duration MAX_WAIT = Duration.ofMillis(500);
  private static final Duration MAX_WAIT_FOR_TURN = Duration.ofSeconds(10);
  private static final Duration OFFER_VALID = Duration.ofSeconds(1);
  private static final long MAX_WAITING_BYTES = 16L * 1024 * 1024;

  /** Bounds the memory for outcomes while the store is slow. */
  private static final int MAX_UNCOMMITTED = 4 * ClaimPrefetch.MAX;

  /** Keeps a claim's statement short, however many slots are free. */
  private static final int MAX_CLAIM = 2_000;

  private record Waiting(ClaimedJob job, Deadline patience) {}

  private record Names(Set<String> all, Set<String> plain, Set<String> durable, Deadline valid) {}

  final JobLifecycle lifecycle;
  final WorkerQueues queues;

  final StepClient engine;
  final MemorySource direct;
  final UnwrittenBytes unwritten = new UnwrittenBytes();
  private final Claimers engines;
  private final ClaimPrefetch prefetch = new ClaimPrefetch();
  private final Queue<Waiting> waiting = new ConcurrentLinkedQueue<>();
  private final AtomicLong waitingBytes = new AtomicLong();
  private final AtomicInteger withoutOutcome = new AtomicInteger();
  private final AtomicInteger unsettled = new AtomicInteger();
  private volatile int reserved; // written under this lock
  private volatile int gathered; // how many calls the batches want; written by the slots
  private volatile @Nullable Names names;
  private volatile boolean isStopped;
  private volatile Claimer known = this; // set at the start

  /**
   * @param direct the source of the direct tasks that share the slots
   */
  public StoreSource(
      Claimers engines,
      JobLifecycle lifecycle,
      WorkerQueues queues,
      StepClient engine,
      MemorySource direct) {
    this.engines = engines;
    this.lifecycle = lifecycle;
    this.queues = queues;

    this.engine = engine;
    this.direct = direct;
  }

  /**
   * Begins to take tasks.
   *
   * @param claimer this source, or a test that decides when it claims
   */
  public void start(Claimer claimer) {
    known = claimer;
    lifecycle.slots().threads().onFree(this::announceRoom);
    engines.add(claimer);
  }

  @Override
  public Offer offer() {
    Names known = names;
    if (known == null || known.valid.hasPassed()) {
      known = readNames();
      names = known;
    }
    Map<String, Integer> weights = new LinkedHashMap<>();
    for (ConsumedQueue queue : queues.all()) {
      if (queues.isServed(queue.name())) {
        weights.put(queue.name(), queue.weight());
      }
    }
    return new Offer(
        lifecycle.properties().name(),
        weights,
        known.all,
        known.plain,
        known.durable,
        lifecycle.slots().registry().code(false),
        lifecycle.slots().registry().code(true));
  }

  /** A task may wait for the limits of its name, or behind a task that takes several slots. */
  private Names readNames() {
    TaskRegistry registry = lifecycle.slots().registry();
    Set<String> all = registry.names();
    List<TaskMessage> calls =
        all.stream().map(name -> TaskMessage.of(name, name, List.of(), Map.of())).toList();
    boolean sharesSlots = calls.stream().anyMatch(call -> registry.slotsOf(call) > 1);
    Map<Boolean, Set<String>> atOnce =
        calls.stream()
            .filter(call -> !sharesSlots && registry.quota(call) == null)
            .map(TaskMessage::task)
            .collect(Collectors.partitioningBy(registry::isDurable, Collectors.toSet()));
    return new Names(
        all,
        atOnce.getOrDefault(false, Set.of()),
        atOnce.getOrDefault(true, Set.of()),
        Deadline.in(OFFER_VALID));
  }

  @Override
  public synchronized Room reserve() {
    int ahead = ahead();
    int free = free(ahead);
    if (isWorthAClaim(free, ahead)) {
      return reserved(new Room(Math.min(free, MAX_CLAIM), true));
    }
    return needsTurn() ? reserved(new Room(1, false)) : Room.NONE;
  }

  @Override
  public synchronized Room reserve(int tasks) {
    return free(ahead()) < tasks ? Room.NONE : reserved(new Room(tasks, true));
  }

  private synchronized Room reserved(Room room) {
    reserved += room.tasks();
    return room;
  }

  private int ahead() {
    return waitingBytes.get() > MAX_WAITING_BYTES
        ? 0
        : prefetch.size(lifecycle.slots().threads().size());
  }

  /** The call of a batched task leaves its slot before it has an outcome. */
  private int free(int ahead) {
    if (isStopped
        || unwritten.isFull()
        || unsettled.get() - withoutOutcome.get() > MAX_UNCOMMITTED) {
      return 0;
    }
    SlotThreads threads = lifecycle.slots().threads();
    return Math.min(threads.free(), threads.size() + gathered - withoutOutcome.get())
        + ahead
        - reserved;
  }

  private static boolean isWorthAClaim(int free, int ahead) {
    return free > ahead / 2;
  }

  private boolean needsTurn() { // S3
    SlotThreads threads = lifecycle.slots().threads();
    return !isStopped
        && !unwritten.isFull()
        && reserved == 0
        && waiting.isEmpty()
        && threads.free() <= 0
        && direct.isBusy();
  }

  private void announceRoom() {
    int ahead = ahead();
    if (isWorthAClaim(free(ahead), ahead) || needsTurn()) {
      engines.hasRoom();
    }
  }

  @Override
  public void run(Room room, List<? extends ClaimedTask> tasks) {
    Deadline patience = Deadline.in(room.beginsAtOnce() ? MAX_WAIT : MAX_WAIT_FOR_TURN);
    synchronized (this) {
      for (ClaimedTask task : tasks) {
        ClaimedJob job = new ClaimedJob(task, this);
        withoutOutcome.incrementAndGet();
        unsettled.incrementAndGet();
        lifecycle.unsettled().add(job);
        if (isStopped) {
          job.giveBack(GiveBack.UNBEGUN);
        } else {
          waitingBytes.addAndGet(task.facts().bytes());
          waiting.add(new Waiting(job, patience));
          lifecycle.slots().threads().execute(this::takeNext);
        }
      }
      reserved -= room.tasks();
    }
  }

  /** Runs once for each task, and finds none if one was given back. */
  private void takeNext() {
    unwritten.awaitRoom(waiting::isEmpty); // S2 ends the wait, so that direct tasks go on
    ClaimedJob job = left(waiting.poll());
    if (job == null) {
      return;
    }
    long began = System.nanoTime();
    lifecycle.guarded(job, () -> makeRoomForBatch(job.task()));
    if (job.isOpen()) {
      lifecycle.handle(job);
    }
    prefetch.ran(System.nanoTime() - began);
  }

  private @Nullable ClaimedJob left(@Nullable Waiting one) {
    if (one == null) {
      return null;
    }
    waitingBytes.addAndGet(-one.job.bytes());
    return one.job;
  }

  void hasOutcome() {
    withoutOutcome.decrementAndGet();
  }

  void isSettled() {
    unsettled.decrementAndGet();
    announceRoom();
  }

  /** Keeps S2. Call it regularly. */
  public void giveBackOverdue() {
    Waiting first = waiting.peek();
    if (first != null && first.patience.hasPassed()) {
      prefetch.reset();
      giveBackWaiting();
    }
  }

  /** Gives back the tasks that have not begun, and returns their number. */
  public int giveBackWaiting() {
    int count = 0;
    for (ClaimedJob job = left(waiting.poll()); job != null; job = left(waiting.poll())) {
      job.giveBack(GiveBack.UNBEGUN);
      count++;
    }
    return count;
  }

  /** Lets as many calls be claimed as the batches of a task can take. */
  private void makeRoomForBatch(TaskMessage task) {
    Batches batches = lifecycle.slots().batches();
    if (batches.gathers(task)) {
      gathered = batches.wanted(lifecycle.slots().threads().size(), task.task());
    }
  }

  /** Counts a write that belongs to no open job. */
  void awaitCommit(CompletableFuture<?> write) {
    unsettled.incrementAndGet();
    var _ = write.whenComplete((committed, failure) -> isSettled());
  }

  /** Returns whether an outcome waits for the store. */
  public boolean isWriting() {
    return unsettled.get() > withoutOutcome.get();
  }

  /** Takes no more tasks. */
  public void stop() {
    synchronized (this) {
      isStopped = true;
    }
    engines.remove(known);
  }
}
