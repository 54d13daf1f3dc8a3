package dev.warren.engine.db;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.sql.Array;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.SQLFeatureNotSupportedException;
import java.sql.Statement;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * A JDBC statement that takes the store's SQL, arrays, UUIDs and timestamps. It collects its
 * values, and prepares the driver's statement only when it runs. Not thread-safe.
 */
final class MySqlStatement implements InvocationHandler {
  /** No stored text has a NUL. MySQL has no empty list, and null would stay null under not. */
  private static final List<String> NO_TEXT = List.of("\0");

  private record Elements(List<?> all) implements InvocationHandler {
    @Override
    public @Nullable Object invoke(Object proxy, Method method, Object @Nullable [] arguments)
        throws Throwable {
      return method.getName().equals("free") ? null : JdbcProxies.forward(all, method, arguments);
    }
  }

  private final MySqlSession session;
  private final Connection driver;
  private final MySqlTranslator translator;
  private final List<@Nullable Object> values = new ArrayList<>();
  private final List<List<?>> batch = new ArrayList<>();
  private String sql;
  private int timeoutSeconds;
  private @Nullable PreparedStatement open;

  /**
   * @param sql empty for a plain statement, which gets it with each call
   */
  MySqlStatement(MySqlSession session, Connection driver, MySqlTranslator translator, String sql) {
    this.session = session;
    this.driver = driver;
    this.translator = translator;
    this.sql = sql;
  }

  /** Returns an array that is good only as a parameter. */
  static Array array(String type, Object[] elements) {
    List<?> none = type.equals("bigint") ? List.of(Long.MIN_VALUE) : NO_TEXT;
    return JdbcProxies.of(
        Array.class, new Elements(elements.length == 0 ? none : Arrays.asList(elements)));
  }

  @Override
  public @Nullable Object invoke(Object proxy, Method method, Object @Nullable [] given)
      throws Throwable {
    Object[] arguments = given == null ? new Object[0] : given;
    String name = method.getName();
    if (name.startsWith("set") && arguments.length >= 2) {
      set((Integer) arguments[0], name.equals("setNull") ? null : arguments[1]);
      return null;
    }
    if (name.startsWith("execute") && arguments.length > 0) {
      sql = (String) arguments[0];
    }
    try {
      switch (name) {
        case "executeQuery" -> {
          return rows(prepare(template().bind(values)).executeQuery());
        }
        case "executeUpdate" -> {
          return prepare(template().bind(values)).executeUpdate();
        }
        case "execute" -> {
          return prepare(template().bind(values)).execute();
        }
        case "executeBatch" -> {
          return executeBatch();
        }
        case "getUpdateCount" -> {
          return open == null ? -1 : open.getUpdateCount();
        }
        case "getQueryTimeout" -> {
          return timeoutSeconds;
        }
        case "addBatch" -> batch.add(new ArrayList<>(values));
        case "setQueryTimeout" -> timeoutSeconds = (Integer) arguments[0];
        case "close" -> close();
        case "getWarnings" -> {}
        default -> {
          if (method.getDeclaringClass() == Object.class) {
            return JdbcProxies.forward(this, method, given);
          }
          throw new SQLFeatureNotSupportedException(name);
        }
      }
      return null;
    } catch (SQLException e) {
      throw session.failed(e);
    }
  }

  private MySqlTemplate template() {
    return translator.template(sql);
  }

  private void set(int index, @Nullable Object value) {
    while (values.size() < index) {
      values.add(null);
    }
    values.set(
        index - 1,
        value instanceof Array ? ((Elements) Proxy.getInvocationHandler(value)).all : value);
  }

  private PreparedStatement prepare(MySqlTemplate.Bound bound) throws SQLException {
    PreparedStatement statement = prepare(bound.sql.toString());
    bind(statement, bound.values);
    return statement;
  }

  private PreparedStatement prepare(String text) throws SQLException {
    close();
    session.requireUsable();
    PreparedStatement statement = driver.prepareStatement(text);
    open = statement;
    statement.setQueryTimeout(timeoutSeconds);
    return statement;
  }

  private static void bind(PreparedStatement statement, List<?> row) throws SQLException {
    for (int i = 0; i < row.size(); i++) {
      Object value = MySqlTemplate.stored(row.get(i));
      if (value instanceof String text) {
        statement.setString(i + 1, text);
      } else {
        statement.setObject(i + 1, value);
      }
    }
  }

  private int[] executeBatch() throws SQLException {
    MySqlTemplate template = template();
    List<List<?>> rows = List.copyOf(batch);
    batch.clear();
    if (template.canMerge()) {
      for (MySqlTemplate.Bound some : template.merge(rows)) {
        prepare(some).executeUpdate();
      }
      int[] counts = new int[rows.size()];
      Arrays.fill(counts, Statement.SUCCESS_NO_INFO);
      return counts;
    }
    PreparedStatement statement = prepare(template.sql());
    for (List<?> row : rows) {
      bind(statement, row);
      statement.addBatch();
    }
    return statement.executeBatch();
  }

  private void close() throws SQLException {
    if (open != null) {
      open.close();
      open = null;
    }
  }

  /** Wraps a result, so that it returns UUIDs and timestamps. */
  private static ResultSet rows(ResultSet rows) {
    return JdbcProxies.of(
        ResultSet.class,
        (proxy, method, arguments) -> {
          if (arguments == null
              || arguments.length != 2
              || !(arguments[1] == UUID.class || arguments[1] == OffsetDateTime.class)) {
            return JdbcProxies.forward(rows, method, arguments);
          }
          int column =
              arguments[0] instanceof String label
                  ? rows.findColumn(label)
                  : (Integer) Objects.requireNonNull(arguments[0]);
          if (arguments[1] == UUID.class) {
            String id = rows.getString(column);
            return id == null ? null : UUID.fromString(id);
          }
          long micros = rows.getLong(column);
          return rows.wasNull() ? null : MySqlTemplate.instant(micros).atOffset(ZoneOffset.UTC);
        });
  }
}
