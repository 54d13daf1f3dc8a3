package dev.warren.engine.task;

import dev.warren.schedule.Hash;
import dev.warren.wire.TaskError;
import dev.warren.wire.TaskIds;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.Objects;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * What the events of workers say about a task that this producer has not submitted. One event gives
 * a part, and {@link #merge} joins the parts.
 *
 * @param submittedAt the timestamp of the first event
 * @param startedAt when the latest attempt began; null if no event says so
 * @param retries how many failed attempts were followed by another
 */
public record ObservedTask(
    UUID id, Call call, Step step, int retries, Instant submittedAt, @Nullable Instant startedAt) {

  private static final UUID MESSAGE_IDS = UUID.fromString("7d1f0c6e-52b4-4a0e-9a43-1c5be0d2f8a7");

  /** By how much the clocks of two programs may differ without an effect on {@link #merge}. */
  private static final Duration SKEW = Duration.ofSeconds(2);

  /** The UUID of a task whose caller chose its id, which may be any text. */
  public static UUID idOf(String messageId) {
    UUID id = TaskIds.parse(messageId);
    return id == null ? Hash.uuid(MESSAGE_IDS, messageId) : id;
  }

  /**
   * What was called, as text. Each field is null while no event has it.
   *
   * @param task the registered name
   * @param args the positional arguments as Python writes them, perhaps cut
   * @param kwargs the keyword arguments, in the same form
   * @param root the first task of the workflow
   * @param parent the task that has submitted this one
   * @param dueAt the earliest start
   * @param messageId the id that the caller chose; null if it is the text of the task's UUID
   */
  public record Call(
      @Nullable String task,
      @Nullable String queue,
      @Nullable String args,
      @Nullable String kwargs,
      @Nullable UUID root,
      @Nullable UUID parent,
      @Nullable Instant dueAt,
      @Nullable String messageId) {

    /** Whether both name their task, and differ in it. */
    private boolean isOtherThan(Call other) {
      return task != null && other.task != null && !task.equals(other.task);
    }

    private Call merge(Call other) {
      return new Call(
          greater(task, other.task),
          greater(queue, other.queue),
          greater(args, other.args),
          greater(kwargs, other.kwargs),
          greater(root, other.root),
          greater(parent, other.parent),
          greater(dueAt, other.dueAt),
          greater(messageId, other.messageId));
    }
  }

  /**
   * The latest step that is known.
   *
   * @param at its timestamp, by the worker's clock
   * @param clock the worker's logical clock, which orders steps of the same timestamp
   * @param worker the worker's name; null if a client has sent the event
   * @param result the value of a succeeded task as Python writes it, perhaps cut
   * @param error why the task, or its latest attempt, has failed
   */
  public record Step(
      TaskState state,
      Instant at,
      long clock,
      @Nullable String worker,
      @Nullable String result,
      @Nullable TaskError error) {

    /** The text decides between steps of two workers at the same time. */
    private static final Comparator<Step> TIME =
        Comparator.comparing(Step::at)
            .thenComparing(Step::clock)
            .thenComparing(Step::state)
            .thenComparing(Step::toString);

    /**
     * A final state wins. Of two final states the earlier one wins, and of two others the later
     * one.
     */
    private Step merge(Step other) {
      boolean isFinal = state.isFinished();
      if (isFinal != other.state.isFinished()) {
        return isFinal ? this : other;
      }
      return TIME.compare(this, other) < 0 == isFinal ? this : other;
    }
  }

  /**
   * Joins what two events, or sets of events, say about the task. Neither their order nor a
   * repetition has an effect, as long as the id is used once. If a task is sent again with the id
   * of one that has ended, it takes that one's place.
   */
  public ObservedTask merge(ObservedTask other) {
    if (other.follows(this)) {
      return other;
    }
    if (follows(other)) {
      return this;
    }
    Call both = call.merge(other.call);
    if (call.isOtherThan(other.call) && !submittedAt.equals(other.submittedAt)) {
      both = submittedAt.isAfter(other.submittedAt) ? call : other.call; // as after replace
    }
    return new ObservedTask(
        id,
        both,
        step.merge(other.step),
        Math.max(retries, other.retries),
        submittedAt.isBefore(other.submittedAt) ? submittedAt : other.submittedAt,
        greater(startedAt, other.startedAt));
  }

  /** Whether this task was sent or received after another one with its id had ended. */
  public boolean follows(ObservedTask other) {
    Instant end = other.finishedAt();
    if (end == null || call.task == null) {
      return false;
    }
    boolean hasSameClock = step.worker != null && step.worker.equals(other.step.worker);
    return step.at.isAfter(end) && submittedAt.isAfter(hasSameClock ? end : end.plus(SKEW));
  }

  /** How many attempts have begun. */
  public int attempts() {
    return startedAt == null ? 0 : retries + 1;
  }

  /** When the task reached its final state; null before. */
  public @Nullable Instant finishedAt() {
    return step.state.isFinished() ? step.at : null;
  }

  /**
   * Fills an empty field. Events of a task hardly ever differ in a field. If they do, the order of
   * the values decides, so that the result does not depend on the order of the events.
   */
  private static <T extends Comparable<T>> @Nullable T greater(@Nullable T one, @Nullable T other) {
    if (one == null || other == null) {
      return one == null ? other : one;
    }
    return Objects.compare(one, other, Comparator.naturalOrder()) >= 0 ? one : other;
  }
}
