package dev.warren.engine.task;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * An outcome of a task, to be counted.
 *
 * @param worker the worker's name; empty if no worker had the task
 * @param ranFor how long the last attempt ran; null if that is unknown, or the task neither
 *     succeeded nor failed
 * @param waitedFor from its submission, or its eta, to its start; null as above, and if it started
 *     more than once
 * @param key empty if it has none
 */
public record CountedTask(
    String queue,
    String task,
    String worker,
    TaskOutcome outcome,
    @Nullable Duration ranFor,
    @Nullable Duration waitedFor,
    String key) {

  /** Creates one without a key. */
  public CountedTask(
      String queue,
      String task,
      String worker,
      TaskOutcome outcome,
      @Nullable Duration ranFor,
      @Nullable Duration waitedFor) {
    this(queue, task, worker, outcome, ranFor, waitedFor, "");
  }

  /** Stands for a name that is unknown, or has no count of its own. */
  public static final String OTHER = "other";

  /** An event may claim any number. */
  private static final int MOST_RETRIES = 100;

  /** A task without times. */
  public static CountedTask of(StoredTask task, TaskOutcome outcome) {
    return new CountedTask(
        task.queue(), task.task(), worker(task), outcome, null, null, task.options().flow().key());
  }

  /**
   * The state that a task has reached; null if it is no {@link TaskOutcome}.
   *
   * @param endedAt when its attempt ended, by the clock of the worker that also knows the start
   */
  public static @Nullable CountedTask changed(StoredTask task, @Nullable Instant endedAt) {
    TaskOutcome outcome = outcome(task.state());
    Instant startedAt = task.startedAt();
    if (outcome == null) {
      return null;
    }
    boolean ran = outcome == TaskOutcome.SUCCEEDED || outcome == TaskOutcome.FAILED;
    if (!ran || startedAt == null) { // a cancelled task may never have begun its last attempt
      return of(task, outcome);
    }
    return new CountedTask(
        task.queue(),
        task.task(),
        worker(task),
        outcome,
        endedAt == null ? null : Duration.between(startedAt, endedAt),
        task.attempts() > 1 || task.generation() > 0
            ? null
            : Duration.between(dueAt(task), Objects.requireNonNull(task.firstStartedAt())),
        task.options().flow().key());
  }

  private static @Nullable TaskOutcome outcome(TaskState state) {
    return switch (state) {
      case SCHEDULED, QUEUED, STARTED -> null;
      case RETRYING -> TaskOutcome.RETRIED;
      case SUCCEEDED -> TaskOutcome.SUCCEEDED;
      case FAILED -> TaskOutcome.FAILED;
      case REVOKED -> TaskOutcome.REVOKED;
      case EXPIRED -> TaskOutcome.EXPIRED;
    };
  }

  /**
   * What has become of another program's task. A task counts as soon as an event names it. A
   * repeated event changes nothing, and so counts nothing.
   *
   * @param before null if the task was unknown
   */
  public static List<CountedTask> observed(@Nullable ObservedTask before, ObservedTask after) {
    String name = after.call().task();
    if (name == null) {
      return List.of();
    }
    ObservedTask known =
        before == null || before.call().task() == null || after.follows(before) ? null : before;
    String queue = Objects.requireNonNullElse(after.call().queue(), OTHER);
    String worker = Objects.requireNonNullElse(after.step().worker(), "");
    List<CountedTask> counted = new ArrayList<>();
    if (known == null) {
      counted.add(new CountedTask(queue, name, "", TaskOutcome.SUBMITTED, null, null));
    }
    int retries = Math.min(MOST_RETRIES, after.retries() - (known == null ? 0 : known.retries()));
    counted.addAll(
        Collections.nCopies(
            retries, new CountedTask(queue, name, worker, TaskOutcome.RETRIED, null, null)));
    TaskOutcome end = outcome(after.step().state());
    if (end != null && end.isEnd() && (known == null || known.finishedAt() == null)) {
      Instant start = end == TaskOutcome.REVOKED ? null : after.startedAt();
      Duration ran = start == null ? null : Duration.between(start, after.step().at());
      // The first event usually comes from a worker, so the time in the queue is unknown.
      counted.add(new CountedTask(queue, name, worker, end, ran, null));
    }
    return counted;
  }

  private static Instant dueAt(StoredTask task) {
    Instant eta = task.options().eta();
    return eta != null && eta.isAfter(task.submittedAt()) ? eta : task.submittedAt();
  }

  private static String worker(StoredTask task) {
    return task.worker() == null ? "" : task.worker();
  }
}
