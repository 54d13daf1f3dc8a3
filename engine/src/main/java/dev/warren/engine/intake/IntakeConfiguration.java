package dev.warren.engine.intake;

import dev.warren.engine.ClientPermissions;
import dev.warren.engine.ProducerProperties;
import dev.warren.engine.accept.IntakeBarrier;
import dev.warren.engine.accept.TaskReader;
import dev.warren.engine.db.StoreHealth;
import dev.warren.engine.result.ResultConsumer;
import dev.warren.engine.result.ResultQueue;
import dev.warren.rabbit.Broker;
import dev.warren.rabbit.CeleryCommandListener;
import dev.warren.rabbit.connection.IntakeTopology;
import dev.warren.rabbit.reply.IntakeQueues;
import dev.warren.wire.WireFormat;
import java.time.Clock;
import java.util.List;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;

/** Assembles the door from the broker. */
@Configuration(proxyBeanMethods = false)
@Import({
  IntakeWriter.class,
  Answers.class,
  ClientRequests.class,
  ClientRequests.Runs.class,
  ClientRequests.Handlers.class,
  StepRequests.class,
  CeleryRevocations.class,
  ClientActions.class,
  ClientWatches.class,
  EagerStart.class,
  LimitActions.class,
  MapRequests.class,
  OutputRequests.class,
  OwnDoor.class,
  RequestAudit.class,
  RequestThreads.class,
  ScheduleActions.class,
  StatusReports.class,
  TaskActions.class,
  IntakeBarrier.class
})
@EnableConfigurationProperties(ClientPermissions.class)
public class IntakeConfiguration {

  /**
   * No Celery client reaches a broker in this process. A read-only producer leaves this to others.
   */
  @Bean(destroyMethod = "close")
  CeleryCommandListener celeryCommands(
      Broker broker,
      WireFormat wire,
      CeleryRevocations revocations,
      @Value("${warren.producer.read-only:false}") boolean isReadOnly) {
    CeleryCommandListener listener = new CeleryCommandListener(broker, wire, revocations::heard);
    if (broker.inProcess() == null && !isReadOnly) {
      listener.start();
    }
    return listener;
  }

  @Bean
  OfferRules offerRules(TaskReader reader, Broker broker, WireFormat wire) {
    return new OfferRules(reader, broker, wire.mapper());
  }

  @Bean(initMethod = "start", destroyMethod = "close")
  IntakeConsumers intakeConsumers(
      Broker broker,
      WireFormat wire,
      ProducerProperties properties,
      ResultQueue results,
      IntakeBarrier barrier,
      IntakeRows rows,
      IntakeWriter writer,
      ClientRequests requests) {
    String intake = broker.settings().intake();
    IntakeQueues queues =
        new IntakeQueues(
            broker, properties.resultQueueTypeBeside(broker.settings().queues().values()));
    return new IntakeConsumers(
        intake,
        queues,
        results,
        barrier,
        broker.ownEngine(),
        rows::isEmpty,
        store ->
            List.of(
                queues.<Offer>consumer(intake, store, new OfferReader(wire)::read, writer::write),
                queues.<ClientRequests.Request>consumer(
                    IntakeTopology.requests(intake), store, requests::read, requests::answer)));
  }

  /** The test kit has no classes of health. */
  @Configuration(proxyBeanMethods = false)
  @ConditionalOnClass(name = "org.springframework.boot.health.contributor.HealthIndicator")
  static class WithHealth {
    @Bean(initMethod = "start", destroyMethod = "close")
    GivingWay givingWay(
        StoreHealth store, ResultConsumer results, IntakeConsumers intake, Broker broker) {
      return new GivingWay(store::isAway, results, intake, broker.ownEngine());
    }
  }

  @Bean(initMethod = "start", destroyMethod = "close")
  ReplyForwarder replyForwarder(Recipients recipients, Answers answers, Clock clock) {
    return new ReplyForwarder(recipients, answers, clock);
  }
}
