package dev.warren.worker.slot;

import dev.warren.concurrent.DeferredInterrupts;
import dev.warren.wire.TaskMessage;
import dev.warren.worker.batch.BatchMessage;
import dev.warren.worker.execute.TaskExecutor;
import dev.warren.worker.log.TaskLogContext;
import dev.warren.worker.outcome.Outcome;
import dev.warren.worker.step.StepLine;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * One run of some calls of a batched task, in one slot. Thread-safe.
 *
 * <ul>
 *   <li>R1: Each call gets an outcome, or joins a run of half the size. It does so only after a
 *       crash, or if its task asks for that.
 *   <li>R2: A cancelled call that has not begun ends at once. One that runs gets the outcome of its
 *       run, which is interrupted only if all its calls are cancelled.
 * </ul>
 */
@NullMarked
final class BatchRun {
  /** A call that waits for its outcome. */
  static final class Call {
    final TaskMessage task;
    final CompletableFuture<Outcome> outcome = new CompletableFuture<>();
    private final @Nullable StepLine line = StepLine.current();
    private @Nullable BatchRun run; // guarded by this; null unless it runs
    private volatile boolean hasRun; // written under this lock
    private volatile boolean isCancelled; // written under this lock

    Call(TaskMessage task) {
      this.task = task;
    }

    /** Ends the call if its time to begin is over. Only for a call that does not run. */
    void expireAt(Instant now) {
      Instant expires = task.expires();
      if (expires != null && !now.isBefore(expires)) {
        outcome.complete(Outcome.expired());
      }
    }

    /** Ends the call if its claim has gone stale while it waited. May block. */
    void endIfStale() {
      if (line != null && !outcome.isDone() && !line.mayBegin()) {
        outcome.complete(Outcome.staleClaim());
      }
    }

    void cancel() {
      BatchRun running;
      synchronized (this) {
        isCancelled = true;
        running = run;
      }
      if (running == null) {
        endCancelled();
      } else {
        running.interruptIfUnwanted();
      }
    }

    private void endCancelled() {
      outcome.complete(hasRun ? Outcome.terminated() : Outcome.revoked());
    }

    /** Enters a run, or leaves one with null. Returns false if the call needs no run any more. */
    private synchronized boolean moveTo(@Nullable BatchRun next) {
      if (isCancelled) {
        endCancelled();
      }
      run = next;
      hasRun |= !outcome.isDone();
      return !outcome.isDone();
    }
  }

  private final boolean halveOnFailure;
  private final List<Call> calls = new ArrayList<>(); // guarded by this while the run begins
  private final Thread thread = Thread.currentThread();
  private boolean hasEnded; // guarded by this
  private volatile boolean isUnwanted; // written under this lock

  BatchRun(boolean halveOnFailure) {
    this.halveOnFailure = halveOnFailure;
  }

  /**
   * Runs calls in the calling thread. Never throws.
   *
   * @param held the run's slots, which a stuck run gives up
   * @return the calls that have to run again, in halves
   */
  List<Call> run(
      List<Call> gathered, TaskExecutor executor, SlotThreads threads, SlotNumbers.Held held) {
    synchronized (this) {
      gathered.stream().filter(call -> call.moveTo(this)).forEach(calls::add);
    }
    if (calls.isEmpty()) {
      return List.of();
    }
    List<TaskMessage> tasks = calls.stream().map(call -> call.task).toList();
    TaskMessage task = tasks.size() == 1 ? tasks.get(0) : BatchMessage.of(tasks);
    AtomicBoolean isOver = new AtomicBoolean();
    TaskLogContext.put(task.id());
    Outcome outcome =
        executor.run(
            task,
            () -> isUnwanted,
            progress -> {},
            stuck -> {
              if (!isOver.getAndSet(true)) {
                held.close();
                threads.stuck();
                calls.forEach(call -> call.outcome.complete(stuck));
              }
            });
    TaskLogContext.clear();
    end();
    if (isOver.getAndSet(true)) {
      threads.recovered();
      return List.of();
    }
    return handOut(outcome);
  }

  private List<Call> handOut(Outcome outcome) {
    if (outcome instanceof Outcome.Batch each) {
      for (int i = 0; i < calls.size(); i++) {
        calls.get(i).outcome.complete(each.ofCalls().get(i));
      }
      return List.of();
    }
    boolean mayRunAgain =
        switch (outcome) {
          case Outcome.Lost _ -> true;
          // Calls that are all cancelled take this way to end as such.
          case Outcome.Failed _, Outcome.Retry _, Outcome.GaveUp _ -> halveOnFailure || isUnwanted;
          default -> false;
        };
    if (mayRunAgain && calls.size() > 1) {
      return calls.stream().filter(call -> call.moveTo(null)).toList();
    }
    calls.forEach(call -> call.outcome.complete(outcome));
    return List.of();
  }

  private synchronized void interruptIfUnwanted() {
    if (!hasEnded && !isUnwanted && calls.stream().allMatch(call -> call.isCancelled)) {
      isUnwanted = true;
      DeferredInterrupts.send(thread);
    }
  }

  private synchronized void end() {
    hasEnded = true;
    if (isUnwanted) {
      Thread.interrupted(); // it may have come after the end
    }
  }
}
