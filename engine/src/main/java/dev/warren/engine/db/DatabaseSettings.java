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
import java.sql.SQLException;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Properties;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.source.InvalidConfigurationPropertyValueException;

/**
 * Settings that the store needs beyond {@code spring.datasource.*}, which take precedence.
 *
 * <ul>
 *   <li>H2: a folder (0700) and a file (0600) that only the producer's user can read. A relative
 *       path is below the working directory, with or without {@code ./}. Settings that the store
 *       depends on are added to the URL if they are missing.
 *   <li>PostgreSQL: a timeout of 3 s for a server that no longer answers, inserts of many rows at
 *       once, {@link PostgresConnections} and {@link PromptReconnection}.
 * </ul>
 */
public final class DatabaseSettings {

  static final String APPLICATION_NAME = "warren-producer";

  private static final String H2_FILE = "jdbc:h2:file:";

  /** As in the default URL. Without them the store fails, or commits may be lost. */
  private static final List<String> H2_SETTINGS =
      List.of("WRITE_DELAY=0", "MODE=PostgreSQL", "DATABASE_TO_LOWER=TRUE", "LOCK_TIMEOUT=3000");

  private static final String POSTGRESQL = "jdbc:postgresql:";
  private static final Pattern SCHEMA = Pattern.compile(".*[?&]currentSchema=([^&]+)");
  private static final String SECONDS = "3";
  private static final String CONNECT_SECONDS = "2";

  private static final Set<PosixFilePermission> OWN_FILE =
      PosixFilePermissions.fromString("rw-------");
  private static final FileAttribute<?> OWN_FOLDER =
      PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------"));

  private DatabaseSettings() {}

  public static void apply(HikariDataSource pool) {
    String url = pool.getJdbcUrl();
    if (url == null) {
      return;
    }
    if (url.startsWith("jdbc:h2:")) {
      pool.setJdbcUrl(url.startsWith(H2_FILE) ? prepared(withNeeded(url)) : url);
      pool.setDataSource(new LocalLoginTimeout(driver(pool, pool.getDataSourceProperties())));
    } else if (url.startsWith(POSTGRESQL)) {
      setDefault(pool, url, "tcpKeepAlive", "true");
      setDefault(pool, url, "connectTimeout", CONNECT_SECONDS);
      setDefault(pool, url, "loginTimeout", CONNECT_SECONDS);
      setDefault(pool, url, "socketTimeout", SECONDS);
      setDefault(pool, url, "cancelSignalTimeout", CONNECT_SECONDS);
      setDefault(pool, url, "ApplicationName", APPLICATION_NAME);
      setDefault(pool, url, "reWriteBatchedInserts", "true");
      pool.setTransactionIsolation(null); // each connection has the store's own
      pool.setDataSource(
          new PostgresConnections(
              new PromptReconnection(driver(pool, pool.getDataSourceProperties())),
              pool.getConnectionInitSql() == null
                  ? List.of(PostgresConnections.ALWAYS_BY_INDEX, PostgresConnections.LIMIT_SESSION)
                  : List.of(),
              schemaOf(url)));
    }
  }

  /**
   * Connections for migrations, which may take any time. TCP keep-alive still detects a server that
   * is gone.
   *
   * @return null if the pool's connections have no timeout of ours
   */
  public static @Nullable DataSource withoutTimeout(HikariDataSource pool) {
    String url = pool.getJdbcUrl();
    if (url == null || !url.startsWith(POSTGRESQL)) {
      return null;
    }
    Properties properties = new Properties();
    properties.putAll(pool.getDataSourceProperties());
    properties.remove("socketTimeout");
    return PoolCredentials.appliedTo(
        new PostgresConnections(driver(pool, properties), List.of(), schemaOf(url)), pool);
  }

  /** The driver takes the last value of a parameter. */
  private static @Nullable String schemaOf(String url) {
    Matcher last = SCHEMA.matcher(url);
    return last.lookingAt()
        ? URLDecoder.decode(last.group(1), StandardCharsets.UTF_8).replaceAll("[\" ]", "")
        : null;
  }

  /**
   * Stops the start if a pooler refuses or drops the schema of the URL. Any other failure to
   * connect may pass.
   */
  public static void requireSchema(HikariDataSource pool) {
    String schema = schemaOf(String.valueOf(pool.getJdbcUrl()));
    DataSource direct = withoutTimeout(pool);
    if (schema == null || direct == null) {
      return;
    }
    try {
      direct.getConnection().close();
    } catch (SQLException e) {
      if (PostgresConnections.WRONG_SCHEMA.equals(e.getSQLState())
          || String.valueOf(e.getMessage()).contains("unsupported startup parameter")) {
        throw new ConfigurationException(
            "the engine cannot reach its schema '%s' through a pooler such as PgBouncer (%s). Give the engine PostgreSQL's own address; in an application, set warren.engine.datasource.url, .username and .password"
                .formatted(schema, e.getMessage()),
            e);
      }
    }
  }

  private static DataSource driver(HikariDataSource pool, Properties properties) {
    return new DriverDataSource(
        pool.getJdbcUrl(),
        pool.getDriverClassName(),
        properties,
        pool.getUsername(),
        pool.getPassword());
  }

  /** Refuses another kind of database, before Spring Boot looks for its driver. */
  public static void requireSupported(String url) {
    if (!url.startsWith("jdbc:h2:") && !url.startsWith(POSTGRESQL)) {
      throw new InvalidConfigurationPropertyValueException(
          "spring.datasource.url",
          url.replaceFirst("//.*@", "//").replaceFirst("[?;].*", ""), // without a password
          "The producer keeps its tasks in H2 or in PostgreSQL. Set a URL such as"
              + " jdbc:postgresql://host:5432/warren, or remove the setting to use a file of H2.");
    }
  }

  private static void setDefault(HikariDataSource pool, String url, String property, String value) {
    if (!url.contains(property + "=")) {
      pool.getDataSourceProperties().putIfAbsent(property, value);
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
      throw new InvalidConfigurationPropertyValueException(
          "spring.datasource.url",
          url,
          "The file cannot be written (%s). Set warren.producer.data to a folder that can, or"
                  .formatted(e)
              + " spring.datasource.url to a PostgreSQL database.");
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
