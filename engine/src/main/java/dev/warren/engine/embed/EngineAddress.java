package dev.warren.engine.embed;

import com.zaxxer.hikari.HikariDataSource;
import dev.warren.WarrenException.ConfigurationException;
import dev.warren.engine.db.Dialect;
import dev.warren.engine.db.PoolCredentials;
import java.sql.SQLException;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.jdbc.DataSourceBuilder;

/** Finds the database of an embedded engine, in its settings or beside the application's. */
final class EngineAddress {
  private static final Pattern H2 =
      Pattern.compile("jdbc:h2:(?!tcp:|ssl:)(mem:|file:)?([^;]*)(;.*)?");
  private static final Pattern SCHEMA = Pattern.compile("[?&]currentSchema=([^&]*)");
  private static final String SET_URL =
      "set warren.engine.datasource.url, .username and .password to a database in PostgreSQL, MySQL or MariaDB";

  private EngineAddress() {}

  /**
   * A new pool that has not been started.
   *
   * @throws ConfigurationException if there is no database that the engine can use
   */
  static HikariDataSource pool(EngineSettings settings, ObjectProvider<DataSource> application) {
    EngineSettings.Address own = settings.datasource();
    HikariDataSource pool = new HikariDataSource();
    pool.setMaximumPoolSize(settings.poolSize());
    String url = own.url();
    if (url == null) {
      DataSource source = application.getIfUnique();
      copy(addressOf(source), pool, settings);
      if (Dialect.of(pool.getJdbcUrl()) != Dialect.H2
          && own.username() == null
          && own.password() == null) {
        // Asked for each new connection, because passwords rotate. The second H2 keeps its first.
        pool.setCredentialsProvider(() -> PoolCredentials.of(addressOf(source)));
      }
    } else if (Dialect.of(url) != null) {
      pool.setJdbcUrl(url);
    } else {
      throw unsupported(url);
    }
    if (own.username() != null) {
      pool.setUsername(own.username());
    }
    if (own.username() != null || own.password() != null) {
      pool.setPassword(own.password());
    }
    return pool;
  }

  private static HikariDataSource addressOf(@Nullable DataSource source) {
    if (source == null) {
      throw new ConfigurationException(
          "the engine needs a database, and the application has no primary data source; add spring-boot-starter-jdbc with a driver, or "
              + SET_URL,
          null);
    }
    try {
      return source.isWrapperFor(HikariDataSource.class)
          ? source.unwrap(HikariDataSource.class)
          : DataSourceBuilder.derivedFrom(source).type(HikariDataSource.class).build();
    } catch (SQLException | RuntimeException | LinkageError e) {
      throw unknownAddress(e);
    }
  }

  private static void copy(HikariDataSource from, HikariDataSource to, EngineSettings settings) {
    EngineSettings.Address own = settings.datasource();
    String url = from.getJdbcUrl();
    if (url == null) {
      throw unknownAddress(null);
    }
    Matcher h2 = H2.matcher(url);
    if (h2.matches()) { // the store needs modes of H2 that hold for a whole database
      to.setJdbcUrl(
          "mem:".equals(h2.group(1))
              ? "jdbc:h2:mem:%s-warren;DB_CLOSE_ON_EXIT=FALSE;DB_CLOSE_DELAY=-1"
                  .formatted(h2.group(2))
              : H2StoreFile.url(
                  h2.group(2),
                  Objects.toString(h2.group(3), ""),
                  own.username() == null && own.password() == null
                      ? from.getPassword()
                      : own.password()));
    } else if (Dialect.of(url) == Dialect.POSTGRESQL || Dialect.of(url) == Dialect.MYSQL) {
      if (Dialect.of(url) == Dialect.POSTGRESQL) {
        requireApart(from, settings.schema());
      }
      if (from.getDriverClassName() != null) { // a wrapping driver may not register itself
        to.setDriverClassName(from.getDriverClassName());
      }
      to.setJdbcUrl(url);
      to.getDataSourceProperties().putAll(from.getDataSourceProperties());
    } else {
      throw unsupported(url);
    }
    to.setUsername(from.getUsername());
    to.setPassword(from.getPassword());
  }

  /** PostgreSQL looks for a user's tables in the schema of the user's name, once that exists. */
  private static void requireApart(HikariDataSource application, String schema) {
    Matcher inUrl = SCHEMA.matcher(application.getJdbcUrl());
    String chosen =
        application.getSchema() != null
            ? application.getSchema()
            : inUrl.find()
                ? inUrl.group(1)
                : application.getDataSourceProperties().getProperty("currentSchema");
    boolean isShared =
        chosen == null
            ? schema.equals("public") || schema.equals(application.getUsername())
            : schema.equals(chosen);
    if (isShared) {
      throw new ConfigurationException(
          ("the application's own tables would be in the engine's schema '%s', because that is its"
                  + " default schema or the name of its database user; set warren.engine.schema to"
                  + " another name")
              .formatted(schema),
          null);
    }
  }

  private static ConfigurationException unknownAddress(@Nullable Throwable cause) {
    return new ConfigurationException(
        "the engine cannot read the address of the application's data source; " + SET_URL, cause);
  }

  private static ConfigurationException unsupported(String url) {
    return new ConfigurationException(
        "the engine keeps its tasks in PostgreSQL, MySQL, MariaDB or an embedded H2, not in %s; %s"
            .formatted(url.replaceFirst("(//|@|[?;]).*", ""), SET_URL),
        null);
  }
}
