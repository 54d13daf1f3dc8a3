package dev.warren.worker.runtime;

import dev.warren.worker.consume.DeliveryRenewals;
import dev.warren.worker.event.TaskEvents;
import dev.warren.worker.settle.Chords;
import dev.warren.worker.settle.Continuations;
import dev.warren.worker.settle.Replies;
import dev.warren.worker.settle.Republisher;
import dev.warren.worker.settle.Settlement;
import dev.warren.worker.settle.SharedQueues;
import java.util.Set;

/**
 * The parts that settle deliveries.
 *
 * @param replies sends replies to callers
 * @param republisher republishes messages
 * @param shared the queues that Celery's workers consume, too
 */
record SettlementParts(
    Replies replies,
    Republisher republisher,
    Settlement settlement,
    Continuations continuations,
    Chords chords,
    SharedQueues shared,
    DeliveryRenewals renewals) {

  static SettlementParts assemble(WorkerContext context, TaskEvents events) {
    Replies replies =
        new Replies(
            context.broker(),
            context.wire(),
            context.queueNames(),
            context.worker(),
            context.timer());
    SharedQueues shared =
        new SharedQueues(context.broker(), context.properties().celery().sharedQueues());
    Republisher republisher = new Republisher(context.broker(), context.timer(), shared);
    Continuations continuations =
        new Continuations(
            context.broker(),
            context.wire(),
            replies,
            Set.copyOf(context.queueNames()),
            shared,
            context.telemetry(),
            context.timer(),
            context.properties().celery().inheritPriority());
    Settlement settlement =
        new Settlement(
            context.wire(),
            republisher,
            replies,
            continuations,
            context.properties(),
            context.clock(),
            events);
    Chords chords = new Chords(context.broker(), context.wire(), settlement, republisher, replies);
    return new SettlementParts(
        replies,
        republisher,
        settlement,
        continuations,
        chords,
        shared,
        new DeliveryRenewals(context.broker(), context.properties().renewAfter()));
  }
}
