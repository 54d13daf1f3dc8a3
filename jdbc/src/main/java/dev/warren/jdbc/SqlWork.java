package dev.warren.jdbc;

import java.sql.Connection;
import java.sql.SQLException;
import javax.sql.DataSource;

/** Statements on one connection. */
@FunctionalInterface
interface SqlWork<T> {
  T run(Connection connection) throws SQLException;

  /** Runs work whose statements commit by themselves. */
  static <T> T autoCommitted(DataSource source, SqlWork<T> work) throws SQLException {
    try (Connection connection = source.getConnection()) {
      boolean wasAutomatic = connection.getAutoCommit();
      connection.setAutoCommit(true);
      try {
        return work.run(connection);
      } finally {
        if (!wasAutomatic) {
          connection.setAutoCommit(false);
        }
      }
    }
  }

  /**
   * Runs work in a short transaction of its own. That sees only what is committed and locks no
   * ranges, whatever the defaults of the pool are.
   */
  static <T> T apart(DataSource source, SqlWork<T> work) throws SQLException {
    try (Connection connection = source.getConnection()) {
      boolean wasAutomatic = connection.getAutoCommit();
      int isolation = connection.getTransactionIsolation();
      boolean isOther = isolation != Connection.TRANSACTION_READ_COMMITTED;
      if (isOther) {
        if (!wasAutomatic) {
          connection.rollback(); // a driver may have begun a transaction to ask for the isolation
        }
        connection.setTransactionIsolation(Connection.TRANSACTION_READ_COMMITTED);
      }
      connection.setAutoCommit(false);
      SqlWork<Connection> restore =
          used -> {
            used.setAutoCommit(wasAutomatic);
            if (isOther) {
              used.setTransactionIsolation(isolation);
            }
            return used;
          };
      T result;
      try {
        result = work.run(connection);
        connection.commit();
      } catch (SQLException | RuntimeException | Error e) {
        try {
          connection.rollback();
          restore.run(connection);
        } catch (SQLException broken) {
          e.addSuppressed(broken);
        }
        throw e;
      }
      restore.run(connection);
      return result;
    }
  }
}
