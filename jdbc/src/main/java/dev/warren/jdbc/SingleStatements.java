package dev.warren.jdbc;

import java.sql.Connection;
import java.sql.SQLException;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;

/**
 * Runs single statements outside any caller's transaction. Thread-safe. On PostgreSQL at its
 * default isolation that takes one round trip, where {@link SqlWork#apart} takes three.
 */
final class SingleStatements {

  private final DataSource source;
  private volatile @Nullable Boolean isAutoCommitSafe; // written by the first callers, all alike

  SingleStatements(DataSource source) {
    this.source = source;
  }

  /** Runs work that sees only what is committed, and need not be atomic. */
  <T> T run(SqlWork<T> work) throws SQLException {
    if (!isAutoCommitSafe()) {
      return SqlWork.apart(source, work);
    }
    return SqlWork.autoCommitted(source, work);
  }

  /** As {@link #run}, for work that changes rows. */
  <T> T write(SqlWork<T> work) throws SQLException {
    return isAutoCommitSafe() ? SqlWork.autoCommitted(source, work) : SqlWork.locking(source, work);
  }

  /** PostgreSQL never reads what is not committed, whatever a pool has left on a connection. */
  private boolean isAutoCommitSafe() throws SQLException {
    Boolean known = isAutoCommitSafe;
    if (known == null) {
      known =
          SqlWork.autoCommitted(
              source,
              connection ->
                  Vendor.of(connection) == Vendor.POSTGRESQL
                      && connection.getTransactionIsolation()
                          == Connection.TRANSACTION_READ_COMMITTED);
      isAutoCommitSafe = known;
    }
    return known;
  }
}
