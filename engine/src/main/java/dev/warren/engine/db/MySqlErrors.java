package dev.warren.engine.db;

import java.sql.SQLException;
import java.sql.SQLTransactionRollbackException;

/** Gives MySQL's conflicts between transactions the SQL state of the standard. */
public final class MySqlErrors {
  static final int DEADLOCK = 1213;
  private static final int LOCK_WAIT_TIMEOUT = 1205;

  private MySqlErrors() {}

  /** Returns any other error as it is. */
  public static SQLException withStandardState(SQLException e) {
    int code = e.getErrorCode();
    return code == DEADLOCK || code == LOCK_WAIT_TIMEOUT
        ? new SQLTransactionRollbackException(e.getMessage(), "40001", code)
        : e;
  }
}
