package dev.warren.engine.task;

import dev.warren.Progress;
import dev.warren.schedule.Hash;
import dev.warren.wire.IntakeFormat;
import dev.warren.wire.Precondition;
import dev.warren.wire.TaskError;
import dev.warren.wire.step.LaterSteps;
import dev.warren.wire.step.Life;
import dev.warren.wire.step.PlanFormat;
import java.time.Duration;
import java.time.Instant;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * The state of a task. {@link TaskStateMachine} defines how replies change it.
 *
 * @param task the registered name
 * @param attempts how many executions have started, as far as workers have reported; 0 before the
 *     first
 * @param retries how many failed attempts have been, or will be, followed by another
 * @param dueAt when it will be sent, for SCHEDULED and RETRYING; null otherwise
 * @param worker the worker that sent the latest reply, or null
 * @param submittedAt when it was accepted
 * @param startedAt when the latest attempt began, by the worker's clock; null if that is unknown
 * @param finishedAt when it reached its final state, by the database's clock; null before
 * @param progress the latest progress of a running attempt, or null
 * @param result the value as JSON text (a task that returned nothing has the text "null"). For a
 *     part of a group, the outcomes of its items so far ({@link ItemOutcomes}); null if there is
 *     none
 * @param error why the task, or its latest attempt, has no result; null otherwise
 * @param part which part of a group it is; null if it belongs to no group
 * @param steps what a durable task or a child has more
 * @param life see {@link Life}; null if the task has none
 */
public record StoredTask(
    UUID id,
    String task,
    String queue,
    TaskOptions options,
    TaskState state,
    int attempts,
    int retries,
    @Nullable Instant dueAt,
    @Nullable String worker,
    Instant submittedAt,
    @Nullable Instant startedAt,
    @Nullable Instant finishedAt,
    @Nullable Progress progress,
    @Nullable String result,
    @Nullable TaskError error,
    @Nullable GroupPart part,
    StepState steps,
    @Nullable Long life) {

  /** An id of version 7 that is older than this at its submission was kept by its caller. */
  private static final Duration FRESH = Duration.ofMinutes(1);

  /**
   * Whether an earlier task may have had this id. A child and a tick that come again are the same
   * task.
   */
  public boolean mayHaveForerunner() {
    boolean isFresh =
        id.version() == 7
            && Instant.ofEpochMilli(id.getMostSignificantBits() >>> 16)
                .plus(FRESH)
                .isAfter(submittedAt);
    return life != null
        && !isFresh
        && part == null
        && (steps.parent() == null || options.origin().retryOf() != null) // it may get one later
        && options.origin().scheduled() == null;
  }

  /**
   * Stands for this task in all that is derived from its id, so that it inherits nothing, also not
   * from its earlier rounds.
   */
  public UUID scope() {
    UUID first =
        life != null && mayHaveForerunner() ? UUID.fromString(Life.name(id.toString(), life)) : id;
    int round = steps.durable().round();
    return round == 0 ? first : Hash.uuid(first, "round\n" + round);
  }

  /** Whether its last attempt has asked to run again later, without using up a retry. */
  public boolean isSnoozing() {
    return state == TaskState.RETRYING && error != null && error.type().equals(TaskError.SNOOZE);
  }

  /** When the first run of a durable task began; of any other, {@link #startedAt}. */
  public @Nullable Instant firstStartedAt() {
    Instant first = steps.durable().story().firstStartedAt();
    return first == null ? startedAt : first;
  }

  /** Whether a wait is over at this time, and no admission follows. */
  public boolean isDueAt(Instant now) {
    return dueAt != null && !dueAt.isAfter(now) && !takesTurns();
  }

  /** Whether it waits for a repair. */
  public boolean isHeld() {
    return StepState.Wait.REPAIR.equals(waitsFor());
  }

  /** Returns the steps about which a person must choose before a resume; null if there are none. */
  public @Nullable LaterSteps undecided() {
    return isHeld() ? steps.durable().story().repair().undecided() : null;
  }

  /**
   * Whether it is a map's item that has failed in a strict order. No other part has a retry of its
   * own.
   */
  public boolean isFailedStrictItem() {
    return part != null
        && part.items() == 1
        && state == TaskState.FAILED
        && options.flow().order() == Flow.Order.STRICT;
  }

  /** Whether it is an undo whose failed calls wait for a repair. */
  public boolean isHeldUndo() {
    return isHeld() && task.equals(PlanFormat.UNDO);
  }

  /** Whether the engine has refused this call. A task that ran may fail with the same type. */
  public boolean wasRefused() {
    return error != null && IntakeFormat.REFUSED.equals(error.type()) && worker == null;
  }

  /** Whether a message with a life, or a reply to it, is about this task. */
  public boolean hasLife(@Nullable Long other) {
    return life == null || other == null || life.equals(other);
  }

  /** What a durable task waits for now, or null. */
  public StepState.@Nullable Wait waitsFor() {
    return state == TaskState.SCHEDULED ? steps.run().waits() : null;
  }

  /** The latest {@link GroupPart#generation} of its messages; 0 if it belongs to no group. */
  public int generation() {
    return part == null ? 0 : part.generation();
  }

  /** Returns the id under which workers know it. */
  public UUID idInMessage() {
    return StoreIds.inMessage(id, generation());
  }

  /** Whether it reaches the outbox only through the admission. */
  public boolean takesTurns() {
    return options.flow().takesTurns();
  }

  /** Returns this task with other options. */
  public StoredTask with(TaskOptions others) {
    TaskBuilder draft = new TaskBuilder(this);
    draft.options = others;
    return draft.done();
  }

  public StoredTask with(StepState others) {
    TaskBuilder draft = new TaskBuilder(this);
    draft.steps = others;
    return draft.done();
  }

  public StoredTask with(DurableState other) {
    return with(steps.with(other));
  }

  /**
   * Returns the task as its row and its callers see it. A woken task and the remaining items of a
   * part are due at once, which is no eta.
   */
  public StoredTask shown() {
    if (state != TaskState.QUEUED) {
      return this;
    }
    TaskBuilder draft = new TaskBuilder(this);
    draft.dueAt = null;
    return draft.done();
  }

  /** A new task: SCHEDULED if its eta is in the future, QUEUED otherwise. */
  public static StoredTask submitted(
      UUID id,
      String task,
      String queue,
      TaskOptions options,
      Instant now,
      @Nullable GroupPart part) {
    Flow.Debounce debounce = options.flow().debounce();
    Instant eta = debounce == null ? options.eta() : now.plus(debounce.quiet());
    boolean later = eta != null && eta.isAfter(now);
    return new StoredTask(
        id,
        task,
        queue,
        options,
        later ? TaskState.SCHEDULED : TaskState.QUEUED,
        0,
        0,
        later ? eta : null,
        null,
        now,
        null,
        null,
        null,
        null,
        null,
        part,
        StepState.NONE,
        Life.next());
  }

  /** Returns an entity tag that changes with the state, the attempt and the wait. */
  public String entityTag() {
    StepState.Wait wait = waitsFor();
    return wait == null
        ? Precondition.tagOf(state(), attempts(), retries())
        : Precondition.tagOf(state(), attempts(), retries(), wait.reason(), wait.step());
  }
}
