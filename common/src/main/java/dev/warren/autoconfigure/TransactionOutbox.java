package dev.warren.autoconfigure;

import dev.warren.OutboxBacklog;
import dev.warren.StoredTasks;
import dev.warren.client.stored.Intake;
import java.util.function.Predicate;

/** The outbox of a Spring application. The module warren-jdbc provides this bean. */
@FunctionalInterface
public interface TransactionOutbox {
  /** Stored tasks that enqueue in the calling thread's transaction, and know what waits there. */
  StoredTasks tasks();

  /**
   * Returns what keeps the entries of one caller outside a transaction from overtaking committed
   * ones. It returns true for an entry that it has put behind them. It blocks for the database.
   */
  default Predicate<Intake.Entry> latecomers() {
    return entry -> false;
  }

  /** What waits in it. Never blocks. */
  default OutboxBacklog backlog() {
    return OutboxBacklog.NONE;
  }
}
