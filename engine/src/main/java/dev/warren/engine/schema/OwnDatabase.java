package dev.warren.engine.schema;

import com.zaxxer.hikari.HikariDataSource;
import dev.warren.engine.db.DatabaseSettings;
import java.util.Objects;
import javax.sql.DataSource;
import org.flywaydb.core.Flyway;
import org.flywaydb.core.api.configuration.FluentConfiguration;
import org.springframework.boot.logging.LogLevel;
import org.springframework.boot.logging.LoggerConfiguration;
import org.springframework.boot.logging.LoggingSystem;

/** The pool and the migrations of an engine inside an application. Neither is a bean of it. */
public final class OwnDatabase implements AutoCloseable {
  private static final int CONNECTION_MILLIS = 2000;
  private static final int VALIDATION_MILLIS = 1000;
  private static final int MIN_IDLE = 2;
  private static final int IDLE_MILLIS = 10_000;
  private static final String VERSION_LOGGER = "org.flywaydb.core.internal.database.base.Database";

  private final HikariDataSource pool;
  private final Migration migration;

  private OwnDatabase(HikariDataSource pool, long maxValueBytes) {
    this.pool = pool;
    this.migration =
        new Migration(pool.getJdbcUrl(), "warren.engine.datasource", maxValueBytes, () -> {});
  }

  /**
   * Starts a pool and migrates the tables. Blocks for that, unless the database is unavailable.
   *
   * @param pool has an address and a size, and has not been used
   * @param schema for the tables and their history on PostgreSQL; their prefix on MySQL
   * @param maxValueBytes the size of the largest value that the store has to keep
   */
  public static OwnDatabase open(HikariDataSource pool, String schema, long maxValueBytes) {
    boolean isH2 = pool.getJdbcUrl().startsWith("jdbc:h2:");
    pool.setJdbcUrl(storeUrl(pool.getJdbcUrl(), schema));
    pool.setPoolName("warren-store");
    pool.setConnectionTimeout(CONNECTION_MILLIS);
    pool.setValidationTimeout(VALIDATION_MILLIS);
    pool.setInitializationFailTimeout(-1);
    if (!isH2) { // each connection is a process or a thread of the server
      pool.setMinimumIdle(MIN_IDLE);
      pool.setIdleTimeout(IDLE_MILLIS);
    }
    OwnDatabase database = new OwnDatabase(pool, maxValueBytes);
    Runnable unmute = isH2 ? muteVersionWarning() : () -> {};
    try {
      DatabaseSettings.apply(pool);
      DataSource patient = DatabaseSettings.withoutTimeout(pool);
      FluentConfiguration flyway =
          Flyway.configure(OwnDatabase.class.getClassLoader())
              .dataSource(Objects.requireNonNullElse(patient, pool));
      database.migration.migrate(database.migration.configure(flyway).load());
      return database;
    } catch (RuntimeException e) {
      database.close();
      throw e;
    } finally {
      unmute.run();
    }
  }

  /** Mutes Flyway's warning of an H2 that is newer than itself, and returns what ends that. */
  private static Runnable muteVersionWarning() {
    try {
      LoggingSystem logging =
          LoggingSystem.get(Objects.requireNonNull(OwnDatabase.class.getClassLoader()));
      LoggerConfiguration chosen = logging.getLoggerConfiguration(VERSION_LOGGER);
      if (chosen == null || chosen.getConfiguredLevel() == null) {
        logging.setLogLevel(VERSION_LOGGER, LogLevel.ERROR);
        return () -> logging.setLogLevel(VERSION_LOGGER, null);
      }
    } catch (RuntimeException | LinkageError e) {
      // Spring Boot does not control this logging library, so the warning stays.
    }
    return () -> {};
  }

  /** Returns the URL under which a database shows the store's tables. */
  public static String storeUrl(String url, String schema) {
    return url.startsWith("jdbc:h2:") ? DatabaseSettings.withNeeded(url) : inSchema(url, schema);
  }

  /** The last value of the parameter counts; see {@link DatabaseSettings}. */
  private static String inSchema(String url, String schema) {
    return url + (url.contains("?") ? "&" : "?") + "currentSchema=" + schema;
  }

  public HikariDataSource pool() {
    return pool;
  }

  @Override
  public void close() {
    migration.destroy();
    pool.close();
  }
}
