package dev.warren.worker.execute;

import dev.warren.wire.step.StepRecord;
import dev.warren.wire.step.StepRecord.Kind;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Tracks which threads of a run are between a step and their next call, which may be an undoWith.
 * Not thread-safe.
 */
@NullMarked
final class StepThreads {
  private static final int MAX_NAMES = 10;

  /** Of the thread's latest call in any run. A pool's thread may go on with another task's job. */
  private static final ThreadLocal<AtomicBoolean> IS_LATEST =
      ThreadLocal.withInitial(AtomicBoolean::new);

  private record Call(String name, Kind kind, @Nullable CallSite site, AtomicBoolean isLatest) {
    boolean isInRunningJob() {
      return isLatest.get() && site != null && site.isLoose() && site.isRunningInOtherThread();
    }
  }

  private final StepHistory history;
  private final Thread own;
  private final Map<Thread, Call> lastCalls = new HashMap<>();
  private final Set<String> failedSteps = new HashSet<>();
  private final Set<Thread> waiting = new HashSet<>();
  private boolean hasForked;
  private boolean hasStoppedInCall;

  StepThreads(StepHistory history, Thread own) {
    this.own = own;
    this.history = history;
  }

  /** Notes the calling thread's step. The site may be null in the task's own thread. */
  void begin(String name, Kind kind, @Nullable CallSite site) {
    IS_LATEST.get().set(false);
    IS_LATEST.set(new AtomicBoolean(true));
    lastCalls.put(Thread.currentThread(), new Call(name, kind, site, IS_LATEST.get()));
    hasForked |= site != null && site.isLoose();
    hasStoppedInCall = false;
  }

  /** Notes that the code has got a step's exception, and may go on from it. */
  void failed(String name) {
    failedSteps.add(name);
  }

  /** Whether a step has failed in this run, and not for an interrupt. */
  boolean hasFailed(String name) {
    return failedSteps.contains(name);
  }

  /** Notes that the calling thread is in a wait, until it calls {@link #endWait}. */
  void beginWait() {
    waiting.add(Thread.currentThread());
  }

  void endWait() {
    waiting.remove(Thread.currentThread());
  }

  /**
   * Notes that the calling thread does not go on behind its call.
   *
   * @param mayBeCleanUp whether an interrupt may have led to this call, past an undoWith
   */
  void unwind(boolean mayBeCleanUp) {
    lastCalls.remove(Thread.currentThread());
    hasStoppedInCall |= !mayBeCleanUp && own.equals(Thread.currentThread());
  }

  /** Whether the code has certainly reached each undoWith before the call that has ended it. */
  boolean hasStoppedInCall() {
    return hasStoppedInCall && !hasForked;
  }

  /**
   * Whether a call follows another one of its own job, and not just of its thread. The task's own
   * thread may have joined a job that has unwound, so there it must follow a success or an
   * undoWith.
   */
  boolean continuesJob(CallSite site) {
    Call last = lastCalls.get(site.thread());
    return last != null
        && (site.isLoose() ? mayPrecedeUndo(last) : last.kind == Kind.UNDO || hasSucceeded(last))
        && (last.site == null ? !site.isLoose() : site.follows(last.site));
  }

  /** Whether a job in another thread still runs, and may be about to record an undo call. */
  boolean mayStillRecordUndo() {
    return lastCalls.values().stream().filter(this::mayPrecedeUndo).anyMatch(Call::isInRunningJob);
  }

  /** Whether such a job looks like the one that has made the call, and not a pool's next. */
  boolean isAnyJobPastItsStep() {
    return lastCalls.values().stream()
        .filter(call -> mayPrecedeUndo(call) && call.isInRunningJob())
        .anyMatch(call -> call.site != null && call.site.isInSameJob());
  }

  /** Returns some of the steps that jobs in other threads are in, or right behind. */
  List<String> stepsOfRunningJobs() {
    return lastCalls.values().stream()
        .filter(call -> call.kind == Kind.STEP || (call.kind != Kind.UNDO && mayPrecedeUndo(call)))
        .filter(Call::isInRunningJob)
        .map(Call::name)
        .sorted()
        .limit(MAX_NAMES)
        .toList();
  }

  private boolean hasSucceeded(Call call) {
    StepRecord step = history.get(call.name);
    return step != null && step.hasSucceeded();
  }

  /** Whether the call is over, and its thread is back in the task's code. */
  private boolean mayPrecedeUndo(Call call) {
    if (call.site != null && waiting.contains(call.site.thread())) {
      return false;
    }
    StepRecord step = history.get(call.name);
    return call.kind == Kind.UNDO
        || hasFailed(call.name)
        || (step != null && step.kind() != Kind.ATTEMPT);
  }
}
