package dev.warren.engine.schema;

import dev.warren.WarrenException.ConfigurationException;
import dev.warren.concurrent.Threads;
import dev.warren.engine.db.DatabaseSettings;
import dev.warren.engine.db.Dialect;
import dev.warren.sql.DatabaseErrors;
import dev.warren.time.Backoff;
import dev.warren.time.RetryLoop;
import dev.warren.wire.codec.Causes;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.SQLTransientConnectionException;
import java.sql.Statement;
import java.time.Duration;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import javax.sql.DataSource;
import org.flywaydb.core.Flyway;
import org.flywaydb.core.api.FlywayException;
import org.flywaydb.core.api.configuration.FluentConfiguration;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.DisposableBean;

/**
 * Migrates the tables to this version. If the database is unavailable, the producer starts without
 * being ready, and retries. {@link WrongSettings} stop the start, also if they show only then.
 */
final class Migration implements DisposableBean {

  private static final Logger log = LoggerFactory.getLogger(Migration.class);

  private static final Duration FIRST_PAUSE = Duration.ofMillis(500);
  private static final Duration LONGEST_PAUSE = Duration.ofSeconds(5);

  private static final long OPEN_TIMEOUT_NANOS = 10_000_000_000L;

  private static final Set<String> LOCKED = Set.of("55P03", "40P01", "40001");

  private final String settings;
  private final @Nullable Dialect dialect;
  private final @Nullable String schema;
  private final long maxValueBytes;
  private final WrongSettings wrongSettings;
  private final Runnable onLateFailure;
  private final CountDownLatch closed = new CountDownLatch(1);

  /**
   * Prepares the migration of a database.
   *
   * @param settings the prefix of the settings that name the database, for messages
   * @param maxValueBytes the size of the largest value that the store has to keep
   * @param onLateFailure runs if a database that was unavailable at the start cannot be migrated
   */
  Migration(String url, String settings, long maxValueBytes, Runnable onLateFailure) {
    this.settings = settings;
    this.dialect = Dialect.of(url);
    this.schema = DatabaseSettings.schemaOf(url);
    this.maxValueBytes = maxValueBytes;
    this.wrongSettings = new WrongSettings(settings, dialect);
    this.onLateFailure = onLateFailure;
  }

  /** Adds the migrations: those for all databases, and those for this one. */
  FluentConfiguration configure(FluentConfiguration flyway) {
    if (dialect == Dialect.POSTGRESQL) {
      flyway.callbacks(new MigrationLockTimeout());
      if (schema != null) {
        flyway.schemas(schema);
      }
    }
    return flyway
        .locations(
            "classpath:dev/warren/engine/migration",
            "classpath:dev/warren/engine/migration-"
                + (dialect == Dialect.H2 ? "h2" : "postgresql"))
        .javaMigrations(
            new V22__sizes_and_error_groups(),
            new V38__hashes_of_named_keys(),
            new V42__steps_without_suffixes(),
            new V45__errors_of_stored_chunks(),
            new V46__winners_and_strict_code());
  }

  void migrate(Flyway flyway) {
    long begin = System.nanoTime();
    SQLException cause = tryOnce(flyway);
    while (cause instanceof SQLTransientConnectionException
        && System.nanoTime() - begin < OPEN_TIMEOUT_NANOS) {
      cause = tryOnce(flyway); // a busy machine takes its time to open even a file
    }
    if (cause != null) {
      log.warn("Database not available yet ({}); retrying", cause.getMessage());
      Threads.named("warren-migration").newThread(() -> retry(flyway)).start();
    }
  }

  private void retry(Flyway flyway) {
    try {
      Backoff backoff = new Backoff(FIRST_PAUSE, LONGEST_PAUSE);
      while (!closed.await(backoff.next().toMillis(), TimeUnit.MILLISECONDS)) {
        if (tryOnce(flyway) == null) {
          log.info("Database available");
          return;
        }
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } catch (RuntimeException e) {
      if (closed.getCount() > 0) {
        log.error("Failed to migrate the database, so the start has failed", e);
        onLateFailure.run();
      }
    }
  }

  /** Returns null after a successful migration, or the reason for a retry. */
  private @Nullable SQLException tryOnce(Flyway flyway) {
    try {
      migrateAndLog(flyway);
      return null;
    } catch (FlywayException e) {
      SQLException cause = sqlCause(e);
      if (cause == null) {
        throw e;
      }
      String remedy = wrongSettings.remedy(cause);
      if (remedy != null) {
        throw wrongSetting(remedy);
      }
      if (DatabaseErrors.isAway(cause)) {
        return cause;
      }
      throw e;
    }
  }

  /** SQL_ASCII keeps any bytes, so it holds every text as well. */
  private void requireUnicode(DataSource source) {
    try (Connection connection = source.getConnection();
        Statement statement = connection.createStatement();
        ResultSet row = statement.executeQuery("show server_encoding")) {
      row.next();
      String encoding = row.getString(1);
      if (!Set.of("UTF8", "SQL_ASCII").contains(encoding)) {
        throw wrongSetting(
            "The database has the encoding %s, which cannot hold every text.".formatted(encoding)
                + " Use one that was made with: create database warren template template0"
                + " encoding 'UTF8'. pg_dump and psql move existing tasks there.");
      }
    } catch (SQLException e) {
      throw new FlywayException(e);
    }
  }

  private void migrateAndLog(Flyway flyway) {
    DataSource source = flyway.getConfiguration().getDataSource();
    if (dialect == Dialect.MYSQL) {
      String prefix = Objects.requireNonNullElse(schema, DatabaseSettings.DEFAULT_SCHEMA);
      int pending = MySqlMigrations.pending(source, prefix, maxValueBytes);
      if (pending > 0) {
        migrateAndLog(pending, () -> MySqlMigrations.migrate(source, prefix));
      }
      return;
    }
    if (dialect == Dialect.POSTGRESQL) {
      requireUnicode(source);
    }
    migrateAndLog(flyway.info().pending().length, flyway::migrate);
  }

  private void migrateAndLog(int pending, Runnable migration) {
    if (pending > 0) {
      log.info("Migrating the database's tables: {} steps; this may take a while", pending);
    }
    long began = System.nanoTime();
    migrateAroundLocks(migration);
    if (pending > 0) {
      log.info(
          "Migrated the database's tables in {} s",
          TimeUnit.NANOSECONDS.toSeconds(System.nanoTime() - began));
    }
  }

  private void migrateAroundLocks(Runnable migration) {
    new RetryLoop(LONGEST_PAUSE, LONGEST_PAUSE)
        .on(e -> e instanceof FlywayException failure && isLocked(sqlCause(failure)))
        .pausingWith(time -> {
          log.warn(
              "An open transaction keeps a table of the store from being migrated; trying again. pg_stat_activity or SHOW PROCESSLIST shows it");
          return !closed.await(time.toMillis(), TimeUnit.MILLISECONDS);
        })
        .run(migration::run);
  }

  private static boolean isLocked(@Nullable SQLException cause) {
    return cause != null && LOCKED.contains(String.valueOf(cause.getSQLState()));
  }

  private ConfigurationException wrongSetting(String why) {
    return DatabaseSettings.wrongUrl(settings + ".url", why);
  }

  /** The innermost cause; the outer ones only say that there was no connection. */
  private static @Nullable SQLException sqlCause(Throwable thrown) {
    SQLException found = null;
    for (Throwable t : Causes.of(thrown)) {
      if (t instanceof SQLException sql) {
        found = sql;
      }
    }
    return found;
  }

  @Override
  public void destroy() {
    closed.countDown();
  }
}
