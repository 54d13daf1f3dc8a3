package dev.warren.engine.runtime;

import dev.warren.QueueType;
import dev.warren.WarrenException.BrokerUnavailableException;
import dev.warren.concurrent.SerialScheduler;
import dev.warren.control.LostTaskDetector;
import dev.warren.control.RabbitControlBus;
import dev.warren.engine.ProducerProperties;
import dev.warren.engine.accept.CallerTrace;
import dev.warren.engine.accept.TaskInserts;
import dev.warren.engine.claim.ClaimLoop;
import dev.warren.engine.db.Database;
import dev.warren.engine.dispatch.EngineLease;
import dev.warren.engine.dispatch.HandedOutTasks;
import dev.warren.engine.dispatch.LeaseTerms;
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
import dev.warren.engine.history.TaskCounts;
import dev.warren.engine.load.Backlogs;
import dev.warren.engine.load.StoredBacklog;
import dev.warren.engine.load.StoredQueues;
import dev.warren.engine.queue.PausedQueues;
import dev.warren.engine.queue.Pauses;
import dev.warren.engine.result.OtherEngines;
import dev.warren.engine.result.ReplyRecorder;
import dev.warren.engine.result.ResultConsumer;
import dev.warren.engine.result.ResultQueue;
import dev.warren.engine.result.ResultUpdates;
import dev.warren.engine.submit.FirstPublish;
import dev.warren.engine.submit.QueueBounds;
import dev.warren.engine.submit.StoredSubmissions;
import dev.warren.engine.task.AfterCommit;
import dev.warren.engine.worker.WorkerRegistry;
import dev.warren.memory.LocalTransport;
import dev.warren.rabbit.Broker;
import dev.warren.rabbit.TaskSender;
import dev.warren.rabbit.deadletter.RabbitDeadLetters;
import dev.warren.rabbit.publish.PublishOutcome;
import dev.warren.rabbit.reply.ReplyBatches;
import dev.warren.telemetry.WarrenTelemetry;
import dev.warren.transport.ControlBus;
import dev.warren.transport.DeadLetters;
import dev.warren.transport.Queues;
import dev.warren.transport.Transport;
import dev.warren.wire.WireFormat;
import dev.warren.wire.step.Claimers;
import java.time.Clock;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.function.ToIntFunction;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.DependsOn;

/**
 * Assembles the way from the store to the workers: RabbitMQ, or claims. The beans that only one way
 * needs are null on the other.
 */
final class DispatchConfiguration {

  private static final Logger log = LoggerFactory.getLogger(DispatchConfiguration.class);

  private final Transport transport;
  private final @Nullable Broker broker;
  private final WireFormat wire;

  DispatchConfiguration(Transport transport, WireFormat wire) {
    this.transport = transport;
    this.broker = transport instanceof Broker rabbit ? rabbit : null;
    this.wire = wire;
  }

  @Bean
  Claimers claimers() {
    if (transport instanceof LocalTransport memory) {
      return memory.claimers();
    }
    Claimers none = new Claimers();
    none.others().areOnBroker();
    return none;
  }

  @Bean
  ControlBus controlBus() {
    return broker == null
        ? ((LocalTransport) transport).openBus()
        : new RabbitControlBus(broker, wire);
  }

  @Bean
  DeadLetters deadLetters() {
    return broker == null
        ? ((LocalTransport) transport).deadLetters()
        : new RabbitDeadLetters(broker);
  }

  /** The messages on a broker are stale if instances without one have had the store since. */
  @Bean
  Predicate<Pauses> beginsEpoch() {
    return store -> broker != null && store.wasInOneProcess();
  }

  @Bean
  StoredBacklog storedBacklog(
      Claimers claimers,
      Backlogs backlogs,
      Database database,
      WorkerRegistry workers,
      Clock clock) {
    return broker == null
        ? new StoredQueues(claimers, backlogs, database, workers, clock)
        : (now, oldest) -> backlogs.byQueue(now);
  }

  @Bean
  QueueBounds queueBounds(Database database, PausedQueues paused, Clock clock) {
    ToIntFunction<String> bounds =
        queue ->
            broker != null
                ? 0
                : Objects.requireNonNullElse(transport.settingsInEffect(queue).maxLength(), 0);
    return new QueueBounds(bounds, database, paused, clock);
  }

  /** Closed after all that publishes tasks or records their ends. */
  @Bean(initMethod = "start", destroyMethod = "close")
  @DependsOn("pausedQueues") // which asks who had the lease before
  EngineLease engineLease(
      Database database, Claimers claimers, HandedOutTasks tasks, AfterCommit after) {
    return broker == null
        ? new EngineLease(
            database,
            LeaseTerms.CLAIMS,
            transport.ownEngine().lacksWorker() ? claimers : null,
            tasks,
            after)
        : new EngineLease(database, LeaseTerms.RABBITMQ, null, tasks, after);
  }

