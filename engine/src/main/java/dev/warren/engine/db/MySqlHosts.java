package dev.warren.engine.db;

import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import javax.sql.DataSource;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.datasource.AbstractDataSource;

/**
 * Connects to the primary among the hosts of a URL of MySQL or MariaDB. Given several hosts or a
 * failover mode, both drivers replace a session in silence, and the new one lacks the store's
 * settings and its checks. So a driver gets one host at a time. A session that ends then ends its
 * connection, and the pool opens the next one here. Thread-safe.
 */
@NullMarked
final class MySqlHosts extends AbstractDataSource {

  /**
   * The host that is tried first, by a URL's hosts. The migration and the pool share it, because a
   * dead host costs more time than the pool's callers wait.
   */
  private static final Map<List<String>, Integer> LAST_PRIMARY = new ConcurrentHashMap<>();

  @FunctionalInterface
  private interface Login {
    Connection open(DataSource host) throws SQLException;
  }

  private final List<String> hosts;
  private final List<DataSource> drivers;
  private final boolean checksAllHosts;

  private MySqlHosts(List<String> hosts, List<DataSource> drivers, boolean checksAllHosts) {
    this.hosts = hosts;
    this.drivers = drivers;
    this.checksAllHosts = checksAllHosts;
  }

  /**
   * Returns the connections to a URL's primary.
   *
   * @param driver returns the driver's connections for the URL of one host
   * @param checksAllHosts whether to refuse several primaries, which takes a connection to each
   */
  static DataSource of(MySqlUrl url, Function<String, DataSource> driver, boolean checksAllHosts) {
    List<DataSource> drivers = url.hosts().stream().map(url::withHost).map(driver).toList();
    return drivers.size() == 1
        ? drivers.getFirst()
        : new MySqlHosts(url.hosts(), drivers, checksAllHosts);
  }

  @Override
  public Connection getConnection() throws SQLException {
    return connect(DataSource::getConnection);
  }

  @Override
  public Connection getConnection(String user, String password) throws SQLException {
    return connect(host -> host.getConnection(user, password));
  }

  /** Without a primary, takes a read-only server, which answers reads and says why writes fail. */
  private Connection connect(Login login) throws SQLException {
    if (checksAllHosts) {
      requireOnePrimary(login);
    }
    int first = LAST_PRIMARY.getOrDefault(hosts, 0);
    DataSource readOnly = null;
    SQLException failure = null;
    for (int i = 0; i < drivers.size(); i++) {
      int host = (first + i) % drivers.size();
      try {
        Connection connection = ifWritable(login.open(drivers.get(host)));
        if (connection != null) {
          LAST_PRIMARY.put(hosts, host);
          return connection;
        }
        readOnly = drivers.get(host);
      } catch (SQLException e) {
        // A server's own refusal, such as that of a password, says more than a host that is down.
        failure = failure == null || e.getErrorCode() > 0 ? e : failure;
      }
    }
    if (readOnly != null) {
      return login.open(readOnly);
    }
    throw Objects.requireNonNull(failure);
  }

  /** Returns a connection if its server takes writes, and otherwise closes it. */
  private static @Nullable Connection ifWritable(Connection connection) throws SQLException {
    boolean isWritable = false;
    try {
      isWritable = !serverOf(connection).isReadOnly();
      return isWritable ? connection : null;
    } finally {
      if (!isWritable) {
        connection.close();
      }
    }
  }

  private void requireOnePrimary(Login login) throws SQLException {
    Set<String> primaries = new LinkedHashSet<>();
    for (int host = 0; host < drivers.size(); host++) {
      try (Connection connection = login.open(drivers.get(host))) {
        MySqlServer server = serverOf(connection);
        if (!server.isReadOnly()) {
          primaries.add(server.identity());
          LAST_PRIMARY.put(hosts, host);
        }
      } catch (SQLException e) {
        // It takes no writes now. If no host does, the connection that follows reports why.
      }
    }
    if (primaries.size() > 1) {
      throw new SQLException(
          "Several servers of the URL accept writes: %s. %s Set read_only=ON on all but one, or give the engine only the address of the primary."
              .formatted(String.join(" and ", primaries), MySqlServer.LOCKS_ARE_LOCAL),
          DatabaseSettings.UNFIT);
    }
  }

  private static MySqlServer serverOf(Connection connection) throws SQLException {
    try (Statement statement = connection.createStatement()) {
      return MySqlServer.read(statement);
    }
  }
}
