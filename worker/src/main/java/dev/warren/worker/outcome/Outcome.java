package dev.warren.worker.outcome;

import dev.warren.wire.ChunkMessage;
import dev.warren.wire.LogLine;
import dev.warren.wire.PythonError;
import dev.warren.wire.RetryBudget;
import dev.warren.wire.TaskError;
import dev.warren.wire.TaskMessage;
import dev.warren.wire.Turn;
import dev.warren.wire.TurnNote;
import dev.warren.wire.celery.Signature;
import dev.warren.wire.step.EndNote;
import dev.warren.worker.RetryLater;
import dev.warren.worker.Snooze;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;

/**
 * How one attempt ended. Task code may throw anything; an executor turns everything into these
 * values.
 */
public sealed interface Outcome
    permits Outcome.Succeeded,
        ChunkOutcome,
        Outcome.Batch,
        Outcome.Replaced,
        Outcome.Suspended,
        Outcome.Unsuccessful {

  /**
   * The task has returned.
   *
   * @param log what the attempt has logged; empty if the caller does not get it
   */
  record Succeeded(@Nullable Object result, List<LogLine> log) implements Outcome {}

  /** A batch has run, and each of its calls has an outcome of its own. */
  record Batch(List<Outcome> ofCalls) implements Outcome {}

  /** The task has ended early. These steps run in its place, one after the other. */
  record Replaced(List<Signature> steps) implements Outcome {}

  /** A durable task waits in its store, or another run owns it. Nothing is replied. */
  record Suspended() implements Outcome {}

  /** An outcome that has an error. */
  sealed interface Unsuccessful extends Outcome {
    Failure failure();

    @Override
    default TaskError error() {
      return failure().error();
    }
  }

  /** The task has thrown, or its arguments did not fit. */
  record Failed(Failure failure) implements Unsuccessful {

    /** An engine that cannot hold a task tries it again after this time. */
    private static final Duration UNLESS_HELD = Duration.ofMinutes(10);

    /**
     * Applies the retry rules of the task. A passed time limit counts as a {@link
     * TimeoutException}, whatever the task threw.
     *
     * @param thrown the exception that the rules check otherwise
     */
    public Unsuccessful retried(RetryPolicy own, Throwable thrown, TaskMessage task) {
      RetryBudget budget = RetryBudget.of(task.headers());
      if (budget == null && !own.exist()) {
        return this;
      }
      RetryPolicy rules = budget == null ? own : own.withCallers(budget.most());
      int retries = budget == null ? task.retries() - RetryBudget.snoozes(task) : budget.used();
      Duration wait = rules.before(hasTimeLimitError() ? new TimeoutException() : thrown, retries);
      Failure noted = budget == null ? failure : failure.with(null, closing(thrown));
      if (wait != null) {
        return new Retry(noted, wait);
      }
      return retries > 0 && own.exist() && !ChunkMessage.is(task.task())
          ? new GaveUp(noted)
          : new Failed(noted);
    }

    /** Returns this failure as one that holds its durable task. */
    public Retry held() {
      return new Retry(failure.with(EndNote.HELD, failure.turn()), UNLESS_HELD);
    }

    /** Returns this failure as one that a durable task has asked for. */
    public Failed onPurpose() {
      return new Failed(failure.with(EndNote.FINAL, null));
    }

    /** Returns this failure as one after which a step backs off. */
    public Retry after(Duration wait, @Nullable Throwable thrown) {
      return thrown instanceof Snooze snooze
          ? snoozed(snooze)
          : new Retry(failure.with(null, closing(thrown)), wait);
    }

    /** Returns this failure as one that uses up no retry. */
    public Retry snoozed(Snooze snooze) {
      TaskError why = new TaskError(TaskError.SNOOZE, String.valueOf(snooze.getMessage()), null);
      return new Retry(
          failure.with(why).with(EndNote.SNOOZED, closing(snooze.later())), snooze.later().after());
    }

    /** Returns this failure with the exception that Python callers get. */
    public Failed inPython(Throwable thrown, PythonNames names) {
      TaskError error = error();
      PythonError python = names.of(thrown, error.message());
      return new Failed(
          failure.with(new TaskError(error.type(), error.message(), error.trace(), python)));
    }

    private static @Nullable TurnNote closing(@Nullable Throwable thrown) {
      return thrown instanceof RetryLater later && later.closedLimit() != null
          ? new TurnNote(null, later.closedLimit(), later.closesKeyOnly(), later.after().toMillis())
          : null;
    }
  }

  /** The task has thrown, and runs again after a wait. */
  record Retry(Failure failure, Duration after) implements Unsuccessful {

    /** Returns whether the task waits for a repair. */
    public boolean isHeld() {
      return failure.end() == EndNote.HELD;
    }

    public boolean isSnooze() {
      return failure.end() == EndNote.SNOOZED;
    }
  }

  /** The task has thrown, and has no retries left. */
  record GaveUp(Failure failure) implements Unsuccessful {}

  /** The task has not run, because this worker does not know it. */
  record UnknownTask(Failure failure) implements Unsuccessful {}

  /** The task has not run, because its caller no longer wants it. */
  record Expired(Failure failure) implements Unsuccessful {}

  /** The task was revoked. It has not run, or was interrupted. */
  record Revoked(Failure failure) implements Unsuccessful {}

  /** The task was interrupted, and runs again: the worker stops, or an undo replay follows. */
  record Abandoned(Failure failure) implements Unsuccessful {}

  /** The task's process was lost. The trace of the error is the last output of that process. */
  record Lost(Failure failure) implements Unsuccessful {

    /** Returns the failure after the last allowed attempt. It has no output. */
    public Failed forGood(int times) {
      String message =
          "the process that ran it was lost, %s, so it is stopped: %s"
              .formatted(times == 1 ? "once" : times + " times", error().message());
      return failedAs(TaskError.WORKER_LOST, bounded(message));
    }
  }

  /** The task has not run, and comes again: it lacks a child, a database or a blob store. */
  record NotStarted(Failure failure) implements Unsuccessful {}

  /** Returns why the attempt has not succeeded; null if it has. */
  default @Nullable TaskError error() {
    return null;
  }

  /** Returns whether the task has exceeded one of its time limits, also if a retry follows. */
  default boolean hasTimeLimitError() {
    return this instanceof Unsuccessful it && it.error().exceedsTimeLimit();
  }

  /** Returns what the attempt has logged; empty if the caller does not get it. */
  default List<LogLine> log() {
    return this instanceof Unsuccessful it ? it.failure().log() : List.of();
  }

  /** Returns this outcome with a log, if its reply can carry one. */
  default Outcome withLog(List<LogLine> lines) {
    return switch (this) {
      case Succeeded it -> new Succeeded(it.result, lines);
      case Failed it -> new Failed(it.failure.withLog(lines));
      case GaveUp it -> new GaveUp(it.failure.withLog(lines));
      case Retry it -> new Retry(it.failure.withLog(lines), it.after);
      case Revoked it -> new Revoked(it.failure.withLog(lines));
      case Abandoned it -> new Abandoned(it.failure.withLog(lines));
      default -> this;
    };
  }

  static Succeeded succeeded(@Nullable Object result) {
    return new Succeeded(result, List.of());
  }

  /** Returns a failure with an exception's simple name, message and trace, each cut to a limit. */
  static Failed failed(Throwable thrown) {
    return new Failed(new Failure(ThrownError.of(thrown)));
  }

  /** Returns a failure that no exception of the task has caused. */
  static Failed failedAs(String type, String message) {
    return new Failed(new Failure(type, message));
  }

  /**
   * The task has not run, because it lacks the limits that its code declares.
   *
   * @param note for a store that can give it these limits, or null
   */
  static Failed limitNotHeld(String why, @Nullable TurnNote note) {
    return new Failed(new Failure(Turn.NEEDED, why).with(null, note));
  }

  /**
   * The child process was lost while it ran the task.
   *
   * @param how how the child ended
   * @param output the last output of the child
   * @param exposesOutput whether the caller gets the output, too; operators can see it in any case
   */
  static Lost lost(String how, String output, boolean exposesOutput) {
    String message =
        exposesOutput && !output.isEmpty() ? how + "; its last lines:\n" + output : how;
    String trace = output.isEmpty() ? null : bounded(output);
    return new Lost(new Failure(new TaskError(TaskError.WORKER_LOST, bounded(message), trace)));
  }

  /** The worker was lost while it held the task, so often that the task does not run again. */
  static Failed workerLost(int times) {
    String message =
        "its worker was lost while it had the task, %s: killed, cut off, or past the broker's consumer_timeout; it is stopped so that it takes no more workers with it"
            .formatted(times == 1 ? "once" : times + " times");
    return failedAs(TaskError.WORKER_LOST, message);
  }

  /** The task cannot begin now. */
  static NotStarted notStarted(@Nullable String why) {
    return new NotStarted(new Failure("NotStarted", bounded(String.valueOf(why))));
  }

  /** The run has not begun, because its task may belong to another one by now. */
  static NotStarted staleClaim() {
    return notStarted(
        "its claim is no longer fresh, because this process has stood still or was cut off");
  }

  /** Children do not start, and no other worker can take the task. */
  static Failed noChildStarts(String why) {
    String remedy = "mend the start of child processes, or run the task in a thread: ";
    return failedAs("ChildDoesNotStart", remedy + bounded(why));
  }

  /**
   * The task exceeded its time limit, whether it then threw or returned.
   *
   * @param thrown the exception that the task threw; null if it returned, or was killed
   */
  static Failed timeLimitExceeded(Duration limit, @Nullable Throwable thrown) {
    return exceeded(TaskError.TIME_LIMIT_EXCEEDED, "time limit", limit, thrown);
  }

  /** The task was interrupted at its soft time limit, and ended because of that. */
  static Failed softTimeLimitExceeded(Duration limit, Throwable thrown) {
    return exceeded(TaskError.SOFT_TIME_LIMIT_EXCEEDED, "soft time limit", limit, thrown);
  }

  /** The task exceeded its time limit, ignores its interrupt, and still runs. */
  static Failed stuck(Duration limit) {
    TaskError error = timeLimitExceeded(limit, null).error();
    return failedAs(
        error.type(), error.message() + "; it ignores its interrupt, and goes on in its worker");
  }

  private static Failed exceeded(
      String type, String what, Duration limit, @Nullable Throwable thrown) {
    String seconds = BigDecimal.valueOf(limit.toMillis(), 3).stripTrailingZeros().toPlainString();
    String message = "it ran for longer than its " + what + " of " + seconds + " s";
    String trace = thrown == null ? null : ThrownError.of(thrown).trace();
    return new Failed(new Failure(new TaskError(type, message, trace)));
  }

  static UnknownTask unknownTask(String message) {
    return new UnknownTask(new Failure(TaskError.NOT_REGISTERED, message));
  }

  /** Not all tasks before a chord's callback have succeeded, so the callback does not run. */
  static Failed chordFailed(String why) {
    return failedAs("ChordError", bounded(why));
  }

  /** The task's {@code expires} has passed. */
  static Expired expired() {
    return new Expired(new Failure(TaskError.REVOKED, "expired"));
  }

  /** The task was revoked before it began. */
  static Revoked revoked() {
    return new Revoked(new Failure(TaskError.REVOKED, "revoked"));
  }

  /** The task was revoked while it ran, and the interrupt ended it. */
  static Revoked terminated() {
    return new Revoked(new Failure(TaskError.REVOKED, "terminated"));
  }

  /** A cancel has ended the run of a durable task, which may not have reached an undoWith. */
  static Abandoned beforeUndoReplay() {
    return new Abandoned(new Failure(TaskError.REVOKED, "cancelled; an undo replay follows"));
  }

  /** A cancelled task ends although its undo replay has not reached the next step. */
  static Revoked undoReplayFailed(String errorType) {
    String message = "cancelled; " + TaskError.UNDO_REPLAY + " failed with " + errorType;
    return new Revoked(new Failure(TaskError.REVOKED, message));
  }

  /** The run was interrupted, because its process could not show that it still owns the task. */
  static Abandoned fenced() {
    return new Abandoned(
        new Failure(TaskError.WORKER_LOST, "its process could not renew its lease"));
  }

  /** The worker shuts down. */
  static Abandoned abandoned() {
    return new Abandoned(new Failure(TaskError.WORKER_SHUTDOWN, "the worker shut down"));
  }

  /** Cuts a text to the length of an error's message. */
  static String bounded(String text) {
    return text(text, 4_000);
  }

  /** Truncates a text, and replaces lone surrogates, which JSON cannot carry. */
  static String text(String text, int longest) {
    String cut = text.length() <= longest ? text : text.substring(0, longest) + "…";
    return new String(cut.getBytes(StandardCharsets.UTF_8), StandardCharsets.UTF_8);
  }
}
