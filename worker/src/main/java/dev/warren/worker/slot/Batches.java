package dev.warren.worker.slot;

import dev.warren.time.Deadline;
import dev.warren.wire.ContextHeaders;
import dev.warren.wire.TaskMessage;
import dev.warren.worker.Isolation;
import dev.warren.worker.batch.BatchRules;
import dev.warren.worker.chunk.ChunkCheckpoint;
import dev.warren.worker.execute.TaskExecutor;
import dev.warren.worker.execute.TaskRegistry;
import dev.warren.worker.outcome.Outcome;
import dev.warren.worker.slot.BatchRun.Call;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Gathers the single calls of tasks with {@link dev.warren.worker.Batch}. Each call takes the way
 * of any task, from its claim to its reply, but on a virtual thread. Only its batch takes a slot.
 * Thread-safe.
 *
 * <ul>
 *   <li>B1: A batch asks for a slot when it is full or has waited, and takes more calls until it
 *       has one.
 *   <li>B2: A call runs alone on its last attempt, and in a child once it has lost one. So no other
 *       call fails with it.
 *   <li>B3: The prefetch bounds the calls, and so their threads.
 *   <li>B4: Under a test, only {@link #step} runs a batch or lets a call end.
 * </ul>
 */
@NullMarked
public final class Batches {
  /** A worker holds at least so many calls if it has slots for them, and at most so many. */
  private static final int FEW_CALLS = 2 * BatchRules.LARGEST;

  private static final int MAX_CALLS = 60_000;

  /** Between those bounds, the calls get this much of the heap. */
  private static final long MAX_BYTES = Runtime.getRuntime().maxMemory() / 4;

  /** What a call takes beside its arguments, mostly for its thread. */
  private static final int CALL_BYTES = 6_000;

  private static final Duration IN_USE_FOR = Duration.ofSeconds(30);
  private static final Logger log = LoggerFactory.getLogger(Batches.class);

  /**
   * What the source of a call knows about it.
   *
   * @param dueIn its queue, if the call was delayed or comes again; else null
   */
  public record Arrival(int bytes, boolean isLastAttempt, @Nullable String dueIn) {}

  /** Calls that no slot has taken yet. */
  private static final class Open {
    private final Object key;
    private final List<Call> calls = new ArrayList<>();
    private long bytes;
    private boolean hasAsked;

    Open(Object key) {
      this.key = key;
    }
  }

  private final TaskRegistry registry;
  private final TaskExecutor executor;
  private final SlotThreads slots;
  private final ScheduledExecutorService timer;
  private final Clock clock;
  private volatile boolean isManual; // set before the first call
  private final ExecutorService threads = TaskThreads.create("warren-call", true);

  // guarded by this
  private final Map<Object, Open> growing = new HashMap<>();
  private final Set<Open> withoutSlot = new LinkedHashSet<>();
  private final Map<Call, CompletableFuture<Boolean>> parked = new LinkedHashMap<>(); // B4
  private int steppedRuns;
  private long largestCall; // in bytes, of the tasks in use
  private final Map<String, Deadline> inUse = new HashMap<>(); // by the tasks' names
  private final Map<String, Deadline> deferred = new HashMap<>(); // by the queues' names
  private boolean waits = true;

  public Batches(
      TaskRegistry registry,
      TaskExecutor executor,
      SlotThreads slots,
      ScheduledExecutorService timer,
      Clock clock) {
    this.registry = registry;
    this.executor = executor;
    this.slots = slots;
    this.timer = timer;
    this.clock = clock;
  }

  public boolean gathers(TaskMessage task) {
    return registry.batchRules(task.task()) != null && !ChunkCheckpoint.mayExist(task);
  }

  /** Runs the way of one call on a thread of its own. */
  public void begin(Runnable call) {
    threads.execute(call);
  }

  /** Lets a call run in a batch, and waits for its outcome. An interrupt cancels it. */
  Outcome join(Arrival arrival, TaskMessage task) {
    Call call = new Call(task);
    int bytes = arrival.bytes;
    CompletableFuture<Boolean> mayEnd = new CompletableFuture<>();
    Open batch;
    synchronized (this) {
      batch = add(call, arrival, bytes);
      if (isManual && waits) {
        parked.put(call, mayEnd);
      } else {
        mayEnd.complete(true);
      }
    }
    while (true) {
      try {
        mayEnd.get();
        return call.outcome.get();
      } catch (InterruptedException e) {
        leave(batch, call, bytes);
        call.cancel();
      } catch (ExecutionException e) {
        throw new IllegalStateException("a batch could not be run", e.getCause());
      }
    }
  }

  private synchronized Open add(Call call, Arrival arrival, int bytes) {
    TaskMessage task = call.task;
    BatchRules rules = Objects.requireNonNull(registry.batchRules(task.task()));
    boolean isAlone =
        arrival.isLastAttempt
            || (task.lostAttempts() > 0 && executor.isolation(task) == Isolation.PROCESS); // B2
    Object key =
        isAlone
            ? call
            : Arrays.asList(
                task.task(),
                task.softTimeLimit(),
                task.timeLimit(),
                ContextHeaders.counted(task.headers()),
                rules.keyOf(task.args(), task.kwargs()));
    Deadline recent = Deadline.in(IN_USE_FOR.plus(rules.maxWait()));
    largestCall = Math.max(inUse.isEmpty() ? 0 : largestCall, bytes);
    inUse.put(task.task(), recent);
    if (arrival.dueIn != null && !isAlone) {
      deferred.put(arrival.dueIn, recent);
    }
    Open before = growing.get(key);
    if (before != null && before.bytes + bytes > rules.maxBytes()) {
      close(before);
    }
    Open batch = growing.computeIfAbsent(key, Open::new);
    withoutSlot.add(batch);
    batch.calls.add(call);
    batch.bytes += bytes;
    if (isAlone || !waits || batch.calls.size() == rules.size()) {
      close(batch);
    } else if (batch.calls.size() == 1) {
      var _ = timer.schedule(() -> ask(batch), rules.maxWait().toNanos(), TimeUnit.NANOSECONDS);
    }
    return batch;
  }

  /** Gives the place of a cancelled call to the next one. */
  private synchronized void leave(Open batch, Call call, int bytes) {
    if (growing.get(batch.key) == batch && batch.calls.remove(call)) {
      batch.bytes -= bytes;
    }
  }

  private void close(Open batch) {
    growing.remove(batch.key, batch);
    ask(batch);
  }

  private synchronized void ask(Open batch) {
    if (!batch.hasAsked && !(isManual && waits)) {
      batch.hasAsked = true;
      try {
        slots.execute(() -> run(batch));
      } catch (RejectedExecutionException e) {
        abandon(batch);
      }
    }
  }

  private void run(Open batch) {
    List<Call> again;
    try (SlotNumbers.Held held = slots.numbers.take(slotsOf(batch), () -> isUnwanted(batch))) {
      List<Call> calls = taken(batch);
      Instant now = clock.instant();
      calls.forEach(call -> call.expireAt(now));
      calls.forEach(Call::endIfStale);
      again = new BatchRun(halvesOnFailure(calls)).run(calls, executor, slots, held);
    } catch (InterruptedException e) {
      abandon(batch);
      return;
    } catch (Throwable e) {
      taken(batch).forEach(call -> call.outcome.completeExceptionally(e));
      return;
    }
    if (!again.isEmpty()) {
      log.warn(
          "a batch of task {} has failed as a whole; its {} calls run again in halves",
          again.get(0).task.task(),
          again.size());
      runAgain(again.subList(0, again.size() / 2));
      runAgain(again.subList(again.size() / 2, again.size()));
    }
  }

  private boolean halvesOnFailure(List<Call> calls) {
    return !calls.isEmpty()
        && Objects.requireNonNull(registry.batchRules(calls.getFirst().task.task()))
            .halveOnFailure();
  }

  /** Whether all its calls have ended. It then takes no more. */
  private synchronized boolean isUnwanted(Open batch) {
    boolean isUnwanted = batch.calls.stream().allMatch(call -> call.outcome.isDone());
    if (isUnwanted) {
      growing.remove(batch.key, batch);
    }
    return isUnwanted;
  }

  private synchronized int slotsOf(Open batch) {
    return batch.calls.isEmpty() ? 1 : registry.slotsOf(batch.calls.get(0).task);
  }

  private synchronized List<Call> taken(Open batch) {
    growing.remove(batch.key, batch);
    withoutSlot.remove(batch);
    return List.copyOf(batch.calls);
  }

  private synchronized void runAgain(List<Call> calls) {
    if (!calls.isEmpty()) {
      Open half = new Open(calls.get(0));
      half.calls.addAll(calls);
      withoutSlot.add(half);
      ask(half);
    }
  }

  private void abandon(Open batch) {
    taken(batch).forEach(call -> call.outcome.complete(Outcome.abandoned()));
  }

  /**
   * How many calls to prefetch: a batch for each slot and one more, of each task that is in use.
   */
  public synchronized int wanted(int slotCount) {
    inUse.values().removeIf(Deadline::hasPassed);
    long sizes =
        inUse.keySet().stream()
            .mapToLong(name -> Objects.requireNonNull(registry.batchRules(name)).size())
            .sum();
    return (int) Math.min(maxCalls(), sizes * (slotCount + 1));
  }

  /** Arguments take several times their bytes once they are read. */
  private synchronized long maxCalls() {
    return inUse.isEmpty()
        ? FEW_CALLS
        : Math.clamp(MAX_BYTES / (CALL_BYTES + 4 * largestCall), FEW_CALLS, MAX_CALLS);
  }

  /** As {@link #wanted(int)}, once a call of this task has come. */
  public int wanted(int slotCount, String task) {
    long size = Objects.requireNonNull(registry.batchRules(task)).size();
    return (int) Math.max(wanted(slotCount), Math.min(maxCalls(), size * (slotCount + 1)));
  }

  /** The queues that have lately brought retries or delayed calls, which need a prefetch, too. */
  public synchronized Set<String> withDeferredCalls() {
    deferred.values().removeIf(Deadline::hasPassed);
    return Set.copyOf(deferred.keySet());
  }

  /** Lets no batch wait for more calls, because the worker takes no more. */
  public synchronized void waitNoMore() {
    stopWaiting();
    List.copyOf(withoutSlot).forEach(this::close);
  }

  /**
   * Gives up the batches that have no slot, once the slots take no more. Their calls are requeued.
   */
  synchronized void abandonWaiting() {
    stopWaiting();
    List.copyOf(withoutSlot).forEach(this::abandon);
    threads.shutdown();
  }

  private void stopWaiting() {
    waits = false;
    parked.values().forEach(mayEnd -> mayEnd.complete(true));
    parked.clear();
  }

  // --- under a test ------------------------------------------------------------------------------

  /** Leaves it to {@link #step} when batches run. */
  public void stepByHand() {
    isManual = true;
  }

  /** Returns how many calls wait for a step. One call of each running batch counts as running. */
  public synchronized int parkedCalls() {
    return Math.max(0, parked.size() - steppedRuns);
  }

  /** Returns the task of the batch that the next step runs, if it takes more calls; else null. */
  public synchronized @Nullable String gatheringTask() {
    Open next = withoutSlot.stream().findFirst().orElse(null);
    if (next == null
        || growing.get(next.key) != next
        || next.calls.isEmpty()
        || endedCall() != null) {
      return null;
    }
    TaskMessage task = next.calls.get(0).task;
    // Calls for other batches hold permits, too, and maxConcurrent may be as low as the size.
    int max =
        registry.quota(task) != null
            ? Objects.requireNonNull(registry.batchRules(task.task())).size()
            : FEW_CALLS;
    return parked.size() < max ? task.task() : null;
  }

  /**
   * Lets the oldest call with an outcome end, or else starts the oldest batch. Never blocks.
   *
   * @param around gets the batch's first call and its run, on the slot's thread
   * @return false if there was nothing to do
   */
  public synchronized boolean step(BiConsumer<TaskMessage, Runnable> around) {
    Call ended = endedCall();
    if (ended != null) {
      return Objects.requireNonNull(parked.remove(ended)).complete(true);
    }
    Open next = withoutSlot.stream().filter(batch -> !batch.hasAsked).findFirst().orElse(null);
    List<Call> calls = next == null ? List.of() : taken(next);
    if (next != null && !isUnwanted(next)) {
      next.hasAsked = true;
      steppedRuns++;
      slots.execute(() -> {
        around.accept(calls.get(0).task, () -> run(next));
        synchronized (this) {
          steppedRuns--;
        }
      });
    }
    return next != null;
  }

  private @Nullable Call endedCall() {
    return parked.keySet().stream().filter(call -> call.outcome.isDone()).findFirst().orElse(null);
  }
}
