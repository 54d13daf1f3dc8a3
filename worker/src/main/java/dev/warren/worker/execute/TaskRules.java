package dev.warren.worker.execute;

import dev.warren.wire.ChunkMessage;
import dev.warren.wire.TaskMessage;
import dev.warren.worker.Isolation;
import dev.warren.worker.WorkerProperties;
import dev.warren.worker.outcome.RetryPolicy;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * The rules for running a task, as far as its caller does not set others.
 *
 * @param isolation where the task runs
 * @param softTimeLimit how long one attempt may run before an interrupt asks it to end; null for no
 *     rule
 * @param timeLimit how long one attempt may run; null for no rule
 * @param retries whether and when a failed task is retried
 * @param quota the limits on concurrency and rate; null for none
 */
public record TaskRules(
    Isolation isolation,
    @Nullable Duration softTimeLimit,
    @Nullable Duration timeLimit,
    RetryPolicy retries,
    @Nullable TaskRateLimit quota) {

  /** No rules. */
  public static final TaskRules NONE =
      new TaskRules(Isolation.DEFAULT, null, null, RetryPolicy.NONE, null);

  /** Returns the rules of a worker, for tasks without their own. */
  public static TaskRules of(WorkerProperties worker) {
    return new TaskRules(
        worker.isolation(), worker.softTimeLimit(), worker.timeLimit(), RetryPolicy.NONE, null);
  }

  /** These rules, with the others as defaults. */
  TaskRules or(TaskRules others) {
    return new TaskRules(
        isolation == Isolation.DEFAULT ? others.isolation : isolation,
        softTimeLimit == null ? others.softTimeLimit : softTimeLimit,
        timeLimit == null ? others.timeLimit : timeLimit,
        retries.equals(RetryPolicy.NONE) ? others.retries : retries,
        quota == null ? others.quota : quota);
  }

  /** These rules with a number of retries, and the default waits. */
  public TaskRules retrying(int times) {
    return times == 0
        ? this
        : new TaskRules(isolation, softTimeLimit, timeLimit, retries.atMost(times), quota);
  }

  /** These rules for a chunk from Celery's clients, which is never retried as a whole. */
  TaskRules withoutRetries() {
    return new TaskRules(isolation, softTimeLimit, timeLimit, retries.atMost(0), quota);
  }

  /** These rules with other time limits. */
  TaskRules limitedTo(@Nullable Duration soft, @Nullable Duration hard) {
    return new TaskRules(isolation, soft, hard, retries, quota);
  }

  /** These rules with a quota whose rate can be changed. */
  TaskRules withQuota() {
    return quota != null
        ? this
        : new TaskRules(isolation, softTimeLimit, timeLimit, retries, TaskRateLimit.unlimited());
  }

  /**
   * A message with its own time limits, or else with these limits. A chunk from Celery's clients
   * runs as a whole, so its limits are multiplied by the number of items.
   */
  TaskMessage limiting(TaskMessage task) {
    TaskMessage limited = task;
    int times = ChunkMessage.isItemized(task) ? 1 : ChunkMessage.items(task);
    if (task.softTimeLimit() == null && softTimeLimit != null) {
      limited = limited.softlyLimitedTo(softTimeLimit.multipliedBy(times));
    }
    if (task.timeLimit() == null && timeLimit != null) {
      limited = limited.limitedTo(timeLimit.multipliedBy(times));
    }
    return limited;
  }
}
