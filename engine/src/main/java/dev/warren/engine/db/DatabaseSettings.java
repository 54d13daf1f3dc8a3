package dev.warren.engine.db;

import com.zaxxer.hikari.HikariDataSource;
import com.zaxxer.hikari.util.DriverDataSource;
import dev.warren.WarrenException.ConfigurationException;
import java.io.IOException;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Properties;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;

/**
 * Settings that the store needs beyond {@code spring.datasource.*}, which take precedence.
 *
 * <ul>
 *   <li>H2: a folder (0700) and a file (0600) that only the producer's user can read. A relative
 *       path is below the working directory, with or without {@code ./}. Settings that the store
 *       depends on are added to the URL if they are missing.
 *   <li>PostgreSQL: a timeout of 3 s for a server that no longer answers, inserts of many rows at
 *       once, {@link PostgresConnections} and {@link PromptReconnection}.
 *   <li>MySQL and MariaDB: the same with {@link MySqlConnections} and {@link MySqlHosts}.
 * </ul>
 *
 * <p>The parameter {@code currentSchema} of the URL names the store's schema, or on MySQL the
 * prefix of its tables. The driver does not get it, because a pooler would refuse or drop it.
 */
public final class DatabaseSettings {

  /** The schema of an embedded engine, and the prefix of the tables on MySQL, unless one is set. */
  public static final String DEFAULT_SCHEMA = "warren";

  /** The SQL state with which an unfit server is refused. The message has the remedy. */
  public static final String UNFIT = "WU000";

  static final String APPLICATION_NAME = "warren-producer";

  private static final String H2_FILE = "jdbc:h2:file:";

  /** As in the default URL. Without them the store fails, or commits may be lost. */
  private static final List<String> H2_SETTINGS =
      List.of("WRITE_DELAY=0", "MODE=PostgreSQL", "DATABASE_TO_LOWER=TRUE", "LOCK_TIMEOUT=3000");

  private static final String CURRENT_SCHEMA = "currentSchema";
  private static final Pattern SCHEMA = Pattern.compile(".*[?&]" + CURRENT_SCHEMA + "=([^&]+)");
  private static final Pattern ONE_NAME = Pattern.compile("\"([^\"`]+)\"|([\\w-]+)");
  private static final String SOCKET_TIMEOUT = "socketTimeout";
  private static final int CONNECT_SECONDS = 2;
  private static final Set<PosixFilePermission> OWN_FILE =
      PosixFilePermissions.fromString("rw-------");
  private static final FileAttribute<?> OWN_FOLDER =
      PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------"));

  private DatabaseSettings() {}

  public static void apply(HikariDataSource pool) {
    String url = pool.getJdbcUrl();
    switch (url == null ? null : Dialect.of(url)) {
      case null -> {}
      case H2 -> {
        pool.setJdbcUrl(url.startsWith(H2_FILE) ? prepared(withNeeded(url)) : url);
        pool.setDataSource(
            new LocalLoginTimeout(driver(pool, pool.getJdbcUrl(), pool.getDataSourceProperties())));
      }
      case POSTGRESQL -> {
        int second = url.startsWith("jdbc:aws-wrapper:") ? 1000 : 1; // it takes milliseconds
        setDefault(pool, url, "tcpKeepAlive", true);
        setDefault(pool, url, "connectTimeout", CONNECT_SECONDS * second);
        setDefault(pool, url, "loginTimeout", CONNECT_SECONDS * second);
        setDefault(pool, url, SOCKET_TIMEOUT, Database.STATEMENT_SECONDS * second);
        setDefault(pool, url, "cancelSignalTimeout", CONNECT_SECONDS);
        setDefault(pool, url, "ApplicationName", APPLICATION_NAME);
        setDefault(pool, url, "reWriteBatchedInserts", true);
        pool.setTransactionIsolation(null); // each connection has the store's own
        pool.setDataSource(
            PostgresConnections.forStore(
                new PromptReconnection(serverDriver(pool, true)),
                pool.getConnectionInitSql() == null,
                schemaOf(url)));
      }
      case MYSQL -> {
        setDefault(pool, url, "connectTimeout", CONNECT_SECONDS * 1000);
        // A second more, so that the server ends a slow statement, and with it its locks.
        setDefault(pool, url, SOCKET_TIMEOUT, (Database.STATEMENT_SECONDS + 1) * 1000);
        pool.setTransactionIsolation(null);
        if (pool.getConnectionTestQuery() == null) {
          pool.setConnectionTestQuery(MySqlServer.REQUIRE_SETTINGS);
        }
        pool.setDataSource(mySql(new PromptReconnection(serverDriver(pool, true)), url));
      }
    }
  }

  private static DataSource mySql(DataSource driver, String url) {
    return new MySqlConnections(driver, Objects.requireNonNullElse(schemaOf(url), DEFAULT_SCHEMA));
  }

  /**
   * Connections for migrations, which may take any time. TCP keep-alive still detects a server that
   * is gone.
   *
   * @return null if the pool's connections have no timeout of ours
   */
  public static @Nullable DataSource withoutTimeout(HikariDataSource pool) {
    String url = String.valueOf(pool.getJdbcUrl());
    return switch (Dialect.of(url)) {
      case null -> null;
      case H2 -> null;
      case POSTGRESQL ->
          PoolCredentials.appliedTo(PostgresConnections.forFlyway(serverDriver(pool, false)), pool);
      case MYSQL -> PoolCredentials.appliedTo(mySql(serverDriver(pool, false), url), pool);
    };
  }

