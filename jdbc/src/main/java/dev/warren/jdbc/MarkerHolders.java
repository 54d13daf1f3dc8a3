package dev.warren.jdbc;

import dev.warren.jdbc.OnceMarkers.Marker;
import dev.warren.logging.ErrorText;
import dev.warren.logging.OncePerMinute;
import dev.warren.sql.DatabaseErrors;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finds and ends the session whose open transaction holds a marker. A dead machine closes no
 * socket, so the server would keep that transaction for hours.
 *
 * <p>A server shows the owners of row locks only to administrators. So the session labels itself
 * with an advisory lock that blocks nobody: a shared one on PostgreSQL, and on MySQL one whose name
 * ends in the session's id. A user may see and end its own sessions without any privilege.
 */
final class MarkerHolders {
  private static final String END_ON_POSTGRESQL =
      """
      select pg_terminate_backend(pid) from pg_locks join pg_stat_activity using (pid)
      where locktype = 'advisory' and objsubid = 1 and (classid::bigint << 32 | objid::bigint) = ?
        and datname = current_database() and wait_event_type = 'Client'
        and state_change < clock_timestamp() - make_interval(secs => ?)
      """;

  private static final String FIND_ON_MYSQL =
      """
      select id from information_schema.processlist
      where db = database() and command = 'Sleep' and time >= ? and is_used_lock(concat(?, id)) = id
      """;

  private static final OncePerMinute WARNINGS = new OncePerMinute();
  private static final Logger log = LoggerFactory.getLogger(MarkerHolders.class);

  private MarkerHolders() {}

  /**
   * Labels a session of MySQL. On PostgreSQL the marker's insert does that, for the transaction.
   *
   * @return whether {@link #removeLabel} has to follow
   */
  static boolean label(Connection connection, Marker marker) throws SQLException {
    if (Vendor.of(connection) != Vendor.MYSQL) {
      return false;
    }
    try {
      Statements.update(connection, "do get_lock(concat(?, connection_id()), 0)", prefix(marker));
      return true;
    } catch (SQLException e) {
      if (DatabaseErrors.isAway(e)) {
        throw e;
      }
      if (WARNINGS.tryAcquire("label")) { // as on Galera; the task is safe without a label
        log.warn(
            "The database refuses GET_LOCK ({}). If this machine dies, its tasks with once wait until the server's wait_timeout has ended their transactions, so keep that short",
            ErrorText.of(e));
      }
      return false;
    }
  }

  static void removeLabel(Connection connection, Marker marker) {
    try {
      SqlWork.on(
          connection,
          own ->
              Statements.update(
                  own, "do release_lock(concat(?, connection_id()))", prefix(marker)));
    } catch (SQLException e) {
      log.debug("Failed to release the lock of task {}; it ends with its session", marker.id(), e);
    }
  }

  /** Ends the holder if it has been idle for a time. Returns whether there was such a session. */
  static boolean end(Connection connection, Marker marker, Duration minIdle) throws SQLException {
    return switch (Vendor.of(connection)) {
      case POSTGRESQL ->
          Statements.query(
              connection, END_ON_POSTGRESQL, ResultSet::next, marker.label(), minIdle.toSeconds());
      case MYSQL -> endOnMySql(connection, marker, minIdle);
      case H2 -> false;
    };
  }

  private static boolean endOnMySql(Connection connection, Marker marker, Duration minIdle)
      throws SQLException {
    long session =
        Statements.query(
            connection,
            FIND_ON_MYSQL,
            row -> row.next() ? row.getLong(1) : 0,
            minIdle.toSeconds(),
            prefix(marker));
    if (session != 0) {
      Statements.update(connection, "kill " + session);
    }
    return session != 0;
  }

  private static String prefix(Marker marker) {
    return "warren_once:" + Long.toHexString(marker.label()) + ":";
  }
}
