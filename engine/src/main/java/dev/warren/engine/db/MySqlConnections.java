package dev.warren.engine.db;

import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Map;
import java.util.Objects;
import javax.sql.DataSource;

/** Connections to MySQL or MariaDB, with either's driver, whose sessions suit the store. */
final class MySqlConnections extends LocalLoginTimeout {
  /** Options of the two drivers that the store depends on. Each ignores those of the other. */
  static final Map<String, String> OPTIONS =
      Map.ofEntries(
          Map.entry("characterEncoding", "UTF-8"),
          Map.entry("characterSetResults", "UTF-8"),
          Map.entry("connectionCollation", "utf8mb4_bin"),
          // An update counts the rows that it has found, also in a batch.
          Map.entry("useAffectedRows", "false"),
          Map.entry("useBulkStmts", "false"),
          // Most texts are sent once; see MultiRowStatement.
          Map.entry("useServerPrepStmts", "false"),
          Map.entry("useCursorFetch", "false"),
          Map.entry("rewriteBatchedStatements", "true"),
          Map.entry("continueBatchOnError", "false"),
          Map.entry("useLocalSessionState", "true"),
          // A session that the driver opens in silence would lack its settings and its locks.
          Map.entry("autoReconnect", "false"),
          Map.entry("autoReconnectForPools", "false"),
          Map.entry("permitRedirect", "false"),
          Map.entry("transactionReplay", "false"),
          Map.entry("queriesBeforeRetrySource", "0"),
          Map.entry("secondsBeforeRetrySource", "0"));

  /** A name has 64 characters, and that of a foreign key begins with its table's. */
  private static final int MAX_PREFIX = 40;

  private final String schema;
  private volatile long idleSeconds; // written by each thread that connects

  /**
   * @param schema the prefix of the tables' names
   */
  MySqlConnections(DataSource driver, String schema) {
    super(driver);
    this.schema = schema;
  }

  @Override
  public Connection getConnection() throws SQLException {
    return prepared(super.getConnection());
  }

  @Override
  public Connection getConnection(String user, String password) throws SQLException {
    return prepared(super.getConnection(user, password));
  }

  String schema() {
    return schema;
  }

  /** Returns the {@code wait_timeout} that the latest session has begun with. */
  long idleSeconds() {
    return idleSeconds;
  }

  private Connection prepared(Connection connection) throws SQLException {
    try (Statement statement = connection.createStatement()) {
      MySqlServer server = MySqlServer.read(statement);
      requireFit(server, connection);
      statement.execute(server.sessionSettings());
      // The default, REPEATABLE READ, also locks gaps, and hides what a lock has waited for.
      statement.execute("set session transaction isolation level read committed");
      idleSeconds = server.idleSeconds();
      return connection;
    } catch (SQLException | RuntimeException e) {
      connection.close();
      throw e;
    }
  }

  private void requireFit(MySqlServer server, Connection connection) throws SQLException {
    String refusal = server.refusal();
    if (Objects.toString(connection.getCatalog(), "").isEmpty()) {
      refusal = "The URL names no database. Add one, as in jdbc:mysql://host:3306/name.";
    } else if (schema.length() > MAX_PREFIX) {
      refusal =
          "The names of the store's tables begin with '%s', which is too long for MySQL. Give warren.engine.schema at most %d characters."
              .formatted(schema, MAX_PREFIX);
    }
    if (refusal != null) {
      throw new SQLException(refusal, DatabaseSettings.UNFIT);
    }
  }
}
