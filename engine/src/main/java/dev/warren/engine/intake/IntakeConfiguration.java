package dev.warren.engine.intake;

import dev.warren.engine.ProducerProperties;
import dev.warren.engine.accept.TaskReader;
import dev.warren.engine.dispatch.OutboxRelay;
import dev.warren.engine.durable.DurableTasks;
import dev.warren.engine.durable.StepMachine;
import dev.warren.engine.history.AuditWriter;
import dev.warren.engine.result.Cancellations;
import dev.warren.engine.result.ResultQueue;
import dev.warren.engine.result.TaskWatch;
import dev.warren.engine.retention.BlobOwners;
import dev.warren.engine.search.QueryStore;
import dev.warren.engine.task.TaskCapacity;
import dev.warren.rabbit.Broker;
import dev.warren.rabbit.connection.IntakeTopology;
import dev.warren.rabbit.reply.IntakeQueues;
import dev.warren.wire.WireFormat;
import java.time.Clock;
import java.util.HashSet;
import java.util.List;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/** Assembles the door from the broker. */
@Configuration(proxyBeanMethods = false)
public class IntakeConfiguration {

  @Bean
  Answers intakeAnswers(Broker broker, WireFormat wire) {
    return new Answers(broker, wire);
  }

  @Bean
  IntakeWriter intakeWriter(
      TaskReader reader,
      Broker broker,
      WireFormat wire,
      IntakeRows rows,
      TaskCapacity capacity,
      OutboxRelay relay,
      Answers answers,
      Clock clock) {
    return new IntakeWriter(
        new OfferRules(reader, broker, wire.mapper()), rows, capacity, relay, answers, clock);
  }

  /** A child passes the same rules as a task from the intake. */
  @Bean
  StepMachine.CallRules childRules(TaskReader reader, Broker broker, WireFormat wire) {
    OfferRules rules = new OfferRules(reader, broker, wire.mapper());
    return (id, entry, now) -> {
      Offer offer = new Offer(id, wire.mapper().writeValueAsBytes(entry), null, null, null);
      IntakeRows.Arrival arrival = rules.judge(offer, now, new HashSet<>());
      if (arrival.refusal() != null) {
        throw new IllegalArgumentException(arrival.refusal());
      }
      return arrival.row();
    };
  }

  @Bean
  ClientRequests.Parts requestParts(
      Broker broker,
      QueryStore store,
      IntakeRows rows,
      Cancellations cancellations,
      TaskCapacity capacity,
      TaskWatch watch,
      IntakeWriter writer) {
    return new ClientRequests.Parts(
        store,
        rows,
        cancellations,
        capacity,
        watch,

        // Another engine may hold calls that it cannot store.
        () ->
            writer.isBehind()
                || capacity.room() <= 0
                || !broker.isEmpty(broker.settings().intake()));
  }

  @Bean
  ClientRequests clientRequests(
      ClientRequests.Parts parts,
      DurableTasks durable,
      BlobOwners blobs,
      Answers answers,
      AuditWriter audit,
      WireFormat wire,
      Clock clock) {
    return new ClientRequests(parts, durable, blobs, answers, audit, wire, clock);
  }

  @Bean(initMethod = "start", destroyMethod = "close")
  IntakeConsumers intakeConsumers(
      Broker broker,
      WireFormat wire,
      ProducerProperties properties,
      ResultQueue results,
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
