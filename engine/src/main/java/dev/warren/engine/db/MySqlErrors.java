package dev.warren.engine.db;

import java.sql.SQLException;
import java.sql.SQLTransactionRollbackException;

/** Gives the errors of MySQL that the store tells apart the SQL states of PostgreSQL. */
public final class MySqlErrors {
  static final int DEADLOCK = 1213;

  private MySqlErrors() {}

  public static SQLException withStandardState(SQLException e) {
    int code = e.getErrorCode();
    return switch (code) {
      case DEADLOCK, 1205 /* lock wait timeout */ ->
          new SQLTransactionRollbackException(e.getMessage(), "40001", code);
      case 1044, 1142, 1143 /* access denied */ -> new SQLException(e.getMessage(), "42501", code);
      case 1049 /* unknown database */ -> new SQLException(e.getMessage(), "3D000", code);
      case 1290, 1792, 1836 /* read-only */ ->
          new SQLException(e.getMessage(), StoreHealth.READ_ONLY, code);
      default -> e;
    };
  }
}
