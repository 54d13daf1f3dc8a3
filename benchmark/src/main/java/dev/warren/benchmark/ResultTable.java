package dev.warren.benchmark;

import com.zaxxer.hikari.HikariDataSource;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import javax.sql.DataSource;
import org.springframework.boot.logging.LogLevel;
import org.springframework.boot.logging.LoggingSystem;

/**
 * Carries results from a worker of {@link DatabaseJobs} to its client, because neither system
 * returns a task's value. The table is unlogged, so a result waits for no disk. Thread-safe.
 */
final class ResultTable implements AutoCloseable {

  private final HikariDataSource database = new HikariDataSource();
  private final String table;

  ResultTable(String system, Arguments arguments, int connections) throws SQLException {
    // Without Spring, Logback would write each debug line of these libraries.
    LoggingSystem.get(getClass().getClassLoader()).setLogLevel(null, LogLevel.WARN);
    table = "result_" + system;
    database.setJdbcUrl(arguments.text("postgres", ""));
    database.setMaximumPoolSize(connections);
    create("create unlogged table if not exists " + table + " (id text, result integer)");
  }

  DataSource database() {
    return database;
  }

  /** Creates tables, one process at a time. */
  void create(String statements) throws SQLException {
    try (Connection connection = database.getConnection();
        Statement statement = connection.createStatement()) {
      statement.execute("select pg_advisory_xact_lock(1); " + statements);
    }
  }

  /** Stores the result of a task. */
  void add(String id) {
    try (Connection connection = database.getConnection();
        PreparedStatement insert =
            connection.prepareStatement("insert into " + table + " values (?, 1)")) {
      insert.setString(1, id);
      insert.execute();
    } catch (SQLException e) {
      throw new IllegalStateException(e);
    }
  }

  /** Removes all results, and returns the ids of their tasks. */
  List<String> take() throws SQLException {
    try (Connection connection = database.getConnection();
        PreparedStatement delete =
            connection.prepareStatement("delete from " + table + " returning id, result");
        ResultSet rows = delete.executeQuery()) {
      List<String> ids = new ArrayList<>();
      while (rows.next()) {
        ids.add(rows.getString("id"));
      }
      return ids;
    }
  }

  @Override
  public void close() {
    database.close();
  }
}
