package dev.warren.engine.runtime;

import dev.warren.concurrent.Threads;
import dev.warren.engine.ProducerProperties;
import dev.warren.engine.TaskProperties;
import dev.warren.engine.accept.ChangedRetry;
import dev.warren.engine.bulk.BulkOperations;
import dev.warren.engine.claim.ClaimLoop;
import dev.warren.engine.db.Database;
import dev.warren.engine.db.OldRows;
import dev.warren.engine.dispatch.EngineLease;
import dev.warren.engine.dispatch.HandedOutTasks;
import dev.warren.engine.dispatch.PublishedMarker;
import dev.warren.engine.dispatch.StoreKeeps;
import dev.warren.engine.dispatch.TaskMessages;
import dev.warren.engine.durable.DurableTasks;
import dev.warren.engine.durable.RepairLoop;
import dev.warren.engine.durable.Repairs;
import dev.warren.engine.durable.Retries;
import dev.warren.engine.queue.PausedQueues;
import dev.warren.engine.result.OtherEngines;
import dev.warren.engine.result.ReplyRecorder;
import dev.warren.engine.result.ResultQueue;
import dev.warren.engine.result.StoredCancellations;
import dev.warren.engine.result.TaskRevoker;
import dev.warren.engine.result.TaskWatch;
import dev.warren.engine.retention.FinishedBytes;
import dev.warren.engine.retention.Housekeeping;
import dev.warren.engine.retention.Retention;
import dev.warren.engine.retention.TaskRetention;
import dev.warren.engine.submit.Acceptor;
import dev.warren.engine.submit.FirstDispatch;
import dev.warren.engine.submit.StoredSubmissions;
import dev.warren.engine.task.AfterCommit;
import dev.warren.engine.task.TaskCapacity;
import dev.warren.engine.task.TaskReads;
import dev.warren.engine.worker.WorkerRegistry;
import dev.warren.transport.ControlBus;
import dev.warren.transport.KnownQueues;
import dev.warren.transport.Transport;
import dev.warren.wire.WireFormat;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.binder.BaseUnits;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.ExecutorService;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.boot.health.contributor.Health;
import org.springframework.boot.health.contributor.HealthIndicator;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.DependsOn;
import org.springframework.context.annotation.Import;

/** Assembles the classes that accept tasks, record their ends, and keep the store. */
@Configuration(proxyBeanMethods = false)
@EnableConfigurationProperties({ProducerProperties.class, TaskProperties.class})
@Import({
  Acceptor.class,
  FirstDispatch.class,
  ClaimLoop.Writers.class,
  ClaimLoop.Instance.class,
  StoredSubmissions.Store.class,
  PublishedMarker.class,
  DurableTasks.class,
  Repairs.class,
  Retries.class,
  ChangedRetry.class,
  BulkOperations.class,
  ResultQueue.class,
  ReplyRecorder.class,
  OtherEngines.class,
  StoredCancellations.class,
  HandedOutTasks.class,
  StoreKeeps.class,
  DispatchConfiguration.class,
  DrainLifecycle.class
})
class TaskConfiguration {

  private static final int BLOCKING_THREADS = 8;
  private static final int MOST_BLOCKING = 10_000;

  /** Has the queues of earlier runs before any task or schedule is read. */
  @Bean
  @DependsOn("queueDiscovery")
  KnownQueues knownQueues(Transport broker) {
    return broker.knownQueues();
  }

  /** The test kit has no classes of health. */
  @Configuration(proxyBeanMethods = false)
  @ConditionalOnClass(name = "org.springframework.boot.health.contributor.HealthIndicator")
  static class WithHealth {
    /**
     * Always up: an engine that stands by accepts tasks, and a deployment waits for it to be ready.
     */
    @Bean
    HealthIndicator engineHealthIndicator(EngineLease lease) {
      return () -> Health.up().withDetails(lease.details()).build();
    }
  }

  @Bean
  TaskMessages taskMessages(
      Transport broker, WireFormat wire, ResultQueue results, PausedQueues paused, Clock clock) {
    return new TaskMessages(
        wire,
        results::name,
        broker.settings().intake(),
        clock,
        broker.clock(),
        () -> paused.version(results.name()));
  }

  @Bean
  TaskCapacity capacity(
      TaskReads store, AfterCommit after, ProducerProperties properties, MeterRegistry metrics) {
    TaskCapacity capacity = new TaskCapacity(store, after, properties.maxTasks());
    Gauge.builder("warren.tasks.unfinished", capacity, TaskCapacity::unfinished)
        .description("tasks in the store that are not finished")
        .register(metrics);
    return capacity;
  }

  @Bean
  FinishedBytes finishedBytes(
      Retention store, ProducerProperties properties, MeterRegistry metrics) {
    FinishedBytes finished = new FinishedBytes(store, properties.maxFinishedBytes().toBytes());
    Gauge.builder("warren.tasks.finished.size", finished, FinishedBytes::bytes)
        .baseUnit(BaseUnits.BYTES)
        .description("arguments, results and traces of finished tasks in the store")
        .register(metrics);
    return finished;
  }

  @Bean(destroyMethod = "close")
  Housekeeping housekeeping(
      Database database,
      Retention store,
      TaskCapacity capacity,
      FinishedBytes finished,
      List<OldRows> others,
      ProducerProperties properties,
      TaskProperties tasks,
      Clock clock) {
    Housekeeping housekeeping =
        new Housekeeping(
            capacity,
            finished,
            others,
            new TaskRetention(database, store, properties.retention(), tasks.retentionRules()),
            clock);
    housekeeping.start();
    return housekeeping;
  }

  /** Runs blocking calls to the database for threads that must not block. */
  @Bean(destroyMethod = "shutdown")
  ExecutorService blockingExecutor() {
    return Threads.pool("warren-blocking", BLOCKING_THREADS, MOST_BLOCKING, Duration.ofSeconds(30));
  }

  /** A read-only producer leaves held tasks to others. */
  @Bean(destroyMethod = "close")
  RepairLoop repairLoop(
      Repairs repairs,
      WorkerRegistry workers,
      @Value("${warren.producer.read-only:false}") boolean isReadOnly,
      Clock clock) {
    RepairLoop loop = new RepairLoop(repairs, workers, clock);
    if (!isReadOnly) {
      loop.start();
    }
    return loop;
  }

  @Bean
  TaskRevoker revocations(
      ControlBus control, AfterCommit after, TaskWatch watch, EngineLease lease) {
    TaskRevoker workers = control::revoke;
    after.onStop(tasks -> {
      workers.revokeAll(tasks);
      if (!tasks.isEmpty()) {
        lease.cancelled();
      }
    });
    after.onChanged(watch::changed);
    return workers;
  }
}
