package dev.warren.sql;

import dev.warren.wire.codec.Causes;
import java.net.SocketTimeoutException;
import java.sql.SQLException;
import java.sql.SQLTransientConnectionException;
import java.util.Set;
import java.util.function.Predicate;

/**
 * Decides whether an error means that the database is away. Such an error says nothing about the
 * statement, so Warren waits and tries again. Each method looks at all causes of an exception.
 */
public final class DatabaseErrors {
  private static final String CONNECTION_EXCEPTION = "08";
  private static final String POSTGRESQL_STARTS_OR_STOPS = "57P";
  private static final String READ_ONLY_TRANSACTION = "25006";

  /** HikariCP's answer to each call after it has evicted a broken connection. It has no state. */
  private static final String HIKARI_CLOSED = "Connection is closed";

  /** MySQL gives this error the state of a lost connection, but each repeat would get it again. */
  private static final int MYSQL_PACKET_TOO_LARGE = 1153;

  /** This error also names other options than read_only, such as secure_file_priv. */
  private static final int MYSQL_OPTION_PREVENTS_STATEMENT = 1290;

  /** Connector/J refuses writes by itself once it has failed over to a URL's second host. */
  private static final String CONNECTOR_J_ILLEGAL_ARGUMENT = "S1009";

  private static final Set<String> UNAVAILABLE_STATES =
      Set.of(
          "25P03", // PostgreSQL: the server has closed a connection with an idle transaction
          "53300"); // PostgreSQL: too many connections

  /** The vendor codes of unavailable servers whose SQL states do not tell. */
  private static final Set<Integer> UNAVAILABLE_CODES =
      Set.of(
          1040, // MySQL: the server has too many connections
          1203, // MySQL: the user has too many connections
          1226, // MySQL: the user has reached a limit of its account
          1927, // MariaDB: the connection was killed
          3032, // MySQL: the server is in offline mode
          3100, // MySQL: group replication has refused the commit
          4031, // MySQL: the server has closed an idle connection
          90067, // H2: the connection is broken
          90098, // H2: the database is closed
          90121); // H2: the database is shutting down

  private static final Set<Integer> READ_ONLY_CODES =
      Set.of(
          1836, // MySQL: the server runs in read-only mode
          1874, // MySQL: InnoDB is read-only, as on a reader of Aurora
          90097); // H2

  private DatabaseErrors() {}

  /** Returns whether the database cannot be reached, has dropped a connection, or is read-only. */
  public static boolean isAway(Throwable thrown) {
    return has(thrown, e -> isUnreachable(e) || refusesWrites(e));
  }

  /** Returns whether the server is read-only, as a former primary is after a failover. */
  public static boolean isReadOnly(Throwable thrown) {
    return has(thrown, DatabaseErrors::refusesWrites);
  }

  /** Returns whether the server has not answered within the connection's network timeout. */
  public static boolean isSilent(Throwable thrown) {
    return Causes.of(thrown).stream().anyMatch(SocketTimeoutException.class::isInstance);
  }

  private static boolean has(Throwable thrown, Predicate<SQLException> kind) {
    return Causes.of(thrown).stream()
        .anyMatch(cause -> cause instanceof SQLException sql && kind.test(sql));
  }

  private static boolean isUnreachable(SQLException e) {
    String state = String.valueOf(e.getSQLState());
    return (state.startsWith(CONNECTION_EXCEPTION) && e.getErrorCode() != MYSQL_PACKET_TOO_LARGE)
        || state.startsWith(POSTGRESQL_STARTS_OR_STOPS)
        || UNAVAILABLE_STATES.contains(state)
        || UNAVAILABLE_CODES.contains(e.getErrorCode())
        || HIKARI_CLOSED.equals(e.getMessage())
        || isPoolTimeout(e);
  }

  /**
   * MariaDB's driver throws the same class for any state that it does not know, such as that of a
   * trigger's SIGNAL. A pool's exception has no state, or else that of its cause.
   */
  private static boolean isPoolTimeout(SQLException e) {
    return e instanceof SQLTransientConnectionException
        && (e.getSQLState() == null || e.getCause() != null);
  }

  private static boolean refusesWrites(SQLException e) {
    boolean needsMessage =
        e.getErrorCode() == MYSQL_OPTION_PREVENTS_STATEMENT
            || CONNECTOR_J_ILLEGAL_ARGUMENT.equals(e.getSQLState());
    return needsMessage
        ? String.valueOf(e.getMessage()).matches("(?s).*read[-_]only.*")
        : READ_ONLY_TRANSACTION.equals(e.getSQLState())
            || READ_ONLY_CODES.contains(e.getErrorCode());
  }
}