  /** Returns the one schema that a URL names last; null for none, and for a search path. */
  public static @Nullable String schemaOf(String url) {
    Matcher last = SCHEMA.matcher(url);
    Matcher name =
        ONE_NAME.matcher(
            last.lookingAt() ? URLDecoder.decode(last.group(1), StandardCharsets.UTF_8) : "");
    if (!name.matches()) {
      return null;
    }
    return name.group(1) != null ? name.group(1) : name.group(2).toLowerCase(Locale.ROOT);
  }

  private static DataSource serverDriver(HikariDataSource pool, boolean hasTimeout) {
    String url = pool.getJdbcUrl();
    Properties properties = new Properties();
    properties.putAll(pool.getDataSourceProperties());
    Set<String> dropped = new HashSet<>();
    if (!hasTimeout) {
      dropped.add(SOCKET_TIMEOUT);
    }
    if (schemaOf(url) != null) {
      dropped.add(CURRENT_SCHEMA);
    }
    dropped.forEach(properties::remove);
    if (Dialect.of(url) == Dialect.MYSQL) {
      properties.putAll(MySqlConnections.OPTIONS);
      dropped.addAll(MySqlConnections.OPTIONS.keySet());
      return MySqlHosts.of(
          MySqlUrl.parse(without(dropped, url), properties),
          host -> driver(pool, host, properties),
          /* checksAllHosts= */ !hasTimeout); // only the start has the time for that
    }
    return driver(pool, without(dropped, url), properties);
  }

  private static String without(Set<String> parameters, String url) {
    String[] parts = url.split("\\?", 2);
    String query =
        Stream.of(parts.length == 1 ? new String[0] : parts[1].split("&", -1))
            .filter(one -> !parameters.contains(one.replaceFirst("=.*", "")))
            .collect(Collectors.joining("&"));
    return query.isEmpty() ? parts[0] : parts[0] + "?" + query;
  }

  private static DataSource driver(HikariDataSource pool, String url, Properties properties) {
    return new DriverDataSource(
        url, pool.getDriverClassName(), properties, pool.getUsername(), pool.getPassword());
  }

  /** Refuses another kind of database, before Spring Boot looks for its driver. */
  public static void requireSupported(String url) {
    if (Dialect.of(url) == null) {
      throw wrongUrl(
          "spring.datasource.url",
          "The producer keeps its tasks in PostgreSQL, MySQL, MariaDB or H2. Set a URL such as"
              + " jdbc:postgresql://host:5432/warren, or remove the setting to use a file of H2.");
    }
  }

  /**
   * Returns what stops the start for a URL that cannot work. It does not show the URL, which may
   * hold a password. Spring Boot's exception for an invalid property would have its value logged.
   */
  public static ConfigurationException wrongUrl(String setting, String why) {
    return new ConfigurationException(
        "the database in %s cannot be used. %s".formatted(setting, why), null);
  }

  private static void setDefault(HikariDataSource pool, String url, String property, Object value) {
    if (!url.contains(property + "=")) {
      pool.getDataSourceProperties().putIfAbsent(property, value.toString());
    }
  }

  public static String withNeeded(String url) {
    StringBuilder all = new StringBuilder(url);
    for (String setting : H2_SETTINGS) {
      String name = setting.substring(0, setting.indexOf('=') + 1);
      if (!url.toUpperCase(Locale.ROOT).contains(";" + name)) {
        all.append(';').append(setting);
      }
    }
    return all.toString();
  }

  /** The URL with an absolute path, whose folder and file exist. */
  private static String prepared(String url) {
    int end = url.indexOf(';') < 0 ? url.length() : url.indexOf(';');
    String name = url.substring(H2_FILE.length(), end);
    String home = System.getProperty("user.home");
    Path base = Path.of(name.startsWith("~/") ? home + name.substring(1) : name).toAbsolutePath();
    Path file = base.resolveSibling(base.getFileName() + ".mv.db");
    try {
      createPrivately(file);
    } catch (IOException e) {
      throw wrongUrl(
          "spring.datasource.url",
          "The file cannot be written (%s). Set warren.producer.data to a folder that can, or"
                  .formatted(e)
              + " spring.datasource.url to a database server.");
    }
    return H2_FILE + base.normalize() + url.substring(end);
  }

  /** Without POSIX permissions, as on Windows, the file has the access rights of its folder. */
  public static void createPrivately(Path file) throws IOException {
    Path folder = Objects.requireNonNull(file.getParent());
    boolean isPosix = file.getFileSystem().supportedFileAttributeViews().contains("posix");
    if (!Files.isDirectory(folder)) {
      Files.createDirectories(folder, only(isPosix, OWN_FOLDER));
    }
    try {
      Files.createFile(file, only(isPosix, PosixFilePermissions.asFileAttribute(OWN_FILE)));
    } catch (FileAlreadyExistsException e) {
      if (isPosix) {
        Files.setPosixFilePermissions(file, OWN_FILE);
      }
    }
  }

  private static FileAttribute<?>[] only(boolean isPosix, FileAttribute<?> permissions) {
    return isPosix ? new FileAttribute<?>[] {permissions} : new FileAttribute<?>[0];
  }
}
