package dev.warren.wire.step;

import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * The store's answer to a {@link StepRequest}, which follows the commit.
 *
 * @param grant for a claim that is granted
 * @param steps a page; or the step of a wait that was over at once
 * @param hasMore whether another page follows
 * @param detail the reason, for UNFIT and SILENT; why a recorded undo call is wrong; or a slice
 * @param loose those of a page's steps that a run need not ask for; null for none
 * @param receipt for a WRITE that an engine has read
 */
public record StepAnswer(
    Verdict verdict,
    @Nullable Grant grant,
    List<StepRecord> steps,
    boolean hasMore,
    @Nullable String detail,
    @Nullable List<String> loose,
    Writing.@Nullable Receipt receipt) {

  public StepAnswer(
      Verdict verdict,
      @Nullable Grant grant,
      List<StepRecord> steps,
      boolean hasMore,
      @Nullable String detail) {
    this(verdict, grant, steps, hasMore, detail, null, null);
  }

  /**
   * How the queues for answers begin. A worker's broker account may have them, and no client's may
   * read them.
   */
  public static final String QUEUES = "warren.replies.steps.";

  /** What the run does next. */
  public enum Verdict {
    /** It owns the task. */
    GO_ON,
    /** It owns the task, which is cancelled: it begins no further step. */
    CANCELLED,
    /** It does not own the task, or no longer: it ends without a reply. */
    RELEASED,
    /** The task cannot run as a durable one, and fails. */
    UNFIT,
    /** No store has answered. Another run follows. */
    SILENT
  }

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
  public record Grant(
      String queue,
      int attempt,
      int retries,
      int maxRetries,
      int forgiven,
      @Nullable UUID scope,
      @Nullable StepKeys keys,
      @Nullable RepairState repairs) {}

  public static StepAnswer of(Verdict verdict) {
    return new StepAnswer(verdict, null, List.of(), false, null);
  }

  public static StepAnswer of(Verdict verdict, String detail) {
    return new StepAnswer(verdict, null, List.of(), false, detail);
  }
}
