package dev.warren.worker.runtime;

import dev.warren.rabbit.Broker;
import dev.warren.rabbit.delay.DelayMover;
import dev.warren.worker.WorkerProperties;
import dev.warren.worker.claim.ClaimParts;
import dev.warren.worker.claim.StoreSource;
import dev.warren.worker.consume.CeleryDelays;
import dev.warren.worker.consume.Consumers;
import dev.warren.worker.consume.DeliveryRenewals;
import dev.warren.worker.consume.WorkerQueues;
import dev.warren.worker.event.TaskEvents;
import dev.warren.worker.settle.UnsettledDeliveries;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The parts that take messages from the broker and hold them.
 *
 * @param mover moves delayed tasks through the delay levels
 * @param celeryDelays declares Celery's delayed delivery, if the worker is configured to
 * @param stored takes stored tasks from their store, if they pass no broker
 */
record ConsumeParts(
    WorkerQueues queues,
    Consumers consumers,
    UnsettledDeliveries unsettled,
    DeliveryRenewals renewals,
    DelayMover mover,
    Optional<CeleryDelays> celeryDelays,
    Optional<StoreSource> stored) {

  private static final Logger log = LoggerFactory.getLogger(ConsumeParts.class);

  static ConsumeParts assemble(
      WorkerContext context, SettlementParts settle, SlotParts slot, TaskEvents events) {
    Broker broker = context.broker();
    WorkerProperties properties = context.properties();
    WorkerQueues queues = new WorkerQueues(context.queues(), settle.shared()::isShared);
    UnsettledDeliveries unsettled = new UnsettledDeliveries();
    DelayMover mover =
        new DelayMover(
            broker,
            context.clock(),
            properties.renewAfter(),
            slot.jobs().revocations()::isRevoked,
            unsettled::released);
    slot.jobs().revocations().onRevoked(mover::revoked);
    ClaimParts claims =
        new ClaimParts(
            new ClaimParts.Context(
                properties, context.telemetry(), context.timer(), context.clock()),
            queues,
            slot.jobs(),
            slot.limit(),
            slot.claims(),
            new ClaimParts.Settling(unsettled, settle.continuations(), settle.settlement().signs()),
            slot.reports(),
            events);
    return new ConsumeParts(
        queues,
        new Consumers(broker, slot.slots(), unsettled, queues, properties.concurrency()),
        unsettled,
        settle.renewals(),
        mover,
        celeryDelays(context),
        Optional.ofNullable(broker.claimers()).map(engines -> new StoreSource(engines, claims)));
  }

  /** Takes no more stored tasks, and returns how many it has given back unrun. */
  int stopClaiming() {
    return stored.map(StoreSource::stop).orElse(0);
  }

  private static Optional<CeleryDelays> celeryDelays(WorkerContext context) {
    String type = context.properties().celery().delayedDelivery();
    if (type != null && context.broker().inProcess() != null) {
      log.warn(
          "warren.worker.celery.delayed-delivery has no effect, because no Celery client can reach a broker in this process; remove the setting, or use RabbitMQ");
      return Optional.empty();
    }
    return Optional.ofNullable(type)
        .map(queues -> new CeleryDelays(context.broker(), context.queueNames(), queues));
  }
}
