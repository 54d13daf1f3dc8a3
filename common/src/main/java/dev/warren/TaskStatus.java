package dev.warren;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A stored task, as it was when the engine read it. Warren creates these; later versions may add
 * methods. Jackson writes one as an object with the values of these methods, without stack traces
 * and secrets, so a controller can return it.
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

  /**
   * What an unfinished task waits for. Its {@link #dueAt} is the end of the wait, if it has one.
   *
   * @param step the step of a durable task that waits; null for other tasks, and for children
   * @param signals the names of the signals that would end the wait
   */
  record Wait(Reason reason, @Nullable String step, List<String> signals) {
    /** What ends a wait. */
    public enum Reason {
      /** A free slot of a worker. */
      SLOT,
      /** Its turn under its key or its limits, and then a slot. */
      TURN,
      /** The end of its queue's pause. */
      PAUSE,
      /** The end of a delay, a back-off, a snooze or a sleep. */
      TIME,
      /** A signal. */
      SIGNAL,
      /** The end of its children. */
      CHILDREN,
      /** A repair: the task is held. */
      REPAIR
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
  boolean isHeld();

  /** Returns what the task waits for; null while it runs, and once it has finished. */
  @Nullable Wait waitsFor();

  /** Returns the durable task or the workflow that has started this one, or null. */
  @Nullable TaskId<Object> parent();

  /** Returns the task that runs this finished one again, or null. That may have a retry in turn. */
  @Nullable TaskId<R> retriedAs();

  /** Returns how many attempts have begun. */
  int attempts();

  /** Returns the labels of the call. */
  Map<String, String> labels();

  /**
   * Returns what the task has reported; {@link Progress#UNKNOWN} before that, and once it has
   * finished.
   */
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
   * Returns the value of a task that has succeeded; else null. A status from a search asks the
   * engine for it.
   *
   * @throws WarrenException.EncodingException if the value does not fit the result's type
   * @throws WarrenException.ResultLostException if the store has removed the value to make room
   */
  @Nullable R result();

  /** Returns why the task, or its latest attempt, has no value; else null. */
  @Nullable WarrenException failure();
}
