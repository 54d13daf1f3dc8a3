package dev.warren.engine.db;

import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.WeakHashMap;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.BeanWrapper;
import org.springframework.beans.PropertyAccessorFactory;

/**
 * Connections to PostgreSQL that keep state in their session only if the session is their own.
 * Behind a pooler such as PgBouncer, each transaction may get a session that others use, too.
 */
final class PostgresConnections extends LocalLoginTimeout {

  /**
   * Begins each transaction. The server ends a transaction whose producer has stopped, so that its
   * locks hold nobody up. The wait for a lock ends before the socket times out. The last limit
   * exists from PostgreSQL 17 on, and also covers a producer that stops in the middle of a
   * statement.
   */
  private static final String LIMIT_TRANSACTION =
      """
      select set_config('idle_in_transaction_session_timeout', '8s', true),
        set_config('lock_timeout', '2500ms', true),
        case when current_setting('transaction_timeout', true) is not null
          then set_config('transaction_timeout', '12s', true) end
      """;

  /** The store's locking needs this isolation, whatever the database's default is. */
  static final String BEGIN_TRANSACTION =
      "set transaction isolation level read committed; " + LIMIT_TRANSACTION;

  /** The same for a session that is the store's own, whose transactions then need none. */
  static final String LIMIT_SESSION = LIMIT_TRANSACTION.replace("s', true)", "s', false)");

  /** The SQL state with which a connection is refused that would use another schema. */
  static final String WRONG_SCHEMA = "3F000";

  /**
   * PostgreSQL keeps a plan that it made for an empty table, which reads all of it, until the table
   * is analyzed a minute later. There is an index for every query of the store. A small table that
   * is read whole then looks so costly that the server would compile the query each time.
   */
  static final String ALWAYS_BY_INDEX = "set enable_seqscan = off; set jit = off";

  /** Lets the server notice a machine that is gone, whatever its session was doing. */
  private static final String KEEP_ALIVE =
      """
      select set_config(name, wanted, false) from pg_settings join (values
        ('tcp_keepalives_idle', '5'), ('tcp_keepalives_interval', '2'),
        ('tcp_keepalives_count', '3'), ('tcp_user_timeout', '11000')) as own (name, wanted)
        using (name)
      """;

  private static final String PATH_OF_SESSION = "SELECT set_config('search_path', ?, false)";
  private static final String PATH_OF_TRANSACTION = "SELECT set_config('search_path', ?, true)";

  private final List<String> sessionSettings;
  private final @Nullable String schema;
  private final Map<Connection, Integer> processes = new WeakHashMap<>(); // guarded by itself
  private volatile boolean isPooled; // written by the threads that connect

  /**
   * @param sessionSettings statements for a connection whose session is its own
   * @param schema the one that the URL chooses, or null
   */
  PostgresConnections(DataSource driver, List<String> sessionSettings, @Nullable String schema) {
    super(driver);
    this.schema = schema;
    this.sessionSettings = sessionSettings;
  }

  @Override
  public Connection getConnection() throws SQLException {
    return prepared(super.getConnection());
  }

  @Override
  public Connection getConnection(String user, String password) throws SQLException {
    return prepared(super.getConnection(user, password));
  }

  /** Whether all connections so far have {@link #LIMIT_SESSION}. */
  boolean areSessionsLimited() {
    return !isPooled && sessionSettings.contains(LIMIT_SESSION);
  }

  boolean isPooled() {
    return isPooled;
  }

  /** Returns the server's process ids of the open connections, and of some that were closed. */
  List<Integer> serverProcesses() {
    synchronized (processes) {
      return List.copyOf(processes.values());
    }
  }

  private Connection prepared(Connection connection) throws SQLException {
    try (Statement statement = connection.createStatement()) {
      // The driver's classes are on the class path at run time only.
      BeanWrapper driver = PropertyAccessorFactory.forBeanPropertyAccess(connection);
      Object announced = driver.getPropertyValue("backendPID"); // a pooler makes up a number
      if (Objects.equals(announced, serverProcess(statement))) {
        synchronized (processes) {
          processes.put(connection, (Integer) announced);
        }
        statement.execute("set default_transaction_isolation = 'read committed'");
        statement.execute(KEEP_ALIVE);
        for (String setting : sessionSettings) {
          statement.execute(setting);
        }
        return connection;
      }
      requireSchema(statement);
      isPooled = true;
      driver.setPropertyValue("prepareThreshold", 0); // no statement is kept, and so no plan
      return withLocalSettings(connection);
    } catch (SQLException | RuntimeException e) {
      connection.close();
      throw e;
    }
  }

  /** A pooler may drop the URL's schema, and the store would then use the application's tables. */
  private void requireSchema(Statement statement) throws SQLException {
    try (ResultSet path = statement.executeQuery("show search_path")) {
      if (schema != null
          && path.next()
          && !(path.getString(1).replaceAll("[\" ]", "") + ",").startsWith(schema + ",")) {
        throw new SQLException(
            "the pooler has replaced the search path %s by %s".formatted(schema, path.getString(1)),
            WRONG_SCHEMA);
      }
    }
  }

  /** Flyway sets the search path of the session, and has no option against it. */
  private static Connection withLocalSettings(Connection connection) {
    return (Connection)
        Proxy.newProxyInstance(
            PostgresConnections.class.getClassLoader(),
            new Class<?>[] {Connection.class},
            (proxy, method, arguments) -> {
              if (method.getName().equals("prepareStatement")
                  && PATH_OF_SESSION.equals(arguments[0])) {
                arguments[0] = PATH_OF_TRANSACTION;
              }
              try {
                return method.invoke(connection, arguments);
              } catch (InvocationTargetException e) {
                throw e.getTargetException();
              }
            });
  }

  private static int serverProcess(Statement statement) throws SQLException {
    try (ResultSet row = statement.executeQuery("select pg_backend_pid()")) {
      row.next();
      return row.getInt(1);
    }
  }
}
