package dev.warren.test.rig;

import dev.warren.WarrenException;
import dev.warren.concurrent.Threads;
import dev.warren.time.Deadline;
import java.time.Duration;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Runs tasks, one after the other, for as long as somebody waits. Thread-safe.
 *
 * <ol>
 *   <li><b>I1</b> One thread of its own does all the work, so none of it joins a test's
 *       transaction.
 *   <li><b>I2</b> It delivers a task, or judges a wait, only when all that follows from the last
 *       task is done.
 *   <li><b>I3</b> A task that waits lets other tasks run. If none is left, its wait ends without a
 *       result.
 *   <li><b>I4</b> The first wait ends only when no task runs.
 *   <li><b>I5</b> A call of a batched task takes the due calls of its name along. They end one
 *       after the other, before any other task begins.
 * </ol>
 */
final class Drain implements AutoCloseable {
  private static final Duration LONGEST_DRAIN = Duration.ofMinutes(10);

  /**
   * @param run the task that waits; null for other code
   */
  private record Wait(
      BooleanSupplier isDone,
      Runs.@Nullable Run run,
      boolean isOfCallback,
      CompletableFuture<@Nullable Void> over) {
    boolean isInner() {
      return run != null || isOfCallback;
    }
  }

  private final Site site;
  private final Runs runs;
  private final Deliveries deliveries;
  private final UnderWay client;
  private final ExecutorService thread =
      Executors.newSingleThreadExecutor(Threads.named("warren-test"));

  /** The oldest first. */
  private final Deque<Wait> waits = new ConcurrentLinkedDeque<>();

  Drain(Site site, Runs runs, Deliveries deliveries, UnderWay client) {
    this.site = site;
    this.runs = runs;
    this.deliveries = deliveries;
    this.client = client;
  }

  /**
   * Runs tasks until something is done, or nothing is due.
   *
   * @param isDone is asked on another thread, and may block for the store
   */
  void until(BooleanSupplier isDone) {
    Wait wait = new Wait(isDone, runs.current(), client.isInCallback(), new CompletableFuture<>());
    waits.add(wait);
    try {
      thread.execute(this::serve);
      Patience.join(wait.over);
    } catch (RejectedExecutionException e) {
      throw new WarrenException.PoolClosedException("this probe is closed");
    } finally {
      waits.remove(wait);
    }
  }

  /** Runs all that is due. */
  void all() {
    until(() -> false);
  }

  /** Lets all arrive that is on its way, and begins no task. */
  void settle() {
    until(() -> true);
  }

  /** Whether a task or a callback runs. */
  boolean isInside() {
    return !runs.all().isEmpty() || client.isInCallback();
  }

  // --- on the thread -----------------------------------------------------------------------------

  private void serve() {
    try {
      Deadline end = Deadline.in(LONGEST_DRAIN);
      List<Object> retriedAt = List.of();
      for (Patience patience = new Patience(); !waits.isEmpty(); ) {
        List<Wait> before = List.copyOf(waits);
        boolean isFeeding = client.isFeeding();
        awaitQuiet();
        if (endWaitThatIsDone(before)
            || deliveries.passCallToBatch()
            || runs.stepBatches()
            || deliveries.passTask()) {
          patience = new Patience();
        } else if (!retriedAt.equals(List.of(deliveries.progress(), before))) {
          retriedAt = List.of(deliveries.progress(), before);
          site.engine.retry();
        } else if ((isFeeding || !endWaitsInVain(before)) && !patience.pause()) {
          throw stuck("a map or a stream is sent");
        }
        if (end.hasPassed()) {
          throw new AssertionError(
              "the drain has not ended after %d minutes".formatted(LONGEST_DRAIN.toMinutes()));
        }
      }
    } catch (Throwable e) {
      List<Wait> all = List.copyOf(waits);
      waits.removeAll(all);
      all.forEach(wait -> wait.over.completeExceptionally(e));
    }
  }

  private void awaitQuiet() throws InterruptedException {
    for (Patience patience = new Patience(); ; ) {
      boolean hasOutboxRows = !site.transport.isStopped && client.outboxes.hasRows();
      while (!isQuiet()) {
        if (!patience.pause()) {
          throw stuck("all outcomes have arrived");
        }
      }
      if (!hasOutboxRows
          && !site.transport.ring()
          && !site.engine.step(1 + blocked())
          && isQuiet()) {
        break;
      }
      if (!patience.pause()) {
        throw stuck(hasOutboxRows ? "the outbox is empty" : "the engine is idle");
      }
    }
    runs.requireNoMistake();
    client.requireNoRefusal();
  }

  private boolean isQuiet() {
    boolean awaitsCallbacks = waits.stream().noneMatch(Wait::isOfCallback);
    // Work passes from part to part without a gap, and this asks the parts in that order.
    return deliveries.held() <= blocked()
        && !site.engine.isBusy()
        && !client.isBusy(awaitsCallbacks);
  }

  /** A task also counts if it rests while a second thread waits, which may do so on its behalf. */
  private int blocked() {
    boolean hasHelper = waits.stream().filter(wait -> !wait.isInner()).count() > 1;
    return runs.parkedCalls()
        + (int)
            runs.all().stream()
                .filter(run ->
                    (hasHelper && run.thread().getState() == Thread.State.WAITING)
                        || waits.stream().anyMatch(wait -> run.equals(wait.run)))
                .count();
  }

  private boolean endWaitThatIsDone(List<Wait> known) {
    boolean isIdle = runs.all().isEmpty() && runs.parkedCalls() == 0;
    if (isIdle && deliveries.passDuplicate()) {
      return true;
    }
    for (int i = known.size() - 1; i >= 0; i--) {
      Wait wait = known.get(i);
      if ((i > 0 || wait.isInner() || isIdle) && wait.isDone.getAsBoolean()) {
        end(wait);
        return true;
      }
    }
    return false;
  }

  /** Returns false if a task still runs that does not wait for the kit. */
  private boolean endWaitsInVain(List<Wait> known) {
    Wait inner = known.stream().filter(Wait::isInner).reduce((first, later) -> later).orElse(null);
    if (inner != null) {
      end(inner);
    } else if (runs.all().isEmpty()) {
      known.forEach(this::end);
    } else {
      return false;
    }
    return true;
  }

  private void end(Wait wait) {
    waits.remove(wait);
    wait.over.complete(null);
  }

  private AssertionError stuck(String what) {
    Runs.Run run = runs.all().stream().findFirst().orElse(null);
    if (run == null) {
      return Patience.ranOut(what);
    }
    AssertionError stuck =
        new AssertionError(
            "task %s still runs after %d s, here"
                .formatted(run.task(), Patience.LONGEST.toSeconds()));
    stuck.setStackTrace(run.thread().getStackTrace());
    run.thread().interrupt();
    return stuck;
  }

  @Override
  public void close() {
    thread.shutdown();
  }
}
