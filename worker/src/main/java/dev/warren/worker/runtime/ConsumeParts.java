package dev.warren.worker.runtime;

import dev.warren.rabbit.Broker;
import dev.warren.rabbit.delay.DelayMover;
import dev.warren.worker.WorkerProperties;
import dev.warren.worker.consume.CeleryDelays;
import dev.warren.worker.consume.Consumers;
import dev.warren.worker.consume.DeliveryRenewals;
import dev.warren.worker.consume.WorkerQueues;
import dev.warren.worker.settle.UnsettledDeliveries;
import java.util.Optional;

/**
 * The parts that take messages from the broker and hold them.
 *
 * @param mover moves delayed tasks through the delay levels
 * @param celeryDelays declares Celery's delayed delivery, if the worker is configured to
 */
record ConsumeParts(
    WorkerQueues queues,
    Consumers consumers,
    UnsettledDeliveries unsettled,
    DeliveryRenewals renewals,
    DelayMover mover,
    Optional<CeleryDelays> celeryDelays) {

  static ConsumeParts assemble(WorkerContext context, SettlementParts settle, SlotParts slot) {
    Broker broker = context.broker();
    WorkerProperties properties = context.properties();
    WorkerQueues queues = new WorkerQueues(context.queues(), settle.shared()::isShared);
    UnsettledDeliveries unsettled = new UnsettledDeliveries(settle.replies()::deferredOf);
    DelayMover mover =
        new DelayMover(
            broker,
            context.clock(),
            properties.renewAfter(),
            slot.revocations()::isRevoked,
            unsettled::released);
    slot.revocations().onRevoked(mover::revoked);
    return new ConsumeParts(
        queues,
        new Consumers(broker, slot.slots(), unsettled, queues, properties.concurrency()),
        unsettled,
        new DeliveryRenewals(broker, properties.renewAfter()),
        mover,
        Optional.ofNullable(properties.celery().delayedDelivery())
            .map(type -> new CeleryDelays(broker, context.queueNames(), type)));
  }
}
