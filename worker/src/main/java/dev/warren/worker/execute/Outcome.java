package dev.warren.worker.execute;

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
import java.util.Objects;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;

/**
 * How one attempt ended. Task code may throw anything; an executor turns everything into these
 * values.
 *
 * @param kind what happened
 * @param value what the task returned. For a failed stored chunk: the values of the items before
 *     the failing item. For REPLACED: the signatures of the tasks. Otherwise null
 * @param error why the attempt did not succeed; null if it did
 * @param retryAfter for RETRY, how long to wait; null otherwise
 * @param log what the attempt has logged; empty if the caller does not get it
 */
public record Outcome(
    Kind kind,
    @Nullable Object value,
    @Nullable TaskError error,
    @Nullable Duration retryAfter,
    List<LogLine> log) {

  /** Creates an outcome without a log. */
  public Outcome(
      Kind kind, @Nullable Object value, @Nullable TaskError error, @Nullable Duration retryAfter) {
    this(kind, value, error, retryAfter, List.of());
  }

  /** Creates an outcome that is not retried. */
  public Outcome(Kind kind, @Nullable Object value, @Nullable TaskError error) {
    this(kind, value, error, null);
  }

  /** This outcome with a log. */
  public Outcome withLog(List<LogLine> lines) {
    return new Outcome(kind, value, error, retryAfter, lines);
  }

  /**
   * Applies the retry rules of the task to this failure: RETRY, GAVE_UP, or this outcome. A passed
   * time limit counts as a {@link TimeoutException}, whatever the task threw.
   *
   * @param thrown the exception that the rules check otherwise
   */
  Outcome retried(RetryPolicy own, Throwable thrown, TaskMessage task) {
    RetryBudget budget = kind == Kind.FAILED ? RetryBudget.of(task.headers()) : null;
    if (kind != Kind.FAILED || (budget == null && !own.exist())) {
      return this;
    }
    RetryPolicy rules = budget == null ? own : own.withCallers(budget.most());

    int retries = budget == null ? task.retries() - RetryBudget.snoozes(task) : budget.used();
    Duration wait = rules.before(isTimeLimitExceeded() ? new TimeoutException() : thrown, retries);
    Object note = budget == null || value != null ? null : closing(thrown);
    Object partial = note == null ? value : note;
    return wait != null
        ? new Outcome(Kind.RETRY, partial, error, wait, log)
        : retries > 0 && own.exist() && !ChunkMessage.is(task.task())
            ? new Outcome(Kind.GAVE_UP, note, error, null, log)
            : new Outcome(kind, partial, error, null, log);
  }

  /** This failure as one that holds its durable task. */
  Outcome held() {
    return new Outcome(Kind.RETRY, EndNote.HELD.beside(value), error, UNLESS_HELD, log);
  }

  /** This failure as one that a durable task has asked for. */
  Outcome onPurpose() {
    return new Outcome(Kind.FAILED, EndNote.FINAL.beside(null), error, null, log);
  }

  /** This failure as one after which a step backs off. */
  Outcome after(Duration wait, @Nullable Throwable thrown) {
    return thrown instanceof Snooze snooze
        ? snoozed(snooze)
        : new Outcome(Kind.RETRY, closing(thrown), error, wait, log);
  }

  /** This failure as one that uses up no retry. */
  Outcome snoozed(Snooze snooze) {
    TaskError why = new TaskError(TaskError.SNOOZE, String.valueOf(snooze.getMessage()), null);
    return new Outcome(
        Kind.RETRY,
        EndNote.SNOOZED.beside(closing(snooze.later())),
        why,
        snooze.later().after(),
        log);
  }

  /** The outcome for a task with {@code @Durable}, which fails only on purpose. */
  public Outcome heldUnlessOnPurpose() {
    return (kind == Kind.FAILED || kind == Kind.GAVE_UP) && EndNote.in(value) == null
        ? held()
        : this;
  }

  /** Whether the task waits for a repair. */
  public boolean isHeld() {
    return kind == Kind.RETRY && EndNote.in(value) == EndNote.HELD;
  }

  private static @Nullable Object closing(@Nullable Throwable thrown) {
    return thrown instanceof RetryLater later && later.closedLimit() != null
        ? new TurnNote(null, later.closedLimit(), later.closesKeyOnly(), later.after().toMillis())
            .json()
        : null;
  }

  /**
   * The task has not run, because it lacks the limits that its code declares.
   *
   * @param note for a store that can give it these limits, or null
   */
  public static Outcome limitNotHeld(String why, @Nullable TurnNote note) {
    return new Outcome(
        Kind.FAILED, note == null ? null : note.json(), new TaskError(Turn.NEEDED, why, null));
  }

  /**
   * This failure as one after which the store tries again, if the caller has retries left; else
   * null.
   */
  public @Nullable Outcome retriedByTheStore(TaskMessage task) {
    Outcome again =
        withoutOutput().retried(RetryPolicy.NONE, new IllegalStateException("lost"), task);
    return again.kind == Kind.RETRY ? again : null;
  }

  /** What happened. */
  public enum Kind {
    /** Ran and returned. */
    SUCCEEDED,
    /** Ran and threw, or its arguments did not fit. */
    FAILED,
    /** Did not run: this worker knows no such task. */
    UNKNOWN_TASK,
    /** Did not run: its caller no longer wants it. */
    EXPIRED,
    /** Did not run, or was interrupted: the task was revoked. */
    REVOKED,
    /** Was interrupted, and must run again: the worker shuts down, or an undo replay follows. */
    ABANDONED,
    /** Ran and threw; runs again after a wait. */
    RETRY,
    /** Ran and threw, and has no retries left. */
    GAVE_UP,
    /** Ended early: other tasks run in its place. */
    REPLACED,
    /** A durable task waits in its store, or another run owns it. Nothing is replied. */
    SUSPENDED,
    /** The child process was lost while the task ran. */
    LOST,
    /** Did not run, and comes again: it lacks a child process, a database or a blob store. */
    NOT_STARTED
  }

  private static final int LONGEST_MESSAGE = 4_000;

  /** An engine that cannot hold a task tries it again after this time. */
  private static final Duration UNLESS_HELD = Duration.ofMinutes(10);

  static Outcome succeeded(@Nullable Object value) {
    return new Outcome(Kind.SUCCEEDED, value, null);
  }

  /**
   * Other tasks run in its place.
   *
   * @param steps their signatures, one after the other
   */
  static Outcome replaced(List<Signature> steps) {
    return new Outcome(Kind.REPLACED, steps, new TaskError("Replaced", "", null));
  }

  /**
   * A failure with an exception's simple name, message and stack trace, all truncated to a limit.
   */
  static Outcome failed(Throwable thrown) {
    return new Outcome(Kind.FAILED, null, ThrownError.of(thrown));
  }

  /** Returns a failure that no exception of the task has caused. */
  public static Outcome failedAs(String type, String message) {
    return of(Kind.FAILED, type, message);
  }

  /** Creates an outcome that has no value, and whose error has no trace. */
  static Outcome of(Kind kind, String type, String message) {
    return new Outcome(kind, null, new TaskError(type, message, null));
  }

  /**
   * The child process was lost while it ran the task.
   *
   * @param how how the child ended
   * @param output the last output of the child
   * @param exposesOutput whether the caller gets the output, too; operators can see it in any case
   */
  public static Outcome lost(String how, String output, boolean exposesOutput) {
    String message =
        exposesOutput && !output.isEmpty() ? how + "; its last lines:\n" + output : how;
    return new Outcome(
        Kind.LOST,
        null,
        new TaskError(
            TaskError.WORKER_LOST,
            bounded(message),
            output.isEmpty() ? null : text(output, LONGEST_MESSAGE)));
  }

  /** The last output of a lost child, or null. */
  public @Nullable String output() {
    return error == null ? null : error.trace();
  }

  /** A copy of this outcome for the caller, without {@link #output}. */
  public Outcome withoutOutput() {
    return error == null
        ? this
        : new Outcome(
            kind, value, new TaskError(error.type(), error.message(), null), retryAfter, log);
  }

  /** The task cannot begin now. */
  public static Outcome notStarted(@Nullable String why) {
    return of(Kind.NOT_STARTED, "NotStarted", bounded(String.valueOf(why)));
  }

  /** Children do not start, and no other worker can take the task. */
  public static Outcome noChildStarts(String why) {
    String remedy = "mend the start of child processes, or run the task in a thread: ";
    return failedAs("ChildDoesNotStart", remedy + bounded(why));
  }

  /** This failure, with the exception that Python callers get. */
  Outcome inPython(Throwable thrown, PythonNames names) {
    if (error == null) {
      return this;
    }
    PythonError python = names.of(thrown, error.message());
    TaskError described = new TaskError(error.type(), error.message(), error.trace(), python);
    return new Outcome(kind, value, described, retryAfter, log);
  }

  static String bounded(String text) {
    return text(text, LONGEST_MESSAGE);
  }

  /** The task was killed at its time limit. */
  public static Outcome timeLimitExceeded(Duration limit) {
    return timeLimitExceeded(limit, null);
  }

  /** Whether the task exceeded one of its time limits. */
  boolean isTimeLimitExceeded() {
    return kind == Kind.FAILED && hasTimeLimitError();
  }

  /** As above, also if a retry follows. */
  boolean hasTimeLimitError() {
    return error != null && error.exceedsTimeLimit();
  }

  /** The task exceeded its time limit, ignores its interrupt, and still runs. */
  static Outcome stuck(Duration limit) {
    Outcome exceeded = timeLimitExceeded(limit);
    TaskError error = Objects.requireNonNull(exceeded.error());
    String message = error.message() + "; it ignores its interrupt, and goes on in its worker";
    return failedAs(error.type(), message);
  }

  /** The failure for a lost child process after the last allowed attempt. */
  public Outcome lostForGood(int times) {
    String how = error == null ? "" : error.message();
    String message =
        "the process that ran it was lost, %s, so it is stopped: %s"
            .formatted(times == 1 ? "once" : times + " times", how);
    return new Outcome(
        Kind.FAILED, value, new TaskError(TaskError.WORKER_LOST, bounded(message), output()));
  }

  /** The worker was lost while it held the task, so often that the task does not run again. */
  public static Outcome workerLost(int times) {
    String message =
        "its worker was lost while it had the task, %s: killed, cut off, or past the broker's consumer_timeout; it is stopped so that it takes no more workers with it"
            .formatted(times == 1 ? "once" : times + " times");
    return failedAs(TaskError.WORKER_LOST, message);
  }

  /**
   * The task exceeded its time limit, whether it then threw or returned.
   *
   * @param thrown the exception that the task threw; null if it returned
   */
  static Outcome timeLimitExceeded(Duration limit, @Nullable Throwable thrown) {
    return exceeded(TaskError.TIME_LIMIT_EXCEEDED, "time limit", limit, thrown);
  }

  /** The task was interrupted at its soft time limit, and ended because of that. */
  static Outcome softTimeLimitExceeded(Duration limit, Throwable thrown) {
    return exceeded(TaskError.SOFT_TIME_LIMIT_EXCEEDED, "soft time limit", limit, thrown);
  }

  private static Outcome exceeded(
      String type, String what, Duration limit, @Nullable Throwable thrown) {
    String seconds = BigDecimal.valueOf(limit.toMillis(), 3).stripTrailingZeros().toPlainString();
    String message = "it ran for longer than its " + what + " of " + seconds + " s";
    String trace = thrown == null ? null : ThrownError.of(thrown).trace();
    return new Outcome(Kind.FAILED, null, new TaskError(type, message, trace));
  }

  public static Outcome unknownTask(String message) {
    return of(Kind.UNKNOWN_TASK, TaskError.NOT_REGISTERED, message);
  }

  /** Not all tasks before a chord's callback have succeeded, so the callback does not run. */
  public static Outcome chordFailed(String why) {
    return failedAs("ChordError", bounded(why));
  }

  /** The task's {@code expires} has passed. */
  public static Outcome expired() {
    return of(Kind.EXPIRED, TaskError.REVOKED, "expired");
  }

  /** The task was revoked before it began. */
  public static Outcome revoked() {
    return of(Kind.REVOKED, TaskError.REVOKED, "revoked");
  }

  /** The task was revoked while it ran, and the interrupt ended it. */
  public static Outcome terminated() {
    return terminated(null);
  }

  /** As above, with the values that a stored chunk has, or null. */
  static Outcome terminated(@Nullable Object partial) {
    return new Outcome(Kind.REVOKED, partial, new TaskError(TaskError.REVOKED, "terminated", null));
  }

  /** A cancel has ended the run of a durable task, which may not have reached an undoWith. */
  public static Outcome beforeUndoReplay() {
    return of(Kind.ABANDONED, TaskError.REVOKED, "cancelled; an undo replay follows");
  }

  /** A cancelled task ends although its undo replay has not reached the next step. */
  public static Outcome undoReplayFailed(String errorType) {
    String message = "cancelled; " + TaskError.UNDO_REPLAY + " failed with " + errorType;
    return of(Kind.REVOKED, TaskError.REVOKED, message);
  }

  /** The run was interrupted, because its process could not show that it still owns the task. */
  public static Outcome fenced() {
    return of(Kind.ABANDONED, TaskError.WORKER_LOST, "its process could not renew its lease");
  }

  /** Whether the task has not run, because it lacks the limits that its code declares. */
  public boolean lacksLimits() {
    return error != null && error.type().equals(Turn.NEEDED);
  }

  /** The worker shuts down. */
  public static Outcome abandoned() {
    return of(Kind.ABANDONED, TaskError.WORKER_SHUTDOWN, "the worker shut down");
  }

  /** Truncates a text, and replaces lone surrogates, which JSON cannot carry. */
  static String text(String text, int longest) {
    String cut = text.length() <= longest ? text : text.substring(0, longest) + "…";
    return new String(cut.getBytes(StandardCharsets.UTF_8), StandardCharsets.UTF_8);
  }

  /** The run has not begun, because its task may belong to another one by now. */
  public static Outcome staleClaim() {
    return notStarted(
        "its claim is no longer fresh, because this process has stood still or was cut off");
  }
}
