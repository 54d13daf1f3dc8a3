package dev.warren.jdbc;

import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import javax.sql.DataSource;

/** Statements on one connection. Each way to run them here has a {@link NetworkTimeout}. */
@FunctionalInterface
interface SqlWork<T> {
  T run(Connection connection) throws SQLException;

  /** Runs work on a connection that somebody else has borrowed, with a {@link NetworkTimeout}. */
  static <T> T on(Connection connection, SqlWork<T> work) throws SQLException {
    try (var _ = NetworkTimeout.on(connection)) {
      return work.run(connection);
    }
  }

  /** Runs work whose statements commit by themselves. */
  static <T> T autoCommitted(DataSource source, SqlWork<T> work) throws SQLException {
    return borrowing(
        source,
        connection -> {
          boolean wasAutomatic = connection.getAutoCommit();
          connection.setAutoCommit(true);
          try (Restore _ = wasAutomatic ? null : () -> connection.setAutoCommit(false)) {
            return work.run(connection);
          }
        });
  }

  /**
   * Runs work in a short transaction of its own. That sees only what is committed and locks no
   * ranges, whatever the defaults of the pool are.
   */
  static <T> T apart(DataSource source, SqlWork<T> work) throws SQLException {
    return borrowing(source, connection -> inTransaction(connection, work));
  }

  /**
   * As {@link #apart}, for work that locks rows. The server ends the transaction once it has been
   * idle for 8 s, so that a machine which dies in it blocks no other.
   */
  static <T> T locking(DataSource source, SqlWork<T> work) throws SQLException {
    return borrowing(
        source,
        connection ->
            switch (Vendor.of(connection)) {
              case H2 -> inTransaction(connection, work);
              case POSTGRESQL ->
                  inTransaction(
                      connection,
                      own -> {
                        execute(own, "set local idle_in_transaction_session_timeout = '8s'");
                        return work.run(own);
                      });
              case MYSQL -> { // it can only limit the idle time of a whole session
                execute(connection, "set @warren_idle = @@wait_timeout, wait_timeout = 8");
                String restore = "set wait_timeout = @warren_idle, @warren_idle = null";
                try (Restore _ = () -> execute(connection, restore)) {
                  yield inTransaction(connection, work);
                }
              }
            });
  }

  private static <T> T borrowing(DataSource source, SqlWork<T> work) throws SQLException {
    try (Connection connection = source.getConnection()) {
      try {
        return on(connection, work);
      } catch (SQLException e) {
        if (StaleConnections.areCauseOf(e)) {
          StaleConnections.evict(source, connection);
        }
        throw e;
      }
    }
  }

  private static <T> T inTransaction(Connection connection, SqlWork<T> work) throws SQLException {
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
    Restore restore =
        () -> {
          connection.setAutoCommit(wasAutomatic);
          if (isOther) {
            connection.setTransactionIsolation(isolation);
          }
        };
    T result;
    try {
      result = work.run(connection);
      connection.commit();
    } catch (SQLException | RuntimeException | Error e) {
      try {
        connection.rollback();
        restore.close();
      } catch (SQLException broken) {
        e.addSuppressed(broken);
      }
      throw e;
    }
    restore.close();
    return result;
  }

  private static void execute(Connection connection, String sql) throws SQLException {
    try (Statement statement = connection.createStatement()) {
      statement.execute(sql);
    }
  }

  /** Undoes a change of a connection. As a resource, its failure hides no earlier one. */
  interface Restore extends AutoCloseable {
    @Override
    void close() throws SQLException;
  }
}
