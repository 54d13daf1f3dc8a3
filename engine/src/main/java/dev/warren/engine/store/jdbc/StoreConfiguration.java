package dev.warren.engine.store.jdbc;

import com.zaxxer.hikari.HikariDataSource;
import dev.warren.engine.store.ScheduleStore;
import dev.warren.engine.store.TaskStore;
import dev.warren.engine.store.series.TaskCounts;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.util.Objects;
import javax.sql.DataSource;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.sql.init.dependency.DependsOnDatabaseInitialization;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.jdbc.core.JdbcTemplate;

/** Creates the store on the pool of {@link ProducerDatabase} or {@link OwnDatabase}. */
@Configuration(proxyBeanMethods = false)
class StoreConfiguration {

  private static final int CLOCK_SECONDS = 1;

  @Bean
  TaskCounts taskCounts() {
    return new TaskCounts();
  }

  @Bean
  @DependsOnDatabaseInitialization
  TaskSeries taskSeries(DataSource source) {
    return new TaskSeries(source);
  }

  @Bean
  @DependsOnDatabaseInitialization
  TaskStore taskStore(DataSource source, TaskCounts counts) {
    return new JdbcTaskStore(source, counts);
  }

  @Bean
  @DependsOnDatabaseInitialization
  Backlogs backlogs(DataSource source) {
    return new Backlogs(source);
  }

  @Bean
  @DependsOnDatabaseInitialization
  AdmissionRound admissionRound(DataSource source, TaskCounts counts) {
    return new AdmissionRound(source, counts);
  }

  @Bean
  @DependsOnDatabaseInitialization
  LimitRows limitRows(DataSource source, TaskCounts counts) {
    return new LimitRows(source, counts);
  }

  @Bean
  @DependsOnDatabaseInitialization
  FlowReads flowReads(DataSource source) {
    return new FlowReads(source);
  }

  @Bean
  @DependsOnDatabaseInitialization
  Pauses pauses(DataSource source) {
    return new Pauses(source);
  }

  @Bean
  @DependsOnDatabaseInitialization
  ErrorGroups errorGroups(DataSource source) {
    return new ErrorGroups(source);
  }

  @Bean
  @DependsOnDatabaseInitialization
  KnownSecrets knownSecrets(DataSource source) {
    return new KnownSecrets(source);
  }

  @Bean
  @DependsOnDatabaseInitialization
  BlobOwners blobOwners(DataSource source) {
    return new BlobOwners(source);
  }

  @Bean
  @DependsOnDatabaseInitialization
  BriefArguments briefArguments(DataSource source) {
    return new BriefArguments(source);
  }

  @Bean
  @DependsOnDatabaseInitialization
  ObservedTasks observedTasks(DataSource source, TaskCounts counts) {
    return new ObservedTasks(source, counts);
  }

  @Bean
  @DependsOnDatabaseInitialization
  AuditTrail auditTrail(DataSource source) {
    return new AuditTrail(source);
  }

  @Bean
  @DependsOnDatabaseInitialization
  ConsoleSessions consoleSessions(DataSource source) {
    return new ConsoleSessions(source);
  }

  @Bean
  @DependsOnDatabaseInitialization
  ProducerInstances producerInstances(DataSource source) {
    return new ProducerInstances(source);
  }

  @Bean
  @DependsOnDatabaseInitialization
  RelatedTasks relatedTasks(DataSource source) {
    return new RelatedTasks(source);
  }

  @Bean
  @DependsOnDatabaseInitialization
  KnownValues knownValues(DataSource source) {
    return new KnownValues(source);
  }

  @Bean
  @DependsOnDatabaseInitialization
  BulkOperations bulkOperations(DataSource source, TaskCounts counts) {
    return new BulkOperations(source, counts);
  }

  @Bean
  @DependsOnDatabaseInitialization
  ScheduleStore scheduleStore(DataSource source, TaskCounts counts) {
    return new JdbcScheduleStore(source, counts);
  }

  @Bean
  @DependsOnDatabaseInitialization
  IntakeRows intakeRows(DataSource source, TaskCounts counts) {
    return new IntakeRows(source, counts);
  }

  @Bean
  @DependsOnDatabaseInitialization
  Recipients recipients(DataSource source) {
    return new Recipients(source);
  }

  @Bean
  @DependsOnDatabaseInitialization
  QueueNames queueNames(DataSource source) {
    return new QueueNames(source);
  }

  /** The clock that all producers of the database share. */
  @Bean(initMethod = "start", destroyMethod = "close")
  DatabaseClock storeClock(DataSource source) {
    JdbcTemplate jdbc = new JdbcTemplate(source);
    jdbc.setQueryTimeout(CLOCK_SECONDS);
    return new DatabaseClock(() -> databaseTime(jdbc));
  }

  private static Instant databaseTime(JdbcTemplate jdbc) {
    OffsetDateTime now = jdbc.queryForObject("select current_timestamp", OffsetDateTime.class);
    return Objects.requireNonNull(now, "a database knows the time").toInstant();
  }

  @Bean(initMethod = "start", destroyMethod = "close")
  @DependsOnDatabaseInitialization
  StoreHealth storeHealthIndicator(HikariDataSource source) {
    return new StoreHealth(source);
  }

  @Bean(initMethod = "start", destroyMethod = "close")
  @DependsOnDatabaseInitialization
  @ConditionalOnClass(name = "org.h2.Driver")
  H2Compaction storeCompaction(HikariDataSource source) {
    return new H2Compaction(source);
  }
}
