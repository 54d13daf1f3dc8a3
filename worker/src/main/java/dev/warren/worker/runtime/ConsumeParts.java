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
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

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

  private static final Logger log = LoggerFactory.getLogger(ConsumeParts.class);

  static ConsumeParts assemble(WorkerContext context, SettlementParts settle, SlotParts slot) {
    Broker broker = context.broker();
    WorkerProperties properties = context.properties();
    WorkerQueues queues = new WorkerQueues(context.queues(), settle.shared()::isShared);
    UnsettledDeliveries unsettled = new UnsettledDeliveries();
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
        settle.renewals(),
        mover,
        celeryDelays(context));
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