  /** Declares the configured queues. A queue that exists with other arguments stops the start. */
  @Bean(initMethod = "start", destroyMethod = "close")
  TaskPublisher taskPublisher(
      OutboxClaims store,
      TaskMessages messages,
      Clock clock,
      ObjectProvider<WarrenTelemetry> telemetry,
      ObjectProvider<DurableTasks> plans,
      ExecutorService blockingExecutor) {
    for (String queue : transport.settings().queues().keySet()) {
      try {
        transport.declare(queue);
      } catch (BrokerUnavailableException e) {
        log.warn("{}; starting anyway, and trying again later", e.getMessage());
      }
    }
    TaskPublisher.Sender toWorkers =
        (queue, message) -> CompletableFuture.completedFuture(PublishOutcome.UNKNOWN);
    if (broker != null) {
      TaskSender sender = new TaskSender(broker, wire);
      WarrenTelemetry spans = telemetry.getIfAvailable(() -> WarrenTelemetry.NONE).on(broker::node);
      toWorkers =
          (queue, message) -> spans.send(queue, message, traced -> sender.send(queue, traced));
    }
    return new TaskPublisher(
        new PlanSender(toWorkers, plans::getObject, blockingExecutor), messages, store, clock);
  }

  /** Closed by {@link StoredSubmissions}, in its order. */
  @Bean(destroyMethod = "")
  FirstPublish firstPublish(
      TaskPublisher publisher, PublishedMarker marker, TaskInserts inserts, TaskCounts counts) {
    return new FirstPublish(publisher, marker, inserts, this::redeclare, counts);
  }

  @Bean(destroyMethod = "close")
  StoredSubmissions submissions(
      TaskPublisher publisher,
      FirstPublish firstPublish,
      StoredSubmissions.Store store,
      StoreKeeps keeps,
      Clock clock,
      ObjectProvider<CallerTrace> trace) {
    Predicate<String> isKept = broker == null ? queue -> true : keeps::tasksOf;
    return new StoredSubmissions(
        new StoredSubmissions.Route(transport::state, isKept, broker != null),
        publisher,
        firstPublish,
        store,
        wire.mapper(),
        clock,
        trace.getIfAvailable(() -> () -> null));
  }

  @Bean(destroyMethod = "close")
  @DependsOn("revocations")
  OutboxRelay relay(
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
            this::redeclare,
            publisher,
            marker,
            store,
            end -> updates.apply(List.of(end), clock.instant()),
            clock);
    if (broker == null) {
      relay.takeOnlyPlans();
    }
    after.onDue(relay::wake);
    relay.start();
    return relay;
  }

  @Bean(initMethod = "start", destroyMethod = "close")
  @DependsOn("relay")
  @Nullable ClaimLoop claimLoop(
      Claimers claimers,
      Database database,
      StoreKeeps keeps,
      TaskMessages messages,
      ClaimLoop.Writers writers,
      ClaimLoop.Instance instance,
      AfterCommit after,
      Clock clock) {
    return broker == null
        ? new ClaimLoop(claimers, database, keeps, messages, writers, instance, after, clock)
        : null;
  }

  /** Without a broker, leases decide. */
  @Bean(destroyMethod = "close")
  @Nullable AutoCloseable silentWorkers(
      WorkerRegistry workers, Database database, AfterCommit after) {
    if (broker == null) {
      return null;
    }
    long period = SilentWorkers.PERIOD.toMillis();
    BooleanSupplier hearsWorkers =
        () ->
            broker.state() == Queues.State.UP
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
      OutboxClaims store,
      OutboxRelay relay,
      ControlBus control,
      EngineLease lease,
      PausedQueues paused,
      Clock clock) {
    Supplier<Set<String>> queues =
        () -> lease.serves() ? transport.knownQueues().names() : Set.of();
    return results -> {
      Reconciler reconciler = new Reconciler(queues, paused::isPaused, store, results, clock);
      relay.readsRepliesFirst(reconciler::hasUnheardReplies);
      return new LostTaskDetector(
          Objects.requireNonNull(broker),
          wire,
          reconciler,
          ((RabbitControlBus) control).commands());
    };
  }

  @Bean(initMethod = "start", destroyMethod = "close")
  @Nullable ResultConsumer resultConsumer(
      ResultQueue queue,
      ReplyRecorder results,
      OtherEngines others,
      Function<ReplyBatches, LostTaskDetector> lostTasks,
      ProducerProperties properties) {
    if (broker == null) {
      return null;
    }
    QueueType type = properties.resultQueueTypeBeside(broker.settings().queues().values());
    boolean isDefault = properties.resultQueueType() == null;
    return new ResultConsumer(
        queue,
        name -> {
          others.join(broker, name);
          return new ReplyBatches(broker, wire, name, type, isDefault, results);
        },
        lostTasks);
  }

  /** A queue that was learned is its workers' to declare. */
  private void redeclare(String queue) {
    if (broker != null && broker.settings().queues().containsKey(queue)) {
      var _ = broker.redeclare(queue);
    }
  }
}
