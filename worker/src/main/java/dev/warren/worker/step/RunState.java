package dev.warren.worker.step;

import dev.warren.wire.step.EndNote;
import dev.warren.worker.Snooze;
import dev.warren.worker.outcome.Outcome;
import java.time.Duration;
import java.util.concurrent.ForkJoinTask;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Whether a run of a durable task may go on, and how it ends. Guarded by its {@link StepJournal}.
 */
@NullMarked
final class RunState {
  private final StepHost context;
  private final Thread own = Thread.currentThread(); // the task's thread creates this

  private boolean isUnwinding;
  private boolean isOwnThreadUnwinding;
  private boolean isReleased;
  private boolean isCancelled;
  private boolean isUndoReplay;

  // How the run ends, if the task's own rules for retries do not say that.
  private @Nullable Throwable cause;
  private @Nullable EndNote note;
  private @Nullable Duration backOff;

  RunState(StepHost context) {
    this.context = context;
  }

  /**
   * Returns whether the caller is the task's own thread, outside a parallel stream. Such a stream
   * also works on its caller's thread, but not on the same items in each run.
   */
  boolean isOrdered() {
    return isOwnThread()
        && StackWalker.getInstance()
            .walk(frames ->
                frames
                    .map(StackWalker.StackFrame::getClassName)
                    .takeWhile(type -> !type.endsWith(".DurableMethod"))
                    .noneMatch(ForkJoinTask.class.getName()::equals));
  }

  boolean isOwnThread() {
    return own.equals(Thread.currentThread());
  }

  /** Notes that the store has answered that the task is cancelled. */
  void cancelled() {
    isCancelled = true;
  }

  /** Makes the run an undo replay if its task was cancelled before the claim. */
  void claimed() {
    isUndoReplay = isCancelled;
  }

  boolean isUndoReplay() {
    return isUndoReplay;
  }

  /** Returns whether the run is stopped, past its hard time limit, or cancelled since its claim. */
  boolean isCutOff() {
    return context.isGivenUp() || hasMetCancel();
  }

  /** Returns whether the store has told this run of a cancel since its claim. */
  boolean hasMetCancel() {
    return isCancelled && !isUndoReplay;
  }

  boolean isUnwinding() {
    return isUnwinding;
  }

  boolean isOwnThreadUnwinding() {
    return isOwnThreadUnwinding;
  }

  /** Throws if the run must not go on. In an undo replay, each thread unwinds by itself. */
  void requireLive() {
    if (isCutOff() || isReleased || (isUnwinding && !isUndoReplay)) {
      throw unwind();
    }
  }

  /** Throws if the run may begin nothing new. */
  void requireNoUndoReplay() {
    if (isUndoReplay) {
      throw unwind();
    }
  }

  /** Throws if the run may record nothing more. */
  void requireOwned() {
    if (isReleased) {
      throw unwind();
    }
  }

  Unwinding unwind() {
    isUnwinding = true;
    isOwnThreadUnwinding |= isOwnThread();
    return new Unwinding();
  }

  /** Ends a run that may record nothing more. */
  Unwinding release() {
    isReleased = true;
    return unwind();
  }

  /** Ends the run, and holds the task. The code cannot catch that and take another way. */
  Unwinding hold(String why) {
    return hold(why, null);
  }

  /** As above, because of an exception of the method. */
  Unwinding hold(String why, @Nullable Throwable thrown) {
    if (note == null) {
      note = EndNote.HELD;
      cause = new CodeDoesNotFit(why).initCause(thrown);
    }
    return unwind();
  }

  /** Ends the run. Another follows after the longest wait that any thread asks for. */
  Unwinding backOff(Duration wait, Throwable why) {
    if (note == null && (backOff == null || wait.compareTo(backOff) > 0)) {
      backOff = wait;
      cause = why;
    }
    return unwind();
  }

  /** Lets another run follow at once. */
  void runAgain() {
    var _ = backOff(Duration.ZERO, Snooze.of(Duration.ZERO));
  }

  /** Says what the exception of the method means; null leaves that to the task's retries. */
  void endAs(@Nullable EndNote meaning) {
    note = meaning;
  }

  /** Returns what the task throws in place of the method's exception; null if nothing. */
  @Nullable Throwable cause() {
    return cause;
  }

  /** Returns what becomes of a run that has failed; null if the task's retries say that. */
  @Nullable Outcome outcome(Outcome.Failed failed) {
    if (note != null) {
      return note == EndNote.HELD ? failed.held() : failed.onPurpose();
    }
    return backOff == null ? null : failed.after(backOff, cause);
  }
}
