package dev.warren.engine.runtime;

import dev.warren.QueueType;
import dev.warren.WarrenException.BrokerUnavailableException;
import dev.warren.concurrent.SerialScheduler;
import dev.warren.concurrent.Threads;
import dev.warren.control.ControlSender;
import dev.warren.control.LostTaskDetector;
import dev.warren.engine.ProducerProperties;
import dev.warren.engine.TaskProperties;
import dev.warren.engine.accept.CallerTrace;
import dev.warren.engine.accept.ChangedRetry;
import dev.warren.engine.accept.TaskInserts;
import dev.warren.engine.bulk.BulkOperations;
import dev.warren.engine.claim.ClaimLoop;
import dev.warren.engine.db.Database;
import dev.warren.engine.db.OldRows;
import dev.warren.engine.dispatch.EngineLease;
import dev.warren.engine.dispatch.HandedOutTasks;
import dev.warren.engine.dispatch.OutboxClaims;
import dev.warren.engine.dispatch.OutboxRelay;
import dev.warren.engine.dispatch.PublishedMarker;
import dev.warren.engine.dispatch.Reconciler;
import dev.warren.engine.dispatch.SilentWorkers;
import dev.warren.engine.dispatch.StoreKeeps;
import dev.warren.engine.dispatch.TaskMessages;
import dev.warren.engine.dispatch.TaskPublisher;
import dev.warren.engine.durable.DurableTasks;
import dev.warren.engine.durable.PlanSender;
import dev.warren.engine.durable.RepairLoop;
import dev.warren.engine.durable.Repairs;
import dev.warren.engine.durable.Retries;
import dev.warren.engine.history.TaskCounts;
import dev.warren.engine.queue.PausedQueues;
import dev.warren.engine.result.OtherEngines;
import dev.warren.engine.result.ReplyRecorder;
import dev.warren.engine.result.ResultConsumer;
import dev.warren.engine.result.ResultQueue;
import dev.warren.engine.result.ResultUpdates;
import dev.warren.engine.result.StoredCancellations;
import dev.warren.engine.result.TaskRevoker;
import dev.warren.engine.result.TaskWatch;
import dev.warren.engine.retention.FinishedBytes;
import dev.warren.engine.retention.Housekeeping;
import dev.warren.engine.retention.Retention;
import dev.warren.engine.retention.TaskRetention;
import dev.warren.engine.submit.Acceptor;
import dev.warren.engine.submit.FirstDispatch;
import dev.warren.engine.submit.FirstPublish;
import dev.warren.engine.submit.QueueBounds;
import dev.warren.engine.submit.StoredSubmissions;
import dev.warren.engine.task.AfterCommit;
import dev.warren.engine.task.TaskCapacity;
import dev.warren.engine.task.TaskReads;
import dev.warren.engine.worker.WorkerRegistry;
import dev.warren.rabbit.Broker;
import dev.warren.rabbit.KnownQueues;
import dev.warren.rabbit.TaskSender;
import dev.warren.rabbit.reply.ReplyBatches;
import dev.warren.telemetry.WarrenTelemetry;
import dev.warren.wire.WireFormat;
import dev.warren.wire.step.Claimers;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.binder.BaseUnits;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ExecutorService;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.boot.health.contributor.Health;
import org.springframework.boot.health.contributor.HealthIndicator;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.DependsOn;
import org.springframework.context.annotation.Import;

/** Assembles the classes that move tasks between the store and the broker. */
@Configuration(proxyBeanMethods = false)
@EnableConfigurationProperties({ProducerProperties.class, TaskProperties.class})
@Import({
  Acceptor.class,
  FirstDispatch.class,
  ClaimLoop.Writers.class,
  QueueBounds.class,
  StoredSubmissions.Store.class,
  PublishedMarker.class,
  DurableTasks.class,
  Repairs.class,
  Retries.class,
  ChangedRetry.class,
  BulkOperations.class,
  ResultQueue.class,
  OtherEngines.class,
  StoredCancellations.class,
  HandedOutTasks.class,
  StoreKeeps.class,
  ControlSender.class,
  DrainLifecycle.class
})
class TaskConfiguration {

