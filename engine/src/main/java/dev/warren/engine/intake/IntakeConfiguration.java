package dev.warren.engine.intake;

import dev.warren.engine.ClientPermissions;
import dev.warren.engine.accept.IntakeBarrier;
import dev.warren.engine.db.StoreHealth;
import dev.warren.engine.dispatch.EngineLease;
import dev.warren.engine.result.ResultConsumer;
import dev.warren.rabbit.Broker;
import dev.warren.rabbit.CeleryCommandListener;
import dev.warren.wire.WireFormat;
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
  LimitActions.class,
  LocalCalls.class,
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
  IntakeConsumers.class,
  ReplyForwarder.class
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

  /** The test kit has no classes of health. */
  @Configuration(proxyBeanMethods = false)
  @ConditionalOnClass(name = "org.springframework.boot.health.contributor.HealthIndicator")
  static class WithHealth {
    @Bean(initMethod = "start", destroyMethod = "close")
    GivingWay givingWay(
        StoreHealth store,
        EngineLease lease,
        ResultConsumer results,
        IntakeConsumers intake,
        Broker broker) {
      return new GivingWay(
          store::isAway, lease::awaitsOtherRelease, results, intake, broker.ownEngine());
    }
  }
}
