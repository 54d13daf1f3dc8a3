package dev.warren.jdbc;

import dev.warren.WarrenException.ConfigurationException;
import dev.warren.logging.ErrorText;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.DatabaseMetaData;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Locale;
import java.util.Objects;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Creates or checks the tables {@code warren_outbox} and {@code warren_once}. */
final class JdbcTables {
  private static final Logger log = LoggerFactory.getLogger(JdbcTables.class);

  private JdbcTables() {}

  /**
   * Makes sure that the tables exist. A database that is unavailable only causes a warning, unless
   * the tables were to be created.
   *
   * @param create whether to create them; null to do so in an embedded database
   * @return the name of the database; empty if it is unavailable
   * @throws ConfigurationException if they are missing, or the database is of an unknown kind
   */
  static String prepare(DataSource source, @Nullable Boolean create) {
    try {
      return SqlWork.autoCommitted(
          source,
          connection -> {
            prepare(connection, create);
            return String.valueOf(connection.getCatalog());
          });
    } catch (SQLException e) {
      if (Boolean.TRUE.equals(create)) {
        throw new ConfigurationException(
            "the tables warren_outbox and warren_once cannot be created: " + ErrorText.of(e), e);
      }
      log.warn("Failed to check Warren's tables ({}); starting anyway", ErrorText.of(e));
      return "";
    }
  }

  private static void prepare(Connection connection, @Nullable Boolean create) throws SQLException {
    DatabaseMetaData database = connection.getMetaData();
    String vendor = vendor(database);
    if (isH2File(database.getURL())) {
      warnOfDelayedWrites(connection);
      if (!connection.isWrapperFor(H2Shield.Shielded.class)) {
        log.warn(
            "The interrupt of a cancelled task can close your H2, or leave a part of a transaction. Let Spring Boot create the pool from spring.datasource.url, with HikariCP, or use PostgreSQL");
      }
    }
    SQLException missing = missing(connection);
    if (missing == null) {
      return;
    }
    if (!(create == null ? isEmbedded(database.getURL()) : create)) {
      throw new ConfigurationException(
          ("the tables warren_outbox and warren_once cannot be read (%s); set"
                  + " warren.jdbc.create-tables=true, or let Flyway or Liquibase run %s of"
                  + " warren-jdbc. Flyway finds it with classpath:db/warren/%s in"
                  + " spring.flyway.locations, but not under Spring Modulith's migrations: there, copy"
                  + " it to db/migration/__root")
              .formatted(ErrorText.of(missing), file(vendor), vendor),
          missing);
    }
    try {
      create(connection, vendor);
    } catch (SQLException e) { // another instance may have been creating them, too
      log.debug("Failed to create Warren's tables; trying once more", e);
      create(connection, vendor);
    }
  }

  private static void warnOfDelayedWrites(Connection connection) throws SQLException {
    try (Statement statement = connection.createStatement();
        ResultSet delay =
            statement.executeQuery(
                "select setting_value from information_schema.settings where setting_name = 'WRITE_DELAY'")) {
      if (delay.next() && !"0".equals(delay.getString(1))) {
        log.warn(
            "A crash may lose the last commits to your H2, and their tasks. Add ;WRITE_DELAY=0 to its URL");
      }
    }
  }

  static boolean isH2File(String url) {
    return isEmbedded(url) && !url.startsWith("jdbc:h2:mem:");
  }

  private static boolean isEmbedded(String url) {
    return url.startsWith("jdbc:h2:") && !url.matches("jdbc:h2:(tcp|ssl):.*");
  }

  private static String vendor(DatabaseMetaData database) throws SQLException {
    String product = database.getDatabaseProductName();
    String vendor = product.toLowerCase(Locale.ROOT);
    return switch (vendor) {
      case "postgresql", "mysql", "mariadb", "h2" -> vendor;
      default ->
          throw new ConfigurationException(
              "warren-jdbc works on PostgreSQL, MySQL, MariaDB and H2, but the data source is "
                  + product
                  + "; choose another one with warren.jdbc.data-source",
              null);
    };
  }

  private static @Nullable SQLException missing(Connection connection) throws SQLException {
    try (Statement statement = connection.createStatement()) {
      statement.execute(
          "select task_id, nonce, due_at, message, order_key, place from warren_outbox where 1 = 0");
      statement.execute(
          "select task_id, task_name, item, expires_at, result from warren_once where 1 = 0");
      return null;
    } catch (SQLException e) {
      if (String.valueOf(e.getSQLState()).startsWith("42")) { // a name or a permission
        return e;
      }
      throw e;
    }
  }

  private static String file(String vendor) {
    return "db/warren/%s/R__warren_tables_%s.sql".formatted(vendor, vendor);
  }

  private static void create(Connection connection, String vendor) throws SQLException {
    try (InputStream file = JdbcTables.class.getResourceAsStream("/" + file(vendor));
        Statement statement = connection.createStatement()) {
      String script =
          new String(Objects.requireNonNull(file).readAllBytes(), StandardCharsets.UTF_8);
      for (String sql : script.replaceAll("--.*", "").split(";", -1)) {
        if (!sql.isBlank()) {
          statement.execute(sql);
        }
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
