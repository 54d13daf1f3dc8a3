package dev.warren.worker.job;

import dev.warren.wire.TaskError;
import dev.warren.wire.TaskMessage;
import dev.warren.wire.Turn;
import dev.warren.wire.celery.Signature;
import dev.warren.wire.step.GiveBack;
import dev.warren.worker.step.StepRun;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * A task as its source hands it to a slot. The methods only move it; {@link JobLifecycle} decides.
 * It calls one method of the last group, once. Thread-safe; only the middle group may block.
 */
public interface Job {

  /**
   * How often a task has lost its worker or its process.
   *
   * @param charged those that count towards its end. A new step forgives the earlier ones
   * @param areCounted false if the source could not count a further loss
   */
  record Losses(int all, int charged, boolean areCounted) {}

  String queue();

  TaskMessage task();

  /** Returns the size of the arguments. */
  int bytes();

  Losses losses();

  /** Returns the key and the limits that an engine has given the task. */
  Turn turn();

  /** Returns since when the task has found no worker that knows it; null if it has not. */
  @Nullable Instant unknownSince();

  /** Returns how long the task has waited since it was due; null if that is unknown. */
  default @Nullable Duration waited(Instant now) {
    return null;
  }

  /** Returns the headers as the caller has sent them. */
  default Map<String, @Nullable Object> headers() {
    return task().headers();
  }

  /** Returns the number by which the source knows this job, for its span. */
  default long tag() {
    return 0;
  }

  /** Returns whether the source has seen the task expire. */
  default boolean hasExpired() {
    return false;
  }

  /** Returns whether the source has seen the task cancelled. */
  default boolean isRevoked() {
    return false;
  }

  /** Returns whether the task is cancelled, and only its own code can tell what to undo. */
  default boolean awaitsUndo() {
    return false;
  }

  /** Returns whether the task was delayed, and has come ahead of new ones. */
  default boolean isDue() {
    return false;
  }

  /** Returns whether the task was sent by the store of another application. */
  default boolean isOfAnotherStore(TaskMessage task) {
    return false;
  }

  /** Returns whether the source can bring the task again as this next attempt. */
  default boolean canRetry(TaskMessage next) {
    return true;
  }

  // --- around a run ------------------------------------------------------------------------------

  /**
   * Returns the callback of a chord with its arguments; null if the source has taken the job back.
   *
   * @param failed gets the task that fails, and why, if the callback will never run
   */
  default @Nullable TaskMessage callback(
      TaskMessage chord, BiConsumer<TaskMessage, String> failed) {
    throw new IllegalStateException("this source calls its chords itself");
  }

  /** Asks the source just before a run. Returns false if it has taken the job back. */
  default boolean mayBegin() {
    return true;
  }

  /** Returns the way of a run to its store; null for a direct task. */
  default @Nullable StepRun openRun(TaskMessage task) {
    return null;
  }

  /**
   * Notes that the store has granted the run. Returns false if the source has taken the job back.
   */
  default boolean granted(StepRun run) {
    return true;
  }

  /** Notes that the code begins. The source interrupts it if another run supersedes this one. */
  default void begins(Runnable interrupt) {}

  /** Notes that the code has left its thread. */
  default void ends() {}

  /**
   * Returns whether the run may have lost its task to another one, so that nothing of it counts.
   */
  default boolean isFenced() {
    return false;
  }

  /** Tells the caller how far the task is. This may be lost. */
  void report(TaskMessage task, TaskReport interim);

  // --- the end -----------------------------------------------------------------------------------

  /** Sends the last reply, and the tasks that follow. */
  void complete(TaskMessage task, TaskReport last);

  /** As above, for a reply in two parts. */
  default void complete(TaskMessage task, TaskReport part, TaskReport last) {
    report(task, part);
    complete(task, last);
  }

  /** Keeps a direct task for an operator, and completes it. */
  default void deadLetter(
      TaskMessage task, String reason, TaskReport last, @Nullable String output) {
    complete(task, last);
  }

  /** Sends the tasks that run in the place of this one. */
  void replace(TaskMessage task, List<Signature> steps);

  /** Tells the caller of a direct task, and brings its next attempt at the time of that attempt. */
  void retry(TaskMessage task, TaskMessage next, TaskReport why);

  /** Brings a task that has not begun again after a wait. */
  void defer(TaskMessage task, Duration wait);

  /** As {@link #defer}, for a task that waits for a worker that knows it. */
  void deferUnknown(TaskMessage task, Instant since, Duration wait, TaskError why);

  /** Brings the task again without an outcome. */
  void giveBack(GiveBack why);

  /** As {@link #giveBack}, after a run that this worker has interrupted. */
  default void interrupted(TaskMessage task, TaskReport why) {
    giveBack(GiveBack.stopped(why.error()));
  }

  /**
   * Gives a direct task to an engine, which keeps its limits and replies to its caller.
   *
   * @param headers name the queue and the options for the engine
   * @param refused gets the reason if no engine can take it; the job is still open then
   */
  void handOver(
      TaskMessage task, Map<String, Object> headers, TaskReport waits, Consumer<String> refused);

  /** Drops the job without a reply: its task waits in the store, or another run has it. */
  void forget();

  /** Returns the job as commands and a stop see it. */
  HeldTask held();
}
