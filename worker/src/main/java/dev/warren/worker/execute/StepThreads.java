package dev.warren.worker.execute;

import dev.warren.wire.step.StepRecord;
import dev.warren.wire.step.StepRecord.Kind;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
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

  private record Call(
      String name,
      Kind kind,
      @Nullable CallSite site,
      AtomicBoolean isLatest,
      boolean followsStep) {
    boolean isInRunningJob() {
      return isLatest.get() && site != null && site.isLoose() && site.isRunningInOtherThread();
    }
  }

  private final StepHistory history;
  private final Map<Thread, Call> lastCalls = new HashMap<>();

  StepThreads(StepHistory history) {
    this.history = history;
  }

  /** Notes the calling thread's step. The site may be null in the task's own thread. */
  void begin(String name, Kind kind, @Nullable CallSite site) {
    IS_LATEST.get().set(false);
    IS_LATEST.set(new AtomicBoolean(true));
    Call last = lastCalls.get(Thread.currentThread());
    boolean followsStep = last != null && isAfterStep(last);
    lastCalls.put(Thread.currentThread(), new Call(name, kind, site, IS_LATEST.get(), followsStep));
  }

  /** Notes that the calling thread does not go on behind its step. */
  void unwind() {
    lastCalls.remove(Thread.currentThread());
  }

  /**
   * Whether any thread has only slept or called undoWith since a signal, or since a step or a child
   * that has succeeded.
   */
  boolean isAnyAfterStep() {
    return lastCalls.values().stream().anyMatch(this::isAfterStep);
  }

  /** Whether a call follows a step or an undoWith of its own job, and not just of its thread. */
  boolean continuesJob(CallSite site) {
    Call last = lastCalls.get(site.thread());
    return last != null
        && mayPrecedeUndo(last)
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
        .filter(call -> (call.kind == Kind.STEP || hasSucceeded(call)) && call.isInRunningJob())
        .map(Call::name)
        .sorted()
        .limit(MAX_NAMES)
        .toList();
  }

  private boolean isAfterStep(Call call) {
    StepRecord step = history.get(call.name);
    if (step != null && step.hasWaited()) {
      return call.followsStep || call.kind == Kind.SIGNAL;
    }
    return call.kind == Kind.UNDO ? call.followsStep : hasSucceeded(call);
  }

  private boolean mayPrecedeUndo(Call call) {
    return call.kind == Kind.UNDO || hasSucceeded(call);
  }

  private boolean hasSucceeded(Call call) {
    StepRecord step = history.get(call.name);
    return step != null && step.hasSucceeded();
  }
}
