package dev.warren.jdbc;

import java.sql.Connection;
import java.sql.SQLException;
import java.sql.SQLFeatureNotSupportedException;
import java.sql.SQLNonTransientConnectionException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Bounds the wait for each answer on a connection of the application, until it is closed. A query
 * timeout would not do: it asks the server to cancel, and then waits on a silent socket for ever.
 */
final class NetworkTimeout implements AutoCloseable {
  private static final int MILLIS = 10_000;
  private static final int UNCHANGED = -1;
  private static final Logger log = LoggerFactory.getLogger(NetworkTimeout.class);

  private final Connection connection;
  private final int previousMillis;

  private NetworkTimeout(Connection connection, int previousMillis) {
    this.connection = connection;
    this.previousMillis = previousMillis;
  }

  /** Sets the timeout, unless the connection has a shorter one. Takes no round trip. */
  static NetworkTimeout on(Connection connection) throws SQLException {
    if (connection.isClosed()) { // pools and drivers do not agree on a state for this
      throw new SQLNonTransientConnectionException("the connection is closed", "08003");
    }
    try {
      int previous = connection.getNetworkTimeout();
      if (previous == 0 || previous > MILLIS) {
        connection.setNetworkTimeout(Runnable::run, MILLIS);
        return new NetworkTimeout(connection, previous);
      }
    } catch (SQLFeatureNotSupportedException e) {
      log.debug("The data source supports no network timeout", e);
    }
    return new NetworkTimeout(connection, UNCHANGED);
  }

  /** Restores the application's own timeout. */
  @Override
  public void close() {
    try {
      if (previousMillis != UNCHANGED && !connection.isClosed()) {
        connection.setNetworkTimeout(Runnable::run, previousMillis);
      }
    } catch (SQLException e) {
      log.debug("Failed to restore the network timeout of a broken connection", e);
    }
  }
}
