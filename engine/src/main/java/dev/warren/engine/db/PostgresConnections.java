package dev.warren.engine.db;

import java.lang.reflect.InvocationHandler;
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
import java.util.concurrent.atomic.AtomicBoolean;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.BeanWrapper;
import org.springframework.beans.PropertyAccessorFactory;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.util.ClassUtils;

/**
 * Connections to PostgreSQL that keep state in their session only if the session is their own.
 * Behind a pooler such as PgBouncer, each transaction may get a session that others use, too. So
 * each statement gets the full names of its tables; see {@link TableNames}.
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
  private static final String LIMIT_SESSION = LIMIT_TRANSACTION.replace("s', true)", "s', false)");

  /**
   * PostgreSQL keeps a plan that it made for an empty table, which reads all of it, until the table
   * is analyzed a minute later. There is an index for every query of the store. A small table that
   * is read whole then looks so costly that the server would compile the query each time.
   */
  private static final String ALWAYS_BY_INDEX = "set enable_seqscan = off; set jit = off";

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

  private static final Logger log = LoggerFactory.getLogger(PostgresConnections.class);

  private final List<String> sessionSettings;
  private final boolean isForFlyway;
  private final Map<Connection, Integer> processes = new WeakHashMap<>(); // guarded by itself
  private final AtomicBoolean isPooled = new AtomicBoolean();
  private volatile @Nullable String schema; // if the URL names none, set by the first statements

  private PostgresConnections(
      DataSource driver,
      List<String> sessionSettings,
      boolean isForFlyway,
      @Nullable String schema) {
    super(driver);
    this.sessionSettings = sessionSettings;
    this.isForFlyway = isForFlyway;
    this.schema = schema;
  }

  /**
   * Returns the connections of the store's pool.
   *
   * @param tunesSessions false if the user sets the sessions up
   * @param schema null for the default schema of the database's user
   */
  static PostgresConnections forStore(
      DataSource driver, boolean tunesSessions, @Nullable String schema) {
    return new PostgresConnections(
        driver, tunesSessions ? List.of(ALWAYS_BY_INDEX, LIMIT_SESSION) : List.of(), false, schema);
  }

  /** Returns connections for migrations, whose transactions set their own search path. */
  static PostgresConnections forFlyway(DataSource driver) {
    return new PostgresConnections(driver, List.of(), true, null);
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
    return !isPooled.get() && sessionSettings.contains(LIMIT_SESSION);
  }

  boolean isPooled() {
    return isPooled.get();
  }

  /** Returns the server's process ids of the open connections, and of some that were closed. */
  List<Integer> serverProcesses() {
    synchronized (processes) {
      return List.copyOf(processes.values());
    }
  }

  private Connection prepared(Connection connection) throws SQLException {
    try (Statement statement = connection.createStatement()) {
      BeanWrapper driver = driverOf(connection);
      Object announced = driver.getPropertyValue("backendPID"); // a pooler makes up a number
      boolean isOwn = Objects.equals(announced, serverProcess(statement));
      if (isOwn) {
        synchronized (processes) {
          processes.put(connection, (Integer) announced);
        }
        statement.execute("set default_transaction_isolation = 'read committed'");
        statement.execute(KEEP_ALIVE);
        for (String setting : sessionSettings) {
          statement.execute(setting);
        }
      } else {
        driver.setPropertyValue("prepareThreshold", 0); // no statement is kept, and so no plan
        if (!isPooled.getAndSet(true) && !isForFlyway) {
          log.info(
              "The store is behind a pooler or proxy, so the server plans each statement anew, and the engine polls also while idle. The server's own address is faster");
        }
      }
      return isForFlyway && !isOwn ? withLocalSettings(connection) : connection;
    } catch (SQLException | RuntimeException e) {
      connection.close();
      throw e;
    }
  }

  /** Returns PostgreSQL's own connection inside any wrapper. Its class exists at run time only. */
  private static BeanWrapper driverOf(Connection connection) throws SQLException {
    Class<?> type =
        ClassUtils.resolveClassName(
            "org.postgresql.PGConnection", PostgresConnections.class.getClassLoader());
    return PropertyAccessorFactory.forBeanPropertyAccess(connection.unwrap(type));
  }

  /** Returns the store's schema. If the URL names none, the first call asks the server. */
  String schema(JdbcTemplate jdbc) {
    String known = schema;
    if (known == null) {
      known = Objects.requireNonNull(jdbc.execute(PostgresConnections::defaultSchema));
      schema = known;
    }
    return known;
  }

  private static String defaultSchema(Connection connection) throws SQLException {
    String first = connection.getSchema();
    if (first == null) {
      throw new SQLException("no schema of the search path exists", "3F000");
    }
    return first;
  }

  /** Flyway sets the search path of the session, and has no option against it. */
  private static Connection withLocalSettings(Connection connection) {
    InvocationHandler handler =
        (_, method, arguments) -> {
          if (method.getName().equals("prepareStatement") && PATH_OF_SESSION.equals(arguments[0])) {
            arguments[0] = PATH_OF_TRANSACTION;
          }
          try {
            return method.invoke(connection, arguments);
          } catch (InvocationTargetException e) {
            throw e.getTargetException();
          }
        };
    return (Connection)
        Proxy.newProxyInstance(
            PostgresConnections.class.getClassLoader(), new Class<?>[] {Connection.class}, handler);
  }

  private static int serverProcess(Statement statement) throws SQLException {
    try (ResultSet row = statement.executeQuery("select pg_backend_pid()")) {
      row.next();
      return row.getInt(1);
    }
  }
}
