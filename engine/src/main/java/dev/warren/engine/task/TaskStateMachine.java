package dev.warren.engine.task;

import dev.warren.Progress;
import dev.warren.engine.db.DatabaseTime;
import dev.warren.engine.durable.StepMachine;
import dev.warren.wire.TaskError;
import dev.warren.wire.TaskStatus;
import dev.warren.wire.step.EndNote;
import dev.warren.wire.step.PlanFormat;
import dev.warren.wire.step.Ticket;
import java.math.BigDecimal;
import java.time.Duration;
import java.time.Instant;
import java.util.function.DoubleSupplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Applies replies to a task. Pure functions.
 *
 * <p>The states are ordered: {@code SCHEDULED < QUEUED < STARTED(1) < RETRYING(1) < STARTED(2) < …
 * <} any final state. Replies that would move a task backwards are ignored, so that late, duplicate
 * or reordered replies do no harm.
 *
 * <ol>
 *   <li><b>I1</b> The first final state wins, and only {@link #afterLate} and the values of a
 *       part's items change anything afterwards.
 *   <li><b>I2</b> Each failed attempt but a snooze uses up one retry, however often its reply
 *       arrives. For that, the message of a retry must count higher than every attempt before: its
 *       header {@code retries} is the task's {@link StoredTask#attempts}.
 *   <li><b>I3</b> A failed task with retries left is due again at {@link StoredTask#dueAt}.
 *   <li><b>I4</b> Of a claimed task, only replies with the highest ticket of its owner's lineage
 *       count, and the engine's own. {@link StepMachine} takes it back from STARTED to SCHEDULED
 *       while it waits.
 *   <li><b>I5</b> A failure that a durable task has not asked for holds it: it waits for a repair.
 * </ol>
 *
 * {@link PartStateMachine} has the rules for parts of groups.
 */
public final class TaskStateMachine {

  /** The error of a cancelled task, with Celery's name. */
  public static final TaskError CANCELLED = new TaskError(TaskError.REVOKED, "cancelled", null);

  private static final String EXPIRED = "expired";
  static final int GENERATIONS = 0xFFFF;

  /** The longest text of a worker that an unfinished task keeps. */
  static final int LONGEST_NOTE = 1000;

  public static final int LONGEST_NAME = 255;

  private static final Instant EARLIEST = Instant.EPOCH;
  private static final Instant LATEST = Instant.parse("9999-12-31T00:00:00Z");

  private static final Pattern CURRENT = number("current");
  private static final Pattern TOTAL = number("total");

  private TaskStateMachine() {}

  /**
   * Applies a reply to a task; returns the same object if nothing changes.
   *
   * @param now the end of a task that finishes, and the start of the delay before a retry. Never
   *     from a worker's clock, which may be days off
   * @param jitter from 0 to 1, for {@link RetryBackoff}
   * @param mayRunAgain false for a task that was cancelled while it ran
   */
  public static StoredTask after(
      StoredTask task, TaskUpdate update, Instant now, DoubleSupplier jitter, boolean mayRunAgain) {
    GroupPart part = task.part();
    if (hasEnded(task, update.generation())) { // I1
      return task;
    }
    if (update.worker() != null
        && !task.steps().accepts(update.extras().ticketOfRun(), update.extras().lineage())) { // I4
      return task;
    }
    return switch (update.status()) {
      case STARTED, PROGRESS -> started(task, update, now);
      case RETRY -> delayed(task, update);
      case FAILURE ->
          !namesItsRun(task, update) && isOldFailure(task, update.attempt())
              ? task
              : failed(task, update, now, jitter, mayRunAgain);
      case SUCCESS ->
          part == null
              ? finished(task, update, TaskState.SUCCEEDED, now)
              : PartStateMachine.succeeded(task, part, update, now, mayRunAgain);
      case REVOKED -> revokedOrExpired(task, update, now);
    };
  }

  private static StoredTask revokedOrExpired(StoredTask task, TaskUpdate update, Instant now) {
    if (isExpiryOfACopy(task, update)) {
      return task;
    }
    StepState steps = task.steps();
    if (revoked(update) == TaskState.EXPIRED
        && steps.isDurable()
        && steps.run().owner() != null
        && update.startedAt() == null) {
      // Its first run has ended its expiry, which the redelivered message still had.
      TaskBuilder draft = new TaskBuilder(task);
      draft.state = TaskState.RETRYING;
      draft.dueAt = now;
      draft.steps = steps.next(null).with(steps.run().abandoned(task.state() == TaskState.STARTED));
      return draft.done();
    }
    TaskError failure = steps.durable().story().failure();
    if (failure != null) {
      return failedAfterReplay(task, update, failure, now);
    }
    StoredTask withItems = PartStateMachine.withFinishedItems(task, update);
    return withoutUnrunAttempt(finished(withItems, update, revoked(update), now), update);
  }

  /** A person has failed the task, which was cancelled only to be replayed. */
  private static StoredTask failedAfterReplay(
      StoredTask task, TaskUpdate update, TaskError failure, Instant now) {
    TaskBuilder draft = heard(task, update, task.attempts());
    finish(draft, TaskState.FAILED, now);
    String replay = update.error() == null ? "" : update.error().message();
    int fault = replay.indexOf("; " + TaskError.UNDO_REPLAY);
    draft.error =
        new TaskError(
            failure.type(), failure.message() + (fault < 0 ? "" : replay.substring(fault)), null);
    return draft.done();
  }

  private static boolean hasEnded(StoredTask task, int generation) {
    GroupPart part = task.part();
    return task.state().isFinished()
        || (part != null && generation != (part.generation() & GENERATIONS));
  }

  /**
   * Adds the attempt of a revoked task that began before its worker knew of the cancellation, or
   * takes back one that has not run. Returns the same object for any other late reply.
   */
  public static StoredTask afterLate(StoredTask task, TaskUpdate update) {
    if (isRevokedUnrun(update)) {
      return withoutUnrunAttempt(task, update);
    }
    Instant start = timestamp(update.startedAt());
    Instant end = task.finishedAt();
    boolean hasRun =
        start != null
            || update.status() == TaskStatus.STARTED
            || update.status() == TaskStatus.SUCCESS;
    if (task.state() != TaskState.REVOKED
        || end == null
        || !hasRun
        || update.extras().ticket() != null // its claim has recorded the start, or was refused
        || update.generation() != (task.generation() & GENERATIONS)
        || attempt(task, update) == task.attempts()) {
      return task;
    }
    TaskBuilder draft = new TaskBuilder(task);
    draft.attempts = attempt(task, update);
    draft.worker = worker(task, update);
    draft.startedAt = start != null && start.isBefore(end) ? start : end; // no negative run time
    return draft.done();
  }

  /** A call reports its start when it joins a batch. One that has run ends as "terminated". */
  private static boolean isRevokedUnrun(TaskUpdate update) {
    return update.status() == TaskStatus.REVOKED
        && update.startedAt() != null
        && update.error() != null
        && (update.error().message().equals("revoked") || revoked(update) == TaskState.EXPIRED);
  }

  private static StoredTask withoutUnrunAttempt(StoredTask task, TaskUpdate update) {
    if (!isRevokedUnrun(update)
        || task.state() != revoked(update)
        || task.steps().isDurable() // its attempt spans runs
        || update.generation() != (task.generation() & GENERATIONS)
        || update.attempt() < Math.max(1, task.attempts())) {
      return task;
    }
    TaskBuilder draft = new TaskBuilder(task);
    draft.attempts = Math.min(task.attempts(), update.attempt() - 1);
    draft.startedAt = null;
    return draft.done();
  }

  /**
   * A task may be published twice. What could not claim it must not end its run either. An expiry
   * with a start is of the run itself, which waited in a batch.
   */
  private static boolean isExpiryOfACopy(StoredTask task, TaskUpdate update) {
    StepState.Run run = task.steps().run();
    Long ticket = update.extras().ticket();
    return revoked(update) == TaskState.EXPIRED
        && task.state() == TaskState.STARTED
        && run.owner() != null
        && update.startedAt() == null
        && (update.worker() == null || (ticket != null && Ticket.of(ticket).turn() <= run.turn()));
  }

  private static StoredTask started(StoredTask task, TaskUpdate update, Instant now) {
    boolean running = task.state() == TaskState.STARTED;
    int next = running ? task.attempts() : task.attempts() + 1;
    int attempt = update.attempt() > 0 ? update.attempt() : next;
    if (attempt < next) {
      return task;
    }
    boolean progress = update.status() == TaskStatus.PROGRESS;
    boolean sameAttempt = running && attempt == task.attempts();
    TaskBuilder draft = new TaskBuilder(task);
    draft.state = TaskState.STARTED;
    draft.attempts = attempt;
    draft.dueAt = null;
    draft.worker = worker(task, update);
    draft.startedAt =
        progress && sameAttempt ? startedAt(task, update, attempt) : timestamp(update.startedAt());
    if (!progress && update.startedAt() == null) { // a worker of Celery sends no time
      draft.startedAt = now;
    }
    draft.progress = progress ? progress(update.result()) : null;
    draft.error = null;
    return draft.done();
  }

  /**
   * A worker could not run the task now. The broker still has the message, and will redeliver it.
   */
  private static StoredTask delayed(StoredTask task, TaskUpdate update) {
    int attempt = update.attempt() > 0 ? update.attempt() : Math.max(1, task.attempts());
    boolean known =
        task.state() == TaskState.RETRYING && task.retries() > 0 && attempt == task.attempts();
    if (attempt < task.attempts() || known) {
      return task;
    }
    TaskBuilder draft = heard(task, update, attempt);
    draft.state = TaskState.RETRYING;
    draft.error = brief(update.error());
    return draft.done();
  }

  /** Each retry raises the dispatch, so only the first reply of an attempt has a valid ticket. */
  private static boolean namesItsRun(StoredTask task, TaskUpdate update) {
    return task.steps().isClaimed()
        && update.worker() != null
        && update.extras().ticketOfRun() != null;
  }

  /** Whether another attempt has followed (I2), for a reply without a ticket, such as Celery's. */
  private static boolean isOldFailure(StoredTask task, int attempt) {
    boolean retrying =
        task.state() == TaskState.RETRYING && (task.retries() > 0 || task.isSnoozing());
    if (attempt == 0) {
      return retrying && task.dueAt() != null;
    }
    return retrying ? attempt <= task.attempts() : attempt < task.attempts();
  }

  private static StoredTask failed(
      StoredTask task, TaskUpdate update, Instant now, DoubleSupplier jitter, boolean mayRunAgain) {
    GroupPart part = task.part();
    if (part != null) {
      return PartStateMachine.failed(task, part, update, now, jitter, mayRunAgain);
    }
    if (mayRunAgain && isHeld(task, update)) {
      return held(task, update);
    }
    if (!mayRunAgain || !isRetried(task, update, task.retries())) {
      return finished(task, update, TaskState.FAILED, now);
    }
    TaskBuilder draft = heard(task, update, attempt(task, update));
    retry(draft, update, task.retries(), now, jitter);
    return draft.done();
  }

  private static boolean isHeld(StoredTask task, TaskUpdate update) {
    if (PlanFormat.is(task.task())) {
      return EndNote.read(update.result()) == EndNote.HELD;
    }
    if (!task.steps().isDurable()) {
      return false;
    }
    EndNote note = EndNote.read(update.result());
    if (note != null) {
      return note == EndNote.HELD;
    }
    return has(update, TaskError.NOT_REGISTERED)
        || (has(update, TaskError.NOT_DECODABLE) && task.steps().current() > 0)
        || (task.steps().durable().holdsFailures() && !isRetried(task, update, task.retries()));
  }

  static boolean has(TaskUpdate update, String error) {
    return update.error() != null && update.error().type().equals(error);
  }

  /** The last run is not to blame if no worker knows the task's name. */
  private static StoredTask held(StoredTask task, TaskUpdate update) {
    DurableState before = task.steps().durable();
    DurableState durable = task.task().equals(PlanFormat.UNDO) ? before.nextRound() : before;
    TaskBuilder draft = heard(task, update, attempt(task, update));
    draft.state = TaskState.SCHEDULED;
    draft.error = whole(update.error());
    draft.steps =
        task.steps()
            .next(StepState.Wait.REPAIR)
            .with(has(update, TaskError.NOT_REGISTERED) ? durable : durable.held());
    return draft.done();
  }

  private static StoredTask finished(
      StoredTask task, TaskUpdate update, TaskState state, Instant now) {
    boolean ran = update.status() != TaskStatus.REVOKED;
    TaskBuilder draft = heard(task, update, ran ? attempt(task, update) : task.attempts());
    finish(draft, state, now);
    if (update.status() == TaskStatus.SUCCESS) {
      draft.result = update.result() == null ? "null" : update.result();
    } else {
      draft.error = whole(update.error());
    }
    return draft.done();
  }

  // --- what parts need, too --------------------------------------------------------------------

  /** Applies the fields that every reply at the end of an attempt has. */
  static TaskBuilder heard(StoredTask task, TaskUpdate update, int attempt) {
    TaskBuilder draft = new TaskBuilder(task);
    draft.startedAt = startedAt(task, update, attempt);
    draft.attempts = attempt;
    draft.worker = worker(task, update);
    draft.dueAt = null;
    draft.progress = task.steps().isDurable() ? task.progress() : null; // its steps stay, too
    draft.error = null;
    return draft;
  }

  /** The number of the attempt that ended. */
  static int attempt(StoredTask task, TaskUpdate update) {
    return Math.max(Math.max(1, task.attempts()), update.attempt());
  }

  static void finish(TaskBuilder draft, TaskState state, Instant now) {
    draft.state = state;
    draft.finishedAt = now;
    draft.progress = null;
  }

  /** Whether another attempt follows a failure. A worker of Celery leaves that to the store. */
  static boolean isRetried(StoredTask task, TaskUpdate update, int retries) {
    if (update.extras().isDecided()) {
      return update.extras().dueAt() != null;
    }
    TaskError error = update.error();
    return retries < task.options().maxRetries()
        && (error == null || !error.type().equals(TaskError.NOT_REGISTERED));
  }

  static void retry(
      TaskBuilder draft, TaskUpdate update, int retries, Instant now, DoubleSupplier jitter) {
    BigDecimal least = draft.done().options().more().retryDelay();
    draft.state = TaskState.RETRYING;
    boolean snoozes =
        EndNote.read(update.result()) == EndNote.SNOOZED
            || (draft.part != null && has(update, TaskError.SNOOZE));
    draft.retries = snoozes ? retries : retries + 1;
    draft.steps = draft.steps.retried();
    Instant due = timestamp(update.extras().dueAt());
    Instant done = timestamp(update.doneAt());
    Duration wait =
        due == null || done == null
            ? RetryBackoff.before(retries + 1, jitter.getAsDouble())
            : Duration.between(done, due.isBefore(done) ? done : due);
    Duration asked =
        Duration.ofMillis(least == null || snoozes ? 0 : least.movePointRight(3).longValue());
    draft.dueAt = now.plus(wait.compareTo(asked) < 0 ? asked : wait);
    draft.error = brief(update.error());
  }

  /** The error as an unfinished task keeps it. */
  public static @Nullable TaskError brief(@Nullable TaskError error) {
    return error == null
        ? null
        : new TaskError(name(error.type()), shortened(error.message(), LONGEST_NOTE), null);
  }

  /** The error as a finished task keeps it. */
  static @Nullable TaskError whole(@Nullable TaskError error) {
    return error == null ? null : new TaskError(name(error.type()), error.message(), error.trace());
  }

  public static String shortened(String text, int length) {
    return text.length() <= length ? text : text.substring(0, length) + "…";
  }

  // --- what workers report ---------------------------------------------------------------------

  private static TaskState revoked(TaskUpdate update) {
    return update.error() != null && update.error().message().equals(EXPIRED)
        ? TaskState.EXPIRED
        : TaskState.REVOKED;
  }

  /** The value of the reply, or the known one if it belongs to the same attempt. */
  private static @Nullable Instant startedAt(StoredTask task, TaskUpdate update, int attempt) {
    Instant reported = timestamp(update.startedAt());
    boolean isFromAnEvent = task.attempts() == 0 && task.part() == null;
    return reported != null || (attempt != task.attempts() && !isFromAnEvent)
        ? reported
        : task.startedAt();
  }

  private static @Nullable String worker(StoredTask task, TaskUpdate update) {
    return update.worker() == null ? task.worker() : name(update.worker());
  }

  private static String name(String text) {
    return shortened(text, LONGEST_NAME);
  }

  /** A timestamp of a worker, or null if the database cannot hold it. */
  public static @Nullable Instant timestamp(@Nullable Instant reported) {
    return reported == null || reported.isBefore(EARLIEST) || reported.isAfter(LATEST)
        ? null
        : DatabaseTime.micros(reported);
  }

  private static @Nullable Progress progress(@Nullable String json) {
    return json == null ? null : new Progress(find(CURRENT, json), find(TOTAL, json));
  }

  private static long find(Pattern number, String json) {
    Matcher found = number.matcher(json);
    return found.find() ? Long.parseLong(found.group(1)) : 0;
  }

  private static Pattern number(String name) {
    return Pattern.compile("\"" + name + "\"\\s*:\\s*(-?\\d{1,18})");
  }
}
