package dev.warren.worker.slot;

import dev.warren.wire.TaskMessage;
import dev.warren.worker.execute.Outcome;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * A decision about a delivery that has a slot: {@link AdmissionPolicy} makes it, {@link SlotPool}
 * carries it out.
 *
 * @param task the task in the message; null if the decision came before it was read
 * @param outcome for SETTLE: the outcome of the task
 * @param until for DEFER: when the task returns
 * @param reason for DEAD_LETTER: a code
 * @param detail for DEAD_LETTER: a text for operators
 */
public record AdmissionDecision(
    Kind kind,
    @Nullable TaskMessage task,
    @Nullable Outcome outcome,
    @Nullable Instant until,
    String reason,
    String detail) {

  /** What to do. */
  enum Kind {
    /** Run the task. */
    RUN,
    /** End the task without a run. */
    SETTLE,
    /** Dead-letter the task and answer its caller: its workers were lost too often. */
    SETTLE_LOST,
    /** Hand the task to the broker until its timestamp. */
    DEFER,
    /** Requeue the task with its new count of lost attempts. */
    REQUEUE_LOST,
    /** Forward the message to the queue that was full. */
    FORWARD,
    /** Dead-letter the message. */
    DEAD_LETTER,
    /** Do nothing: the broker redelivers the message. */
    ABANDON
  }

  static AdmissionDecision of(Kind kind) {
    return new AdmissionDecision(kind, null, null, null, "", "");
  }

  static AdmissionDecision of(Kind kind, TaskMessage task) {
    return new AdmissionDecision(kind, task, null, null, "", "");
  }

  static AdmissionDecision settle(TaskMessage task, Outcome outcome) {
    return new AdmissionDecision(Kind.SETTLE, task, outcome, null, "", "");
  }

  static AdmissionDecision defer(TaskMessage task, Instant until) {
    return new AdmissionDecision(Kind.DEFER, task, null, until, "", "");
  }

  static AdmissionDecision deadLetter(String reason, String detail) {
    return new AdmissionDecision(Kind.DEAD_LETTER, null, null, null, reason, detail);
  }
}
