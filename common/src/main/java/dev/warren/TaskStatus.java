package dev.warren;

import java.time.Instant;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A stored task, as it was when the engine read it. Warren creates these; later versions may add
 * methods.
 *
 * @param <R> the result's type
 */
public interface TaskStatus<R> {

  /** The state of a stored task, with the names of the REST API. */
  enum State {
    /** Waits for its earliest start. */
    SCHEDULED,
    /** Waits for a worker. */
    QUEUED,
    /** Has begun. */
    STARTED,
    /** An attempt has failed, and another one follows. */
    RETRYING,
    /** Has a result. */
    SUCCEEDED,
    /** Has failed for good. */
    FAILED,
    /** Was cancelled. */
    REVOKED,
    /** Did not begin in time. */
    EXPIRED;

    /** Returns whether the task stays in this state for ever. */
    public boolean isFinished() {
      return compareTo(SUCCEEDED) >= 0;
    }
  }

  /** Returns the task's id. */
  TaskId<R> id();

  /** Returns the name under which workers register the task. */
  String task();

  /** Returns the task's queue. */
  String queue();

  /** Returns the task's state. */
  State state();

  /**
   * Returns whether a durable task waits for a repair. It is SCHEDULED then, and has a {@link
   * #failure}.
   */
  default boolean isHeld() {
    return false;
  }

  /** Returns how many attempts have begun. */
  int attempts();

  /** Returns the labels of the call. */
  Map<String, String> labels();

  /** Returns what the running attempt has reported, or {@link Progress#UNKNOWN}. */
  Progress progress();

  /** Returns when the task was accepted. */
  Instant submittedAt();

  /** Returns when a task that is SCHEDULED or RETRYING goes to its queue; else null. */
  @Nullable Instant dueAt();

  /** Returns when the latest attempt began, or null. */
  @Nullable Instant startedAt();

  /** Returns when the task has finished, or null. */
  @Nullable Instant finishedAt();

  /**
   * Returns the value of a task that has succeeded; else null.
   *
   * @throws WarrenException.EncodingException if the value does not fit the result's type
   * @throws WarrenException.ResultLostException if the store has removed the value to make room
   */
  @Nullable R result();

  /** Returns why the task, or its latest attempt, has no value; else null. */
  @Nullable WarrenException failure();
}
