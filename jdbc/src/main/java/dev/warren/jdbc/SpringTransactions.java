package dev.warren.jdbc;

import dev.warren.WarrenException.ConfigurationException;
import java.lang.reflect.Method;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Supplier;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.BeanWrapper;
import org.springframework.beans.BeanWrapperImpl;
import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.beans.factory.annotation.BeanFactoryAnnotationUtils;
import org.springframework.jdbc.datasource.DataSourceTransactionManager;
import org.springframework.jdbc.datasource.DataSourceUtils;
import org.springframework.jdbc.datasource.DelegatingDataSource;
import org.springframework.jdbc.datasource.TransactionAwareDataSourceProxy;
import org.springframework.jdbc.datasource.lookup.AbstractRoutingDataSource;
import org.springframework.transaction.IllegalTransactionStateException;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.support.DefaultTransactionDefinition;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.util.function.SingletonSupplier;

/** Spring's transactions on the data source that has Warren's tables. Thread-safe. */
final class SpringTransactions {
  private static final TransactionDefinition EXISTING =
      new DefaultTransactionDefinition(TransactionDefinition.PROPAGATION_MANDATORY);

  private final ListableBeanFactory beans;
  private final DataSource source;

  /** Where the source leads a thread without a tenant, such as that of the outbox. */
  private final @Nullable DataSource home;

  /** Found at first use: JPA's manager may depend on beans that enqueue tasks. */
  private final Supplier<List<PlatformTransactionManager>> managers;

  private final PlatformTransactionManager ofJdbc;

  /**
   * @param sources all data sources by name; as dependencies, they are closed after the outbox
   * @param name the bean of the data source; null for the only or the primary one
   */
  SpringTransactions(
      ListableBeanFactory beans, Map<String, DataSource> sources, @Nullable String name) {
    this.beans = beans;
    this.source = plain(chosen(beans, sources, name));
    this.home = target(source);
    this.managers = SingletonSupplier.of(this::findManagers)::obtain;
    this.ofJdbc = new DataSourceTransactionManager(source);
  }

  private static DataSource chosen(
      ListableBeanFactory beans, Map<String, DataSource> sources, @Nullable String name) {
    DataSource chosen =
        name == null ? beans.getBeanProvider(DataSource.class).getIfUnique() : sources.get(name);

    if (chosen == null) {
      throw new ConfigurationException(
          "set warren.jdbc.data-source to the data source that has Warren's tables, one of %s%s"
              .formatted(sources.keySet(), name == null ? "" : "; there is no '" + name + "'"),
          null);
    }
    return chosen;
  }

  private static DataSource plain(DataSource source) {
    return source instanceof TransactionAwareDataSourceProxy proxy
            && proxy.getTargetDataSource() != null
        ? proxy.getTargetDataSource()
        : source;
  }

  DataSource source() {
    return source;
  }

  /** Returns whether this thread writes to another database than the one that the outbox reads. */
  boolean isRoutedAway() {
    return !Objects.equals(home, target(source));
  }

  /** Returns a data source that leads any thread to the database that this one writes to. */
  DataSource routedSource() {
    return isRoutedAway() ? Objects.requireNonNullElse(target(source), source) : source;
  }

  /** Returns the data source that this thread would get a connection of; null if there is none. */
  private static @Nullable DataSource target(@Nullable DataSource source) {
    if (source instanceof DelegatingDataSource proxy) {
      return target(proxy.getTargetDataSource());
    }
    if (!(source instanceof AbstractRoutingDataSource)) {
      return source;
    }
    try {
      Method route = AbstractRoutingDataSource.class.getDeclaredMethod("determineTargetDataSource");
      route.setAccessible(true); // it is protected
      return target((DataSource) route.invoke(source));
    } catch (ReflectiveOperationException noRoute) {
      return null;
    }
  }

  private List<PlatformTransactionManager> findManagers() {
    return beans.getBeansOfType(PlatformTransactionManager.class).values().stream()
        .filter(this::isOurs)
        .toList();
  }

  /** The managers for JDBC, JPA and Hibernate have this property, but no type in common. */
  private boolean isOurs(PlatformTransactionManager manager) {
    BeanWrapper bean = new BeanWrapperImpl(manager);
    return bean.isReadableProperty("dataSource")
        && bean.getPropertyValue("dataSource") instanceof DataSource its
        && plain(its).equals(source);
  }

  /**
   * Whether this thread is in a transaction of the data source. A connection of it may also be
   * bound to the transaction of another one, and would never commit. Only a manager can tell.
   */
  boolean isActive() {
    return TransactionSynchronizationManager.isSynchronizationActive()
        && TransactionSynchronizationManager.hasResource(source)
        && (managers.get().stream().anyMatch(SpringTransactions::hasTransaction)
            || hasTransaction(ofJdbc));
  }

  /** Whether this thread still holds the connection of a transaction that has ended. */
  boolean isEnding() {
    return !TransactionSynchronizationManager.isSynchronizationActive()
        && TransactionSynchronizationManager.hasResource(source);
  }

  private static boolean hasTransaction(PlatformTransactionManager manager) {
    try {
      manager.commit(manager.getTransaction(EXISTING)); // joins and leaves; commits nothing
      return true;
    } catch (IllegalTransactionStateException none) {
      return false;
    }
  }

  /** Runs work on the connection of this thread's transaction. */
  <T> T use(SqlWork<T> work) throws SQLException {
    Connection connection = DataSourceUtils.doGetConnection(source);
    try {
      return SqlWork.on(connection, work);
    } catch (SQLException e) {
      if (StaleConnections.areCauseOf(e)) {
        StaleConnections.evictAll(source);
      }
      throw e;
    } finally {
      DataSourceUtils.releaseConnection(connection, source);
    }
  }

  /**
   * The manager for a task with once.
   *
   * @param qualifier as in the task's {@code @Transactional}; null or empty for none
   */
  PlatformTransactionManager managerFor(String task, @Nullable String qualifier) {
    boolean isNamed = qualifier != null && !qualifier.isEmpty();
    PlatformTransactionManager wanted =
        qualifier != null && isNamed
            ? BeanFactoryAnnotationUtils.qualifiedBeanOfType(
                beans, PlatformTransactionManager.class, qualifier)
            : beans.getBeanProvider(PlatformTransactionManager.class).getIfUnique();
    if (wanted != null && isOurs(wanted)) {
      return wanted;
    }
    if (!isNamed && managers.get().size() == 1) {
      return managers.get().get(0);
    }
    throw new ConfigurationException(
        ("@Task(\"%s\", once = true) needs the transaction manager of the data source that has"
                + " Warren's tables (warren.jdbc.data-source); name it in @Transactional on the task")
            .formatted(task),
        null);
  }
}
