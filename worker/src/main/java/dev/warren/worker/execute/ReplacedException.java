package dev.warren.worker.execute;

import dev.warren.wire.celery.Signature;
import java.util.List;

/** Ends a task that other tasks replace. */
final class ReplacedException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  private final transient List<Signature> steps;
  private volatile boolean rolledBack;

  /**
   * @param steps the tasks that run in its place, one after the other
   */
  ReplacedException(List<Signature> steps) {
    super("replaced by other tasks; let this exception leave the task", null, false, false);
    this.steps = steps;
  }

  void rolledBack() {
    rolledBack = true;
  }

  /** Whether the transaction around the call of {@code replaceWith} was rolled back. */
  boolean isRolledBack() {
    return rolledBack;
  }

  List<Signature> steps() {
    return steps;
  }
}
