package dev.warren.it.store;

import dev.warren.engine.db.Database;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.security.CodeSource;
import java.sql.Connection;
import java.sql.Driver;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Stands in for the JVM's JDBC drivers until it is closed, and records what the engine sends over
 * the connections that they open. Of each statement it keeps the first and the latest run.
 */
final class RecordingDrivers implements AutoCloseable {
  private static final CodeSource ENGINE = Database.class.getProtectionDomain().getCodeSource();
  private static final StackWalker STACK =
      StackWalker.getInstance(StackWalker.Option.RETAIN_CLASS_REFERENCE);

  private final List<Driver> real = DriverManager.drivers().toList();
  private final List<Driver> standIns = real.stream().map(this::recording).toList();
  private final Map<String, RecordedStatement> first = new ConcurrentHashMap<>();
  private final Map<String, RecordedStatement> latest = new ConcurrentHashMap<>();
  private volatile boolean isClosed;

  private interface Interceptor {
    Object after(Method method, Object[] arguments, Object result) throws SQLException;
  }

  RecordingDrivers() throws SQLException {
    replace(real, standIns);
  }

  Collection<RecordedStatement> statements() {
    List<RecordedStatement> all = new ArrayList<>(first.values());
    all.addAll(latest.values());
    return all;
  }

  private Driver recording(Driver driver) {
    return intercept(
        Driver.class,
        driver,
        (_, _, result) -> result instanceof Connection connection ? recording(connection) : result);
  }

  private Connection recording(Connection connection) {
    return intercept(
        Connection.class,
        connection,
        (_, arguments, result) ->
            result instanceof PreparedStatement statement && !isClosed
                ? recording(statement, (String) arguments[0])
                : result);
  }

  private PreparedStatement recording(PreparedStatement statement, String sql) {
    Map<Integer, RecordedStatement.Parameter> parameters = new HashMap<>();
    return intercept(
        PreparedStatement.class,
        statement,
        (method, arguments, result) -> {
          String name = method.getName();
          if (name.startsWith("set") && arguments.length > 1) {
            parameters.put(
                (Integer) arguments[0], RecordedStatement.Parameter.of(method, arguments));
          } else if (name.startsWith("execute")) {
            origin()
                .ifPresent(
                    origin -> add(new RecordedStatement(origin, sql, Map.copyOf(parameters))));
          }
          return result;
        });
  }

  private void add(RecordedStatement statement) {
    if (first.putIfAbsent(statement.shape(), statement) != null) {
      latest.put(statement.shape(), statement);
    }
  }

  /** Returns the method of the engine that runs a statement; nothing for tests and migrations. */
  private static Optional<String> origin() {
    return STACK
        .walk(frames ->
            frames
                .filter(frame -> frame.getClassName().startsWith("dev.warren."))
                .filter(frame -> !frame.getClassName().startsWith("dev.warren.engine.db."))
                .filter(frame -> frame.getDeclaringClass() != RecordingDrivers.class)
                .findFirst())
        .filter(frame -> isOfEngine(frame.getDeclaringClass()))
        .map(frame ->
            frame.getDeclaringClass().getNestHost().getSimpleName()
                + "."
                + frame.getMethodName().replaceAll("lambda\\$|\\$\\d+", ""));
  }

  private static boolean isOfEngine(Class<?> type) {
    return type.getProtectionDomain().getCodeSource().equals(ENGINE)
        && !type.getPackageName().endsWith(".schema");
  }

  @SuppressWarnings("ReferenceEquality") // a proxy equals only itself
  private static <T> T intercept(Class<T> type, T target, Interceptor interceptor) {
    return type.cast(
        Proxy.newProxyInstance(
            RecordingDrivers.class.getClassLoader(),
            new Class<?>[] {type},
            (proxy, method, arguments) -> {
              if (method.getName().equals("equals")) {
                return proxy == arguments[0];
              }
              try {
                return interceptor.after(method, arguments, method.invoke(target, arguments));
              } catch (InvocationTargetException e) {
                throw e.getTargetException();
              }
            }));
  }

  private static void replace(List<Driver> old, List<Driver> next) throws SQLException {
    for (Driver driver : old) {
      DriverManager.deregisterDriver(driver);
    }
    for (Driver driver : next) {
      DriverManager.registerDriver(driver);
    }
  }

  @Override
  public void close() throws SQLException {
    isClosed = true;
    replace(standIns, real);
  }
}
