package dev.warren.engine.db;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Method;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.sql.SQLTransactionRollbackException;
import java.sql.Statement;
import org.jspecify.annotations.Nullable;

/**
 * A JDBC connection to MySQL that behaves as the store expects. Not thread-safe.
 *
 * <ol>
 *   <li><b>I1</b> The server ends a transaction that stands still for {@link #STANDSTILL_SECONDS}.
 *       MySQL can only limit the idle time of a session, so each transaction lowers that limit, in
 *       the round trip that begins it.
 *   <li><b>I2</b> After a deadlock, nothing runs until the rollback. The server has undone the
 *       transaction, and would commit its remaining statements as a new one.
 *   <li><b>I3</b> Errors that the store tells apart have PostgreSQL's SQL states.
 * </ol>
 */
final class MySqlSession implements InvocationHandler {
  static final int STANDSTILL_SECONDS = 8;
  static final int DEADLOCK = 1213;

  private final Connection driver;
  private final MySqlTranslator translator;
  private final long idleSeconds;
  private boolean isAutoCommit = true;
  private boolean isRolledBack;

  /**
   * @param idleSeconds the session's {@code wait_timeout} outside transactions
   */
  MySqlSession(Connection driver, MySqlTranslator translator, long idleSeconds) {
    this.driver = driver;
    this.translator = translator;
    this.idleSeconds = idleSeconds;
  }

  @Override
  public @Nullable Object invoke(Object proxy, Method method, Object @Nullable [] given)
      throws Throwable {
    Object[] arguments = given == null ? new Object[0] : given;
    switch (method.getName()) {
      case "prepareStatement" -> {
        return statement((String) arguments[0]);
      }
      case "createStatement" -> {
        return statement("");
      }
      case "createArrayOf" -> {
        return MySqlStatement.array((String) arguments[0], (Object[]) arguments[1]);
      }
      case "getAutoCommit" -> {
        return isAutoCommit;
      }
      case "setAutoCommit" -> setAutoCommit((Boolean) arguments[0]);
      case "commit" -> {
        requireUsable();
        execute("commit");
      }
      case "rollback" -> {
        execute("rollback");
        isRolledBack = false;
      }
      default -> {
        return JdbcProxies.forward(driver, method, given);
      }
    }
    return null;
  }

  private PreparedStatement statement(String sql) {
    return JdbcProxies.of(
        PreparedStatement.class, new MySqlStatement(this, driver, translator, sql));
  }

  private void setAutoCommit(boolean wanted) throws SQLException {
    if (wanted != isAutoCommit) {
      execute(
          wanted
              ? "set wait_timeout = " + idleSeconds + ", autocommit = 1"
              : "set wait_timeout = " + STANDSTILL_SECONDS + ", autocommit = 0");
      isAutoCommit = wanted;
      isRolledBack = false;
    }
  }

  private void execute(String sql) throws SQLException {
    try (Statement statement = driver.createStatement()) {
      statement.execute(sql);
    } catch (SQLException e) {
      throw failed(e);
    }
  }

  void requireUsable() throws SQLException {
    if (isRolledBack) {
      throw new SQLTransactionRollbackException(
          "a deadlock has ended this transaction", "40001", DEADLOCK);
    }
  }

  /** Notes a failure, and returns what to throw for it. */
  SQLException failed(SQLException e) {
    isRolledBack |= !isAutoCommit && e.getErrorCode() == DEADLOCK;
    return withStandardState(e);
  }

  static SQLException withStandardState(SQLException e) {
    int code = e.getErrorCode();
    return switch (code) {
      case DEADLOCK, 1205 /* lock wait timeout */ ->
          new SQLTransactionRollbackException(e.getMessage(), "40001", code);
      case 1044, 1142, 1143 /* access denied */ -> new SQLException(e.getMessage(), "42501", code);
      case 1049 /* unknown database */ -> new SQLException(e.getMessage(), "3D000", code);
      default -> e;
    };
  }
}