  private static final int BLOCKING_THREADS = 8;
  private static final int MOST_BLOCKING = 10_000;
  private static final Logger log = LoggerFactory.getLogger(TaskConfiguration.class);

  /** Has the queues of earlier runs before any task or schedule is read. */
  @Bean
  @DependsOn("queueDiscovery")
  KnownQueues knownQueues(Broker broker) {
    return broker.knownQueues();
  }

  /** Closed after all that publishes tasks or records their ends. */
  @Bean(initMethod = "start", destroyMethod = "close")
  @DependsOn("pausedQueues") // which asks who had the lease before
  EngineLease engineLease(
      Database database, Broker broker, HandedOutTasks tasks, AfterCommit after) {

    return new EngineLease(database, broker, tasks, after);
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

  /** Declares the configured queues. A queue that exists with other arguments stops the start. */
  @Bean(initMethod = "start", destroyMethod = "close")
  TaskPublisher taskPublisher(
      Broker broker,
      WireFormat wire,
      OutboxClaims store,
      TaskMessages messages,
      Clock clock,
      ObjectProvider<WarrenTelemetry> telemetry,
      ObjectProvider<DurableTasks> plans,
      ExecutorService blockingExecutor) {
    for (String queue : broker.settings().queues().keySet()) {
      try {
        broker.declare(queue);
      } catch (BrokerUnavailableException e) {
        log.warn("{}; starting anyway, and trying again later", e.getMessage());
      }
    }
    TaskSender sender = new TaskSender(broker, wire);
    WarrenTelemetry spans =
        telemetry.getIfAvailable(() -> WarrenTelemetry.NONE).on(broker.consuming()::node);
    return new TaskPublisher(
        new PlanSender(
            (queue, message) -> spans.send(queue, message, traced -> sender.send(queue, traced)),
            plans::getObject,
            blockingExecutor),
        messages,
        store,
        clock);
  }

  @Bean
  TaskMessages taskMessages(
      Broker broker, WireFormat wire, ResultQueue results, PausedQueues paused, Clock clock) {
    return new TaskMessages(
        wire,
        results::name,
        broker.settings().intake(),
        clock,
        broker.clock(),
        broker.inProcess() != null,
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

  /** Closed by {@link StoredSubmissions}, in its order. */
  @Bean(destroyMethod = "")
  FirstPublish firstPublish(
      Broker broker,
      TaskPublisher publisher,
      PublishedMarker marker,
      TaskInserts inserts,
      TaskCounts counts,
      Clock clock) {
    return new FirstPublish(
        publisher, marker, inserts, queue -> redeclare(broker, queue), counts, clock);
  }

  @Bean(destroyMethod = "close")
  StoredSubmissions submissions(
      Broker broker,
      WireFormat wire,
      TaskPublisher publisher,
      FirstPublish firstPublish,
      StoredSubmissions.Store store,
      StoreKeeps keeps,
      Clock clock,
      ObjectProvider<CallerTrace> trace) {
    return new StoredSubmissions(
        new StoredSubmissions.Route(broker::state, keeps::tasksOf, broker.claimers() == null),
        publisher,
        firstPublish,
        store,
        wire.mapper(),
        clock,
        trace.getIfAvailable(() -> () -> null));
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

  @Bean(destroyMethod = "close")
  @DependsOn("revocations")
  OutboxRelay relay(
      Broker broker,
      TaskPublisher publisher,
      PublishedMarker marker,
      OutboxClaims store,
      ResultUpdates updates,
      StoreKeeps keeps,
      AfterCommit after,
      Clock clock) {
    OutboxRelay relay =
        new OutboxRelay(
            keeps::brokerState,
            keeps.paused()::names,
            queue -> redeclare(broker, queue),
            publisher,
            marker,
            store,
            end -> updates.apply(List.of(end), clock.instant()),
            clock);
    if (broker.claimers() != null) {
      relay.takeOnlyPlans();
    }
    after.onDue(relay::wake);
    relay.start();
    return relay;
  }

  /** Returns null if stored tasks pass a broker. */
  @Bean(initMethod = "start", destroyMethod = "close")
  @DependsOn("resultConsumer")
  @Nullable ClaimLoop claimLoop(
      Broker broker,
      Database database,
      StoreKeeps keeps,
      TaskMessages messages,
      ClaimLoop.Writers writers,
      WorkerRegistry workers,
      AfterCommit after,
      Clock clock) {
    Claimers claimers = broker.claimers();
    return claimers == null
        ? null
        : new ClaimLoop(claimers, database, keeps, messages, writers, workers, after, clock);
  }

  @Bean
  TaskRevoker revocations(
      ControlSender control, AfterCommit after, TaskWatch watch, EngineLease lease) {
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

  @Bean
  ReplyRecorder results(
      ResultUpdates store,
      TaskRevoker revocations,
      WireFormat wire,
      Clock clock,
      MeterRegistry metrics) {
    return new ReplyRecorder(store, revocations, wire.mapper(), clock, metrics);
  }

  @Bean(destroyMethod = "close")
  AutoCloseable silentWorkers(
      Broker broker, WorkerRegistry workers, Database database, AfterCommit after) {
    long period = SilentWorkers.PERIOD.toMillis();
    BooleanSupplier hearsWorkers =
        () ->
            broker.claimers() == null // there, leases decide
                && broker.state() == Broker.State.UP
                && System.currentTimeMillis() - broker.consuming().lastOutageMillis() > 2 * period;
    SilentWorkers watch =
        new SilentWorkers(workers, hearsWorkers, database, after, System::nanoTime);
    SerialScheduler scheduler = new SerialScheduler("warren-silent-workers");
    scheduler.every(SilentWorkers.PERIOD, watch::check);
    return () -> scheduler.close(); // as a bean, Spring would give it other work
  }

  /** Creates the search for lost tasks beside a consumer of results. */
  @Bean
  Function<ReplyBatches, LostTaskDetector> lostTasks(
      Broker broker,
      WireFormat wire,
      OutboxClaims store,
      OutboxRelay relay,
      ControlSender control,
      EngineLease lease,
      PausedQueues paused,
      Clock clock) {
    Supplier<Set<String>> queues =
        () -> lease.serves() && broker.claimers() == null ? broker.knownQueues().names() : Set.of();
    return results -> {
      Reconciler reconciler = new Reconciler(queues, paused::isPaused, store, results, clock);
      relay.readsRepliesFirst(reconciler::hasUnheardReplies);
      return new LostTaskDetector(broker, wire, reconciler, control);
    };
  }

  @Bean(initMethod = "start", destroyMethod = "close")
  ResultConsumer resultConsumer(
      Broker broker,
      WireFormat wire,
      ResultQueue queue,
      ReplyRecorder results,
      OtherEngines others,
      Function<ReplyBatches, LostTaskDetector> lostTasks,
      ProducerProperties properties) {
    QueueType type = properties.resultQueueTypeBeside(broker.settings().queues().values());
    boolean isDefault = properties.resultQueueType() == null;
    return new ResultConsumer(
        queue,
        name -> {
          others.join(name);
          return new ReplyBatches(broker, wire, name, type, isDefault, results);
        },
        lostTasks,
        broker.inProcess() != null);
  }

  /** A queue that was learned is its workers' to declare. */
  private static void redeclare(Broker broker, String queue) {
    if (broker.settings().queues().containsKey(queue)) {
      var _ = broker.redeclare(queue);
    }
  }
}
