package dev.warren.worker.slot;

import dev.warren.wire.TaskMessage;
import dev.warren.wire.WireFormat;
import dev.warren.wire.codec.Decoded;
import dev.warren.worker.execute.Outcome;
import dev.warren.worker.settle.ContinuationPublisher;
import dev.warren.worker.settle.Delivery;
import dev.warren.worker.settle.DeliveryHistory;
import java.time.Clock;
import java.time.Instant;

/**
 * Decides what a slot does with a delivery. Changes nothing, calls no broker, never blocks.
 * Thread-safe.
 *
 * <p>The gates apply in this order; the first that closes decides:
 *
 * <ul>
 *   <li>A1: the delivery's channel has ended: abandon it.
 *   <li>A2: the broker dead-lettered the message, but not because its queue was full or its task
 *       expired: dead-letter it.
 *   <li>A3: the message was redelivered, and its task may be lost once more: requeue it, counted.
 *   <li>A4: the message is on its way to another queue, which was full: forward it.
 *   <li>A5: the message cannot be read: dead-letter it.
 *   <li>A6: the task has expired: settle it.
 *   <li>A7: the task was revoked: settle it.
 *   <li>A8: the task's {@code eta} is in the future: defer it.
 *   <li>A9: the task lost too many workers: settle it as lost.
 * </ul>
 *
 * <p>An admitted task still needs the reservations that {@link TaskRunner} makes.
 */
public final class AdmissionPolicy {

  private final WireFormat wire;
  private final Revocations revocations;
  private final LostAttempts lostAttempts;
  private final Clock clock;

  public AdmissionPolicy(
      WireFormat wire, Revocations revocations, LostAttempts lostAttempts, Clock clock) {
    this.wire = wire;
    this.revocations = revocations;
    this.lostAttempts = lostAttempts;
    this.clock = clock;
  }

  AdmissionDecision admit(Delivery delivery) {
    if (!delivery.isOpen()) { // A1
      return AdmissionDecision.of(AdmissionDecision.Kind.ABANDON);
    }
    DeliveryHistory history = delivery.history();
    String death = history.deadLetterReason();
    if (death != null && !death.equals("maxlen") && !history.hasExpired()) { // A2
      return AdmissionDecision.deadLetter(
          death, "the broker dead-lettered it from '" + delivery.queue() + "'");
    }
    if (lostAttempts.mayRunAgain(delivery)) { // A3
      return AdmissionDecision.of(AdmissionDecision.Kind.REQUEUE_LOST);
    }
    if (ContinuationPublisher.target(delivery) != null) { // A4
      return AdmissionDecision.of(AdmissionDecision.Kind.FORWARD);
    }
    Decoded<TaskMessage> decoded = wire.readTask(delivery.message());
    TaskMessage task = decoded.value();
    if (task == null) { // A5
      Decoded.Reason reason = decoded.reason();
      return AdmissionDecision.deadLetter(
          reason == null ? "unknown" : reason.code(), String.valueOf(decoded.detail()));
    }
    return admit(delivery, task.deliveredAs(delivery.requestProperties()));
  }

  private AdmissionDecision admit(Delivery delivery, TaskMessage task) {
    Instant now = clock.instant();
    Instant expires = task.expires();
    if (delivery.history().hasExpired() || expires != null && !now.isBefore(expires)) { // A6
      return AdmissionDecision.settle(task, Outcome.expired());
    }
    if (revocations.isRevoked(task) || delivery.history().isRevoked()) { // A7
      return AdmissionDecision.settle(task, Outcome.revoked());
    }
    Instant eta = task.eta();
    if (eta != null && now.isBefore(eta)) { // A8
      return AdmissionDecision.defer(task, eta);
    }
    return lostAttempts.isTooOften(delivery) // A9
        ? AdmissionDecision.of(AdmissionDecision.Kind.SETTLE_LOST, asLastRun(delivery, task))
        : AdmissionDecision.of(AdmissionDecision.Kind.RUN, task);
  }

  /** The record of a start counts the loss of that very attempt, and not of an earlier one. */
  private static TaskMessage asLastRun(Delivery delivery, TaskMessage task) {
    return delivery.isExcused()
            || delivery.history().isFromRunningQueue()
            || delivery.recordedIn() != null
        ? task.withLostAttempts(task.lostAttempts() - 1)
        : task;
  }
}
