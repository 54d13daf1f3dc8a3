package dev.warren.worker.step;

import dev.warren.wire.step.StepRequest.Commit;
import dev.warren.worker.outcome.Failure;
import dev.warren.worker.outcome.Outcome;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * The transaction of a task with {@code once} cannot begin now. The task frees its slot, and comes
 * again.
 */
@NullMarked
public final class OnceDeferredException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  private final transient @Nullable Runnable endBlocker;

  /**
   * Creates the exception.
   *
   * @param endBlocker ends the transaction of the run that holds the marker; null if none does
   */
  public OnceDeferredException(String why, Throwable cause, @Nullable Runnable endBlocker) {
    super(why, cause);
    this.endBlocker = endBlocker;
  }

  /**
   * If the store has given the task to this run, the blocker may no longer commit. Blocks for both
   * databases.
   */
  public void endSuperseded(@Nullable StepLine line) {
    if (endBlocker != null && line != null && line.ask(new Commit()).goesOn()) {
      endBlocker.run();
    }
  }

  public Outcome outcome() {
    return new Outcome.NotStarted(new Failure("TransactionNotBegun", String.valueOf(getMessage())));
  }
}
