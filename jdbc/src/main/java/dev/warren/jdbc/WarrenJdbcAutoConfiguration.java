package dev.warren.jdbc;

import dev.warren.OutboxBacklog;
import dev.warren.StoredTasks;
import dev.warren.Warren;
import dev.warren.WarrenException.ConfigurationException;
import dev.warren.autoconfigure.EmbeddedSettings;
import dev.warren.autoconfigure.IdleWorker;
import dev.warren.autoconfigure.MemoryDatabase;
import dev.warren.autoconfigure.TransactionOutbox;
import dev.warren.autoconfigure.WarrenAutoConfiguration;
import dev.warren.autoconfigure.WarrenHealthAutoConfiguration;
import dev.warren.autoconfigure.WarrenMetersAutoConfiguration;
import dev.warren.client.stored.Intake;
import java.time.Duration;
import java.util.Map;
import java.util.function.Predicate;
import javax.sql.DataSource;
import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.boot.LazyInitializationExcludeFilter;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBooleanProperty;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.boot.sql.init.dependency.DependsOnDatabaseInitialization;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.core.env.Environment;

/** Gives an application with a data source the outbox, and tasks with {@code once}. */
@AutoConfiguration(
    after = WarrenAutoConfiguration.class,
    before = {WarrenHealthAutoConfiguration.class, WarrenMetersAutoConfiguration.class},
    afterName = "org.springframework.boot.jdbc.autoconfigure.DataSourceAutoConfiguration")
@ConditionalOnClass(name = "org.springframework.jdbc.datasource.DataSourceUtils")
@ConditionalOnBean({DataSource.class, Warren.class})
@ConditionalOnBooleanProperty(name = "warren.jdbc.enabled", matchIfMissing = true)
@EnableConfigurationProperties(JdbcSettings.class)
public class WarrenJdbcAutoConfiguration {
  @Bean
  SpringTransactions warrenTransactions(
      ListableBeanFactory beans, JdbcSettings settings, Map<String, DataSource> sources) {
    return new SpringTransactions(beans, sources, settings.dataSource());
  }

  /**
   * The outbox sends what an earlier process has left, so it is never lazy. But a child opens no
   * database until a task needs it: its worker may hold a file of H2.
   */
  @Bean
  static LazyInitializationExcludeFilter warrenEagerOutbox(Environment environment) {
    return (name, definition, type) ->
        type == Outbox.class && !EmbeddedSettings.isChild(environment);
  }

  @Bean
  @DependsOnDatabaseInitialization
  Outbox warrenOutbox(
      Warren warren,
      SpringTransactions transactions,
      JdbcSettings settings,
      Environment environment,
      ApplicationContext beans) {
    try {
      Outbox outbox =
          EmbeddedSettings.isChildOfEmbedded(environment)
                  || EmbeddedSettings.isRehearsal(environment)
              ? Outbox.forOthersToSend(warren.stored(), transactions.source(), settings)
              : Outbox.start(warren.stored(), transactions.source(), settings);
      return outbox.guardedBy(new MemoryDatabase(beans));
    } catch (ConfigurationException e) {
      IdleWorker.tolerate(beans, "outbox", e);
      return Outbox.withoutTables(warren.stored(), transactions.source(), settings);
    }
  }

  @Bean
  TransactionOutbox warrenTransactionOutbox(
      Outbox outbox,
      SpringTransactions transactions,
      JdbcSettings settings,
      Environment environment) {
    Duration leftToThis =
        EmbeddedSettings.isChildOfEmbedded(environment) ? Duration.ZERO : settings.takeOverAfter();
    ThreadTransaction transaction = new ThreadTransaction(transactions, outbox, leftToThis);
    StoredTasks tasks = new OutboxTasks(outbox, transaction);
    return new TransactionOutbox() {
      @Override
      public StoredTasks tasks() {
        return tasks;
      }

      @Override
      public Predicate<Intake.Entry> latecomers() {
        return new Latecomers(outbox, transaction);
      }

      @Override
      public OutboxBacklog backlog() {
        return outbox.backlog();
      }
    };
  }

  @ConditionalOnClass(name = "com.zaxxer.hikari.HikariDataSource")
  static class WithHikari {
    @Bean
    static H2Shield warrenH2Shield() {
      return new H2Shield();
    }
  }

  /** Without an annotation that a scan of packages would find, because it needs the beans above. */
  @ConditionalOnClass(name = "dev.warren.worker.step.OnceTransactions")
  static class InAWorker {
    @Bean
    OnceTasks warrenOnceTasks(SpringTransactions transactions, JdbcSettings settings) {
      return new OnceTasks(transactions, settings.onceRetention());
    }
  }
}
