package dev.warren.jdbc;

import com.zaxxer.hikari.HikariDataSource;
import com.zaxxer.hikari.util.DriverDataSource;
import dev.warren.concurrent.DeferredInterrupts;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.sql.Wrapper;
import java.util.Objects;
import javax.sql.DataSource;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.config.BeanPostProcessor;

/**
 * Keeps the application's H2 open for its tasks, and interrupts out of its file. H2 runs in its
 * caller's thread, where an interrupt can close the database or end a commit halfway. The pool's
 * bean stays as it is: only the driver's objects below it get proxies.
 */
@NullMarked
final class H2Shield implements BeanPostProcessor {

  /** Marks the proxies. */
  interface Shielded {}

  /** Runs after Spring Boot has bound the pool's settings, and before others wrap the bean. */
  @Override
  public Object postProcessBeforeInitialization(Object bean, String name) {
    if (bean instanceof HikariDataSource pool
        && pool.getHikariPoolMXBean() == null // it has not started
        && pool.getDataSource() == null
        && pool.getDataSourceClassName() == null
        && String.valueOf(pool.getJdbcUrl()).matches("jdbc:h2:(?!tcp:|ssl:).*")) {
      // H2's shutdown hook would close the database under the tasks that a worker drains.
      if (!pool.getJdbcUrl().matches("(?i).*;(DB_CLOSE_ON_EXIT|AUTO_SERVER)=.*")) {
        pool.setJdbcUrl(pool.getJdbcUrl().replaceFirst(";?$", ";DB_CLOSE_ON_EXIT=FALSE"));
      }
      if (!JdbcTables.isH2File(pool.getJdbcUrl())) {
        return bean;
      }
      DataSource driver =
          new DriverDataSource(
              pool.getJdbcUrl(),
              pool.getDriverClassName(),
              pool.getDataSourceProperties(),
              pool.getUsername(),
              pool.getPassword());
      pool.setDataSource((DataSource) shield(driver, DataSource.class));
    }
    return bean;
  }

  @SuppressWarnings("ReferenceEquality") // a proxy equals only itself
  private static Object shield(Object target, Class<?> type) {
    return Proxy.newProxyInstance(
        H2Shield.class.getClassLoader(),
        new Class<?>[] {type, Shielded.class},
        (proxy, method, arguments) ->
            method.getName().equals("equals")
                ? proxy == arguments[0]
                : invoke(target, method, arguments));
  }

  /** Shields the connections, statements and result sets that a call returns, too. */
  private static @Nullable Object invoke(Object target, Method method, Object[] arguments)
      throws Throwable {
    try {
      Object result =
          DeferredInterrupts.<@Nullable Object>deferDuring(() -> method.invoke(target, arguments));
      return result != null && Wrapper.class.isAssignableFrom(method.getReturnType())
          ? shield(result, method.getReturnType())
          : result;
    } catch (InvocationTargetException e) {
      throw Objects.requireNonNull(e.getCause());
    }
  }
}
