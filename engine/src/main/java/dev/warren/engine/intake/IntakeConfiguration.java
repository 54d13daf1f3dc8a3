package dev.warren.engine.intake;

import dev.warren.engine.ProducerProperties;
import dev.warren.engine.accept.TaskReader;
import dev.warren.engine.result.ResultQueue;
import dev.warren.rabbit.Broker;
import dev.warren.rabbit.connection.IntakeTopology;
import dev.warren.rabbit.reply.IntakeQueues;
import dev.warren.wire.WireFormat;
import java.time.Clock;
import java.util.List;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;

/** Assembles the door from the broker. */
@Configuration(proxyBeanMethods = false)
@Import({
  IntakeWriter.class,
  Answers.class,
  ClientRequests.class,
  ClientRequests.Parts.class,
  ClientRequests.DurableParts.class,
  IntakeBarrier.class
})
public class IntakeConfiguration {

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
        rows::isEmpty,
        store ->
            List.of(
                queues.<Offer>consumer(intake, store, new OfferReader(wire)::read, writer::write),
                queues.<ClientRequests.Request>consumer(
                    IntakeTopology.requests(intake), store, requests::read, requests::answer)));
  }

  @Bean(initMethod = "start", destroyMethod = "close")
  ReplyForwarder replyForwarder(Recipients recipients, Answers answers, Clock clock) {
    return new ReplyForwarder(recipients, answers, clock);
  }
}
