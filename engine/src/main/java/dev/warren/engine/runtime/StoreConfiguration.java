package dev.warren.engine.runtime;

import com.zaxxer.hikari.HikariDataSource;
import dev.warren.engine.accept.TaskInserts;
import dev.warren.engine.console.ConsoleSessions;
import dev.warren.engine.console.ProducerInstances;
import dev.warren.engine.db.Database;
import dev.warren.engine.db.DatabaseClock;
import dev.warren.engine.db.H2Compaction;
import dev.warren.engine.db.StoreHealth;
import dev.warren.engine.dispatch.OutboxClaims;
import dev.warren.engine.durable.StepStore;
import dev.warren.engine.durable.UnfinishedTasks;
import dev.warren.engine.flow.AdmissionRound;
import dev.warren.engine.flow.FlowReads;
import dev.warren.engine.flow.KeyLimits;
import dev.warren.engine.flow.LimitRows;
import dev.warren.engine.group.GroupLifecycle;
import dev.warren.engine.history.AuditTrail;
import dev.warren.engine.history.ErrorGroups;
import dev.warren.engine.history.TaskCounts;
import dev.warren.engine.history.TaskSeries;
import dev.warren.engine.intake.Recipients;
import dev.warren.engine.load.Backlogs;
import dev.warren.engine.observe.ObservedTasks;
import dev.warren.engine.output.Outputs;
import dev.warren.engine.queue.Pauses;
import dev.warren.engine.queue.QueueNames;
import dev.warren.engine.result.CancelStatements;
import dev.warren.engine.result.ResultUpdates;
import dev.warren.engine.retention.BlobOwners;
import dev.warren.engine.retention.Retention;
import dev.warren.engine.schedule.ScheduleStore;
import dev.warren.engine.schema.OwnDatabase;
import dev.warren.engine.schema.ProducerDatabase;
import dev.warren.engine.search.BriefArguments;
import dev.warren.engine.search.KnownSecrets;
import dev.warren.engine.search.KnownValues;
import dev.warren.engine.search.RelatedTasks;
import dev.warren.engine.submit.ArrivalRows;
import dev.warren.engine.submit.IdReservations;
import dev.warren.engine.task.AfterCommit;
import dev.warren.engine.task.TaskCache;
import dev.warren.engine.task.TaskReads;
import javax.sql.DataSource;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.sql.init.dependency.DependsOnDatabaseInitialization;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;

/** Creates the store on the pool of {@link ProducerDatabase} or {@link OwnDatabase}. */
@Configuration(proxyBeanMethods = false)
@Import({
  AdmissionRound.class,
  AfterCommit.class,
  AuditTrail.class,
  Backlogs.class,
  BlobOwners.class,
  BriefArguments.class,
  CancelStatements.class,
  ConsoleSessions.class,
  ErrorGroups.class,
  FlowReads.class,
  GroupLifecycle.class,
  ArrivalRows.class,
  IdReservations.class,
  KeyLimits.class,
  KnownSecrets.class,
  KnownValues.class,
  LimitRows.class,
  ObservedTasks.class,
  OutboxClaims.class,
  Outputs.class,
  Pauses.class,
  ProducerInstances.class,
  QueueNames.class,
  Recipients.class,
  RelatedTasks.class,
  ResultUpdates.class,
  Retention.class,
  ScheduleStore.class,
  StepStore.class,
  TaskCache.class,
  TaskInserts.class,
  TaskQueries.class,
  TaskReads.class,
  TaskSeries.class,
  UnfinishedTasks.class
})
class StoreConfiguration {

  @Bean
  TaskCounts taskCounts(AfterCommit after) {
    TaskCounts counts = new TaskCounts();
    after.onCounted(counts::add);
    return counts;
  }

  @Bean
  @DependsOnDatabaseInitialization
  Database database(DataSource source) {
    return new Database(source);
  }

  /** The clock that all producers of the database share. */
  @Bean(initMethod = "start", destroyMethod = "close")
  DatabaseClock storeClock(DataSource source) {
    return DatabaseClock.of(source);
  }

  /** The test kit has no classes of health. */
  @Configuration(proxyBeanMethods = false)
  @ConditionalOnClass(name = "org.springframework.boot.health.contributor.HealthIndicator")
  static class WithHealth {
    @Bean(initMethod = "start", destroyMethod = "close")
    @DependsOnDatabaseInitialization
    StoreHealth storeHealthIndicator(HikariDataSource source, Database database) {
      return new StoreHealth(source, database);
    }
  }

  @Bean(initMethod = "start", destroyMethod = "close")
  @DependsOnDatabaseInitialization
  @ConditionalOnClass(name = "org.h2.Driver")
  H2Compaction storeCompaction(HikariDataSource source, Database database) {
    return new H2Compaction(source, database);
  }
}
