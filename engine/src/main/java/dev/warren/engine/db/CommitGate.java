package dev.warren.engine.db;

import dev.warren.sql.DatabaseErrors;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;

/**
 * A circuit breaker for commits on PostgreSQL. A commit that waits, as for a synchronous standby,
 * keeps its session after its client has given up. So each further write would leave one more,
 * until the server has none left. Thread-safe.
 *
 * <ol>
 *   <li><b>I1</b> After a commit has timed out, writes are refused until a probe commits.
 *   <li><b>I2</b> No probe begins while an earlier one still waits on the server.
 * </ol>
 */
final class CommitGate {
  static final String HANGS =
      "commits do not return, so writes are refused until one does; check the database's disk and its synchronous standby";

  /** A row lock is logged, so its commit waits as any other. This one conflicts with no update. */
  private static final String PROBE = "select 1 from engine_lease for key share";

  private static final String PROBE_WAITS =
      "select 1 from pg_stat_activity where datname = current_database() and state = 'active' and query like 'select 1 from %engine_lease for key share'";

  /** Writers wait this long for another's probe, which is enough for one that succeeds. */
  private static final int JOIN_MILLIS = 250;

  private final DataSource source;
  private final SqlRenderer renderer;
  private final Lock probing = new ReentrantLock();
  private volatile boolean isClosed; // set by any writer, cleared under probing

  CommitGate(DataSource source, SqlRenderer renderer) {
    this.source = source;
    this.renderer = renderer;
  }

  /** Notes the failure of a statement that commits. */
  void commitFailed(Throwable failure) {
    if (DatabaseErrors.isSilent(failure)) {
      isClosed = true;
    }
  }

  /**
   * Returns at once unless commits hang. Then it may block for a probe.
   *
   * @throws StoreUnavailableException if they still hang
   */
  void requireOpen() {
    if (!isClosed) {
      return;
    }
    try {
      if (probing.tryLock(JOIN_MILLIS, TimeUnit.MILLISECONDS)) {
        try {
          if (isClosed && probe()) {
            isClosed = false;
          }
        } finally {
          probing.unlock();
        }
      }
    } catch (SQLException e) {
      throw refusal(e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    if (isClosed) {
      throw refusal(null);
    }
  }

  private boolean probe() throws SQLException {
    try (Connection connection = source.getConnection();
        Statement statement = connection.createStatement()) {
      limitWithoutCancel(statement);
      try (ResultSet earlier = statement.executeQuery(PROBE_WAITS)) {
        if (earlier.next()) {
          return false;
        }
      }
      statement.execute(renderer.render(PROBE));
      return true;
    }
  }

  /**
   * Bounds a write in auto-commit by the socket's timeout instead of its own. PostgreSQL answers
   * the cancel of a waiting commit with success, although its synchronous standby lacks it.
   */
  static void limitWithoutCancel(Statement write) throws SQLException {
    write.setQueryTimeout(0);
    Connection connection = write.getConnection();
    int limit = 1000 * Database.STATEMENT_SECONDS;
    int millis = connection.getNetworkTimeout();
    if (millis == 0 || millis > limit) {
      connection.setNetworkTimeout(Runnable::run, limit); // the pool restores it
    }
  }

  private static StoreUnavailableException refusal(@Nullable SQLException cause) {
    return new StoreUnavailableException(HANGS, cause, true);
  }
}
