package dev.warren.engine.schema;

import com.zaxxer.hikari.HikariDataSource;
import dev.warren.engine.TaskStore;
import dev.warren.engine.db.DatabaseSettings;
import dev.warren.engine.history.TaskCounts;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.UUID;
import javax.sql.DataSource;
import org.flywaydb.core.Flyway;
import org.flywaydb.core.api.configuration.Configuration;
import org.flywaydb.core.api.migration.Context;
import org.springframework.boot.jdbc.DatabaseDriver;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.util.function.SingletonSupplier;

/** Makes stores for tests of other packages. */
public final class StoreFixture {

  private static final String H2 = ";MODE=PostgreSQL;DATABASE_TO_LOWER=TRUE;LOCK_TIMEOUT=3000";

  private static final SingletonSupplier<List<String>> TABLES =
      SingletonSupplier.of(() ->
          new JdbcTemplate(migrated(memorySource()))
              .query("script nopasswords nosettings", (row, index) -> row.getString(1)));

  private StoreFixture() {}

  /** An empty store in this process' memory, of its own; it ends with the process. */
  public static TaskStore memory() {
    return on(migratedMemory());
  }

  /**
   * As {@link #memorySource}, with the tables. H2 copies a table for each change of it, so only one
   * store is migrated.
   */
  public static DataSource migratedMemory() {
    DataSource source = memorySource();
    new JdbcTemplate(source).batchUpdate(TABLES.obtain().toArray(String[]::new));
    return source;
  }

  /** A store on a database that has its tables. */
  public static TaskStore on(DataSource source) {
    return new TaskStore(source);
  }

  /** As above, with a counter of its tasks. */
  public static TaskStore on(DataSource source, TaskCounts counts) {
    TaskStore store = on(source);
    store.after.onCounted(counts::add);
    return store;
  }

  /** Connections as the producer has them. */
  public static HikariDataSource pool(String url, String user, String password) {
    HikariDataSource pool = new HikariDataSource();
    pool.setJdbcUrl(url);
    pool.setUsername(user);
    pool.setPassword(password);
    pool.setConnectionTimeout(2000);
    pool.setValidationTimeout(1000);
    pool.setInitializationFailTimeout(-1);
    DatabaseSettings.apply(pool);
    return pool;
  }

  /** An empty H2 in this process' memory, without tables. */
  public static DataSource memorySource() {
    return new DriverManagerDataSource(
        "jdbc:h2:mem:" + UUID.randomUUID() + ";DB_CLOSE_DELAY=-1" + H2);
  }

  /** Makes the tables. */
  public static <T extends DataSource> T migrated(T source) {
    upgrade(source);
    return source;
  }

  /** Migrates as a producer does at its start. */
  public static void upgrade(DataSource source) {
    Migration migration =
        new Migration("jdbc:" + vendor(source) + ":", "spring.datasource", 0, () -> {});
    migration.migrate(migration.configure(Flyway.configure().dataSource(source)).load());
  }

  /** Runs the migration that gives named keys their hashes. */
  public static void rehashKeys(DataSource source) throws SQLException {
    try (Connection connection = source.getConnection()) {
      new V38__hashes_of_named_keys()
          .migrate(
              new Context() {
                @Override
                public Configuration getConfiguration() {
                  return Flyway.configure();
                }

                @Override
                public Connection getConnection() {
                  return connection;
                }
              });
    }
  }

  private static String vendor(DataSource source) {
    try (Connection connection = source.getConnection()) {
      return DatabaseDriver.fromJdbcUrl(connection.getMetaData().getURL()).getId();
    } catch (SQLException e) {
      throw new IllegalStateException(e);
    }
  }
}
