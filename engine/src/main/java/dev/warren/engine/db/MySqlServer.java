package dev.warren.engine.db;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** What a server of MySQL or MariaDB is, by its variables, and what the store needs of it. */
record MySqlServer(Map<String, String> variables) {
  private static final Pattern VERSION = Pattern.compile("(?:5\\.5\\.5-)?(\\d+)\\.(\\d+)");
  private static final int MIN_MYSQL = 8_04;
  private static final int MIN_MARIADB = 10_11;

  /** Shorter than a statement may take, so that the wait for a lock ends with its own error. */
  private static final int LOCK_SECONDS = 2;

  static MySqlServer read(Statement statement) throws SQLException {
    Map<String, String> variables = new HashMap<>();
    try (ResultSet rows =
        statement.executeQuery(
            "show variables where variable_name in ('version', 'log_bin', 'binlog_format', 'sql_mode', 'wait_timeout')")) {
      while (rows.next()) {
        variables.put(rows.getString(1).toLowerCase(Locale.ROOT), rows.getString(2));
      }
    }
    return new MySqlServer(variables);
  }

  private String get(String variable) {
    return variables.getOrDefault(variable, "");
  }

  private boolean isMariaDb() {
    return get("version").contains("MariaDB");
  }

  /** Returns why the store cannot use this server, with the remedy; or null if it can. */
  @Nullable String refusal() {
    Matcher version = VERSION.matcher(get("version"));
    int number =
        version.lookingAt()
            ? 100 * Integer.parseInt(version.group(1)) + Integer.parseInt(version.group(2))
            : 0;
    if (number < (isMariaDb() ? MIN_MARIADB : MIN_MYSQL)) {
      return "The store needs MySQL 8.4 or MariaDB 10.11, or later, but the server has version %s. Upgrade it, or give the engine another database."
          .formatted(get("version"));
    }
    if (get("log_bin").equals("ON") && get("binlog_format").equals("STATEMENT")) {
      return "The store's transactions are READ COMMITTED, which the server cannot log as statements. Set the server's binlog_format to ROW.";
    }
    return null;
  }

  /** Returns the collation that compares code points. {@code utf8mb4_bin} ignores end spaces. */
  String collation() {
    return isMariaDb() ? "utf8mb4_nopad_bin" : "utf8mb4_0900_bin";
  }

  long idleSeconds() {
    return Long.parseLong(get("wait_timeout"));
  }

  /** Returns the statement that makes a session independent of the server's defaults. */
  String sessionSettings() {
    // The driver has read this mode when it connected, and escapes texts accordingly.
    String escapes =
        get("sql_mode").contains("NO_BACKSLASH_ESCAPES") ? ",NO_BACKSLASH_ESCAPES" : "";
    return """
    set sql_mode = 'STRICT_ALL_TABLES,PIPES_AS_CONCAT,NO_ENGINE_SUBSTITUTION%s', autocommit = 1,
      completion_type = 0, collation_connection = %s, sql_safe_updates = 0, foreign_key_checks = 1,
      group_concat_max_len = 1073741824, max_sort_length = 4096,
      innodb_lock_wait_timeout = %3$d, lock_wait_timeout = %3$d,
      net_read_timeout = %4$d, net_write_timeout = %4$d%5$s
    """
        .formatted(
            escapes,
            collation(),
            LOCK_SECONDS,
            MySqlTransactions.STANDSTILL_SECONDS,
            // MariaDB would join a long list of ids as a table, and may then lock by a scan.
            isMariaDb() ? ", in_predicate_conversion_threshold = 0" : "");
  }
}
