package dev.warren.engine.intake;

import dev.warren.engine.ClientPermissions;
import dev.warren.engine.ProducerProperties;
import dev.warren.engine.accept.IntakeBarrier;
import dev.warren.engine.db.Database;
import dev.warren.engine.db.StoreHealth;
import dev.warren.engine.dispatch.EngineLease;
import dev.warren.engine.result.ResultConsumer;
import dev.warren.engine.result.ResultQueue;
import dev.warren.engine.submit.ArrivalRows;
import dev.warren.memory.LocalTransport;
import dev.warren.rabbit.Broker;
import dev.warren.rabbit.Subscription;
import dev.warren.rabbit.TaskSender;
import dev.warren.rabbit.connection.Topology;
import dev.warren.rabbit.connection.WorkerTopology;
import dev.warren.rabbit.publish.PublishOutcome;
import dev.warren.transport.Transport;
import dev.warren.wire.WireFormat;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;

/** Assembles the doors for clients. The beans that need a broker are null without one. */
@Configuration(proxyBeanMethods = false)
@Import({
  IntakeWriter.class,
  ClientRequests.class,
  ClientRequests.Runs.class,
  ClientRequests.Handlers.class,
  StepRequests.class,
  CeleryRevocations.class,
  ClientActions.class,
  ClientWatches.class,
  LimitActions.class,
  LocalWatches.class,
  MapRequests.class,
  OutputRequests.class,
  OwnDoor.class,
  RequestAudit.class,
  RequestThreads.class,
  ScheduleActions.class,
  StatusReports.class,
  TaskActions.class,
  IntakeBarrier.class,
  OfferRules.class,
  ReplyForwarder.class
})
@EnableConfigurationProperties(ClientPermissions.class)
public class IntakeConfiguration {

  @Bean
  Answers answers(Transport transport, WireFormat wire) {
    if (transport instanceof Broker broker) {
      TaskSender sender = new TaskSender(broker, wire);
      return new Answers(
          (queue, reply, isPersistent) ->
              isPersistent ? sender.send(queue, reply) : sender.sendTransient(queue, reply),
          wire);
    }
    return new Answers(
        (queue, reply, isPersistent) -> {
          ((LocalTransport) transport).reply(queue, reply);
          return CompletableFuture.completedFuture(PublishOutcome.ACCEPTED);
        },
        wire);
  }

  @Bean
  LocalCalls localCalls(
      ClientRequests requests,
      LocalWatches watches,
      WireFormat wire,
      Database database,
      Transport transport) {
    return new LocalCalls(requests, watches, wire, database, transport instanceof Broker);
  }

  @Bean(initMethod = "start")
  @Nullable IntakeConsumers intakeConsumers(
      Transport transport,
      WireFormat wire,
      ProducerProperties properties,
      ResultQueue results,
      IntakeBarrier barrier,
      ArrivalRows rows,
      IntakeWriter writer,
      ClientRequests requests) {
    return transport instanceof Broker broker
        ? new IntakeConsumers(broker, wire, properties, results, barrier, rows, writer, requests)
        : null;
  }

  /** A read-only producer leaves this to others. */
  @Bean(destroyMethod = "close")
  @Nullable Subscription celeryCommands(
      Transport transport,
      WireFormat wire,
      CeleryRevocations revocations,
      @Value("${warren.producer.read-only:false}") boolean isReadOnly) {
    return transport instanceof Broker broker && !isReadOnly
        ? new Subscription(
                broker,
                "the commands of Celery",
                WorkerTopology::declareOverheardCommands,
                message -> revocations.overheard(message, wire))
            .optional(
                "Celery's revoke() does not cancel stored tasks that wait: this user may not read "
                    + Topology.CONTROL_EXCHANGE)
            .start()
        : null;
  }

  /** The test kit has no classes of health. */
  @Configuration(proxyBeanMethods = false)
  @ConditionalOnClass(name = "org.springframework.boot.health.contributor.HealthIndicator")
  static class WithHealth {
    @Bean(initMethod = "start", destroyMethod = "close")
    @Nullable GivingWay givingWay(
        StoreHealth store,
        EngineLease lease,
        Optional<ResultConsumer> results,
        Optional<IntakeConsumers> intake,
        Transport transport) {
      return results.isEmpty()
          ? null
          : new GivingWay(
              store::isAway,
              lease::awaitsOtherRelease,
              results.get(),
              intake.orElseThrow(),
              transport.ownEngine());
    }
  }
}
