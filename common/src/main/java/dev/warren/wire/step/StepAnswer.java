package dev.warren.wire.step;

import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * The store's answer to a {@link StepRequest}, which follows the commit. Unless it is {@link
 * Ended}, the run owns the task.
 */
public sealed interface StepAnswer {

  /**
   * How the queues for answers begin. A worker's broker account may have them, and no client's may
   * read them.
   */
  String QUEUES = "warren.replies.steps.";

  /** Whether the run owns a task that is cancelled: it begins no further step. */
  default boolean isCancelled() {
    return false;
  }

  /** Whether the run owns a task that is not cancelled. */
  default boolean goesOn() {
    return !(this instanceof Ended) && !isCancelled();
  }

  /** Answers a claim, and a rehearsal's request for a page. */
  record Granted(Grant grant, Page page) implements StepAnswer {
    @Override
    public boolean isCancelled() {
      return page.isCancelled();
    }
  }

  /** Some steps. A run need not ask for the loose ones. */
  record Page(boolean isCancelled, List<StepRecord> steps, boolean hasMore, List<String> loose)
      implements StepAnswer {}

  /** A part of a large value. */
  record Slice(boolean isCancelled, String text, boolean hasMore) implements StepAnswer {}

  /** Answers a write that an engine has read. */
  record Written(boolean isCancelled, Writing.Receipt receipt) implements StepAnswer {}

  /** Has the steps that have ended at once: a wait that was over, or children that were refused. */
  record Done(boolean isCancelled, List<StepRecord> ended) implements StepAnswer {}

  /** The request has changed nothing, as when the call of an undo is wrong. */
  record Refused(boolean isCancelled, String why) implements StepAnswer {}

  /** The run asks nothing more. */
  sealed interface Ended extends StepAnswer {}

  /** The run does not own the task, or no longer: it ends without a reply. */
  record Released() implements Ended {}

  /** The task cannot run as a durable one, and fails. */
  record Unfit(String why) implements Ended {}

  /** No store has answered. Another run follows. */
  record Silent(String why) implements Ended {}

  /**
   * What a run begins with.
   *
   * @param retries how often the task was retried since its last new step
   * @param maxRetries how often its caller wants that
   * @param forgiven how many of the message's losses came before the last new step
   * @param scope stands for the task in what is derived from its id; null if the id itself does
   * @param keys null if all idempotency keys derive from the task's own scope
   * @param repairs null if it equals {@link RepairState#NONE}
   */
  record Grant(
      String queue,
      int attempt,
      int retries,
      int maxRetries,
      int forgiven,
      @Nullable UUID scope,
      @Nullable StepKeys keys,
      @Nullable RepairState repairs) {}
}
