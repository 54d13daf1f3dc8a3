package dev.warren.jdbc;

import jakarta.persistence.EntityManager;
import java.lang.reflect.Method;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Objects;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.datasource.ConnectionHolder;
import org.springframework.jdbc.datasource.DataSourceTransactionManager;
import org.springframework.jdbc.datasource.DataSourceUtils;
import org.springframework.orm.jpa.EntityManagerFactoryUtils;
import org.springframework.orm.jpa.EntityManagerHolder;
import org.springframework.orm.jpa.JpaTransactionManager;
import org.springframework.orm.jpa.vendor.HibernateJpaDialect;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.util.ClassUtils;
import org.springframework.util.ReflectionUtils;

/**
 * The connection that this thread's next transaction will use. On MySQL, a transaction manager
 * sends statements before it hands out its connection, and again after the commit. Only a
 * connection that is borrowed for longer than that can give them a {@link NetworkTimeout}.
 */
final class ReservedConnection implements AutoCloseable {
  private static final boolean HAS_JPA =
      ClassUtils.isPresent(
              "org.springframework.orm.jpa.JpaTransactionManager",
              ReservedConnection.class.getClassLoader())
          && ClassUtils.isPresent(
              "org.hibernate.Session", ReservedConnection.class.getClassLoader());

  private final Connection connection;
  private final Object resourceKey;
  private final Runnable release;

  private ReservedConnection(
      Connection connection, Object resourceKey, Object holder, Runnable release) {
    this.connection = connection;
    this.resourceKey = resourceKey;
    this.release = release;
    TransactionSynchronizationManager.bindResource(resourceKey, holder);
  }

  /** Returns null if the thread has a connection already, or the manager is of an unknown kind. */
  static @Nullable ReservedConnection of(PlatformTransactionManager manager, DataSource source)
      throws SQLException {
    if (TransactionSynchronizationManager.hasResource(source)) {
      return null;
    }
    if (manager instanceof DataSourceTransactionManager) {
      Connection connection = source.getConnection();
      return new ReservedConnection(
          connection,
          source,
          new ConnectionHolder(connection),
          () -> DataSourceUtils.releaseConnection(connection, source));
    }
    return HAS_JPA ? Jpa.reserve(manager) : null;
  }

  Connection connection() {
    return connection;
  }

  @Override
  public void close() {
    TransactionSynchronizationManager.unbindResource(resourceKey);
    release.run();
  }

  /** Opens the entity manager ahead of its transaction, as Spring's "open in view" does. */
  private static final class Jpa {
    /** Applies the manager's properties and its initializer. It is protected. */
    private static final Method CREATE =
        Objects.requireNonNull(
            accessible(JpaTransactionManager.class, "createEntityManagerForTransaction"));

    /** Also closes a stateless session, in the versions of Spring that have one. */
    private static final @Nullable Method CLOSE_ALL =
        accessible(EntityManagerHolder.class, "closeAll");

    static @Nullable ReservedConnection reserve(PlatformTransactionManager manager)
        throws SQLException {
      if (!(manager instanceof JpaTransactionManager jpa)
          || !(jpa.getJpaDialect() instanceof HibernateJpaDialect hibernate)
          || TransactionSynchronizationManager.hasResource(jpa.getResourceFactory())) {
        return null;
      }
      EntityManager entities =
          (EntityManager) Objects.requireNonNull(ReflectionUtils.invokeMethod(CREATE, jpa));
      EntityManagerHolder holder = new EntityManagerHolder(entities);
      try {
        Connection connection = hibernate.getJdbcConnection(entities, false).getConnection();
        return new ReservedConnection(
            connection, jpa.getResourceFactory(), holder, () -> close(holder));
      } catch (SQLException | RuntimeException e) {
        close(holder);
        throw e;
      }
    }

    private static void close(EntityManagerHolder holder) {
      if (CLOSE_ALL == null) {
        EntityManagerFactoryUtils.closeEntityManager(holder.getEntityManager());
      } else {
        ReflectionUtils.invokeMethod(CLOSE_ALL, holder);
      }
    }

    private static @Nullable Method accessible(Class<?> type, String name) {
      Method method = ReflectionUtils.findMethod(type, name);
      if (method != null) {
        ReflectionUtils.makeAccessible(method);
      }
      return method;
    }
  }
}
