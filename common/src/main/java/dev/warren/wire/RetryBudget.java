package dev.warren.wire;

import dev.warren.wire.celery.CustomHeaders;
import java.util.Map;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The retries of a stored task, with those that its caller has asked for. The worker decides
 * whether a failure is final, and says so in its reply. The store holds the task until the next
 * attempt.
 *
 * @param used how often the task was retried already
 * @param most how often it may be, unless the task itself declares more
 */
public record RetryBudget(int used, int most) {

  /** The header, with a value such as {@code 1/5}. */
  public static final String HEADER = CustomHeaders.RETRY_BUDGET;

  /**
   * The header of a task that has replaced a stored one: the attempts before that of the latter.
   */
  public static final String EARLIER_ATTEMPTS = CustomHeaders.EARLIER_ATTEMPTS;

  /** The header of a task without a budget: how many of its retries were snoozes. */
  public static final String SNOOZES = CustomHeaders.SNOOZES;

  private static final Pattern FORM = Pattern.compile("([0-9]{1,9})/([0-9]{1,9})");

  /** Returns the budget in the headers of a task; null if there is none. */
  public static @Nullable RetryBudget of(Map<String, ? extends @Nullable Object> headers) {
    return TaskHeaders.pair(
        headers.get(HEADER),
        FORM,
        (used, most) -> new RetryBudget(Integer.parseInt(used), Integer.parseInt(most)));
  }

  /** Returns how often a task without a budget has snoozed. */
  public static int snoozes(TaskMessage task) {
    return task.headers().get(SNOOZES) instanceof Integer count
        ? Math.max(0, Math.min(count, task.retries()))
        : 0;
  }

  /** Returns a task whose retries are all unused again. */
  public static TaskMessage renewed(TaskMessage task) {
    return withUsed(task, 0);
  }

  /** Returns a task that has used so many of its retries. */
  public static TaskMessage withUsed(TaskMessage task, int used) {
    RetryBudget budget = of(task.headers());
    if (budget == null) {
      return task;
    }
    return task.withHeader(HEADER, new RetryBudget(used, budget.most).text());
  }

  /** Gives a budget to a stored chunk that waits on the broker from 1699a8be or earlier. */
  public static TaskMessage ensured(TaskMessage task) {
    return task.wantsPartial() && of(task.headers()) == null
        ? task.withHeader(HEADER, new RetryBudget(0, 0).text())
        : task;
  }

  /** Returns the value of the header. */
  public String text() {
    return used + "/" + most;
  }
}
