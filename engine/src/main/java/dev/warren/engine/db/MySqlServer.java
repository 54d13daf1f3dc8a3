package dev.warren.engine.db;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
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

  /**
   * Fails with an overflow in a session without {@link #sessionSettings}, which lacks the variable.
   * A user variable also tells ProxySQL and RDS Proxy to keep the session for its client.
   */
  static final String REQUIRE_SETTINGS = "select exp(if(@warren_session, 0, 1000))";

  static final String LOCKS_ARE_LOCAL =
      "A row lock holds on one server only, so engines that write to different ones would run a task twice.";

  private static final String VARIABLES =
      """
      show variables where variable_name in ('version', 'aurora_version', 'log_bin', 'binlog_format',
        'sql_mode', 'wait_timeout', 'read_only', 'innodb_read_only', 'hostname', 'port', 'server_id',
        'server_uuid', 'wsrep_on', 'wsrep_provider', 'wsrep_auto_increment_control', 'pxc_strict_mode',
        'group_replication_group_name', 'group_replication_single_primary_mode')
      """;

  static MySqlServer read(Statement statement) throws SQLException {
    Map<String, String> variables = new HashMap<>();
    try (ResultSet rows = statement.executeQuery(VARIABLES)) {
      while (rows.next()) {
        variables.put(
            rows.getString(1).toLowerCase(Locale.ROOT), Objects.toString(rows.getString(2), ""));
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

  /** MariaDB 12 has more values for {@code read_only} than ON and OFF. */
  boolean isReadOnly() {
    return !get("read_only").equals("OFF") || get("innodb_read_only").equals("ON");
  }

  /** Returns a name that is the same under each of the server's addresses. */
  String identity() {
    return "%s:%s (id %s)"
        .formatted(
            get("hostname"), get("port"), variables.getOrDefault("server_uuid", get("server_id")));
  }

  /** Returns why the store cannot use this server, with the remedy; or null if it can. */
  @Nullable String refusal() {
    Matcher version = VERSION.matcher(get("version"));
    int number =
        version.lookingAt()
            ? 100 * Integer.parseInt(version.group(1)) + Integer.parseInt(version.group(2))
            : 0;
    if (number < MIN_MYSQL && variables.containsKey("aurora_version")) {
      return "Aurora MySQL %s is based on MySQL %s, but the store needs MySQL 8.4 or later: its locking and its query plans are not tested on older versions. Give the engine a database in RDS for MySQL 8.4 or in Aurora PostgreSQL. The outbox and once tasks may stay in this one."
          .formatted(get("aurora_version"), get("version"));
    }
    if (number < (isMariaDb() ? MIN_MARIADB : MIN_MYSQL)) {
      return "The store needs MySQL 8.4 or MariaDB 10.11, or later, but the server has version %s. Upgrade it, or give the engine another database."
          .formatted(get("version"));
    }
    if (get("log_bin").equals("ON") && get("binlog_format").equals("STATEMENT")) {
      return "The store's transactions are READ COMMITTED, which the server cannot log as statements. Set the server's binlog_format to ROW.";
    }
    return clusterRefusal();
  }

  /**
   * A node of Galera cannot tell whether the others get writes. So it needs the setting with which
   * operators declare a single writer, and which in Percona's cluster also permits GET_LOCK.
   */
  private @Nullable String clusterRefusal() {
    if (!get("group_replication_group_name").isEmpty()
        && get("group_replication_single_primary_mode").equals("OFF")) {
      return "The server is in a replication group with several primaries. %s Run select group_replication_switch_to_single_primary_mode(), or give the engine another database."
          .formatted(LOCKS_ARE_LOCAL);
    }
    if (!get("wsrep_on").equals("ON") || List.of("", "none").contains(get("wsrep_provider"))) {
      return null;
    }
    if (variables.containsKey("pxc_strict_mode")) {
      return get("pxc_strict_mode").equals("MASTER")
          ? null
          : "Each node of this Percona XtraDB Cluster accepts writes. %s Send all writes to one node, as through a proxy. Then set pxc_strict_mode=MASTER on all nodes, which declares that, and permits the GET_LOCK of the store's migrations."
              .formatted(LOCKS_ARE_LOCAL);
    }
    return get("wsrep_auto_increment_control").equals("OFF")
        ? null
        : "This Galera cluster is set up for writes on each node. %s Send all writes to one node, as through a proxy. Then set wsrep_auto_increment_control=OFF on all nodes, which declares that."
            .formatted(LOCKS_ARE_LOCAL);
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
      group_concat_max_len = 1073741824, max_sort_length = 4096, @warren_session = 1,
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
