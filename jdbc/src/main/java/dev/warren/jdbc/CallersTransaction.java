package dev.warren.jdbc;

import dev.warren.jdbc.OutboxRows.RowKey;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.UUID;

/** Where a caller's rows go: Spring's transaction of the thread, or a connection of plain JDBC. */
interface CallersTransaction {
  /**
   * Runs inserts in the transaction, once, and lets the sender know of their rows.
   *
   * @throws IllegalStateException if the transaction cannot take them
   */
  void write(Inserts inserts) throws SQLException;

  /** Runs an action after the transaction has rolled back, if Warren hears of that. */
  default void onRollback(Runnable action) {}

  /** Whether a rollback may follow, unless tasks in front of the outbox have asked that already. */
  boolean isOpen() throws SQLException;

  /** Runs a query that sees what the caller sees. */
  <T> T read(SqlWork<T> select) throws SQLException;

  /** The rows of a task, as the caller sees them. */
  default List<RowKey> rows(UUID task) throws SQLException {
    return read(connection -> OutboxRows.of(connection, task));
  }

  /** Whether the caller may have written a row of this task, and not committed it. */
  boolean mayHold(UUID task) throws SQLException;

  /** The inserts of one call. */
  @FunctionalInterface
  interface Inserts {
    /** The inserts, for rows that sweeps begin to take after this time. */
    SqlWork<List<RowKey>> dueIn(Duration dueIn);
  }
}
