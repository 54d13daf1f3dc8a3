package dev.warren.worker.settle;

import dev.warren.WarrenException.EncodingException;
import dev.warren.rabbit.Broker;
import dev.warren.rabbit.publish.PublishOutcome;
import dev.warren.wire.ChunkMessage;
import dev.warren.wire.IntakeFormat;
import dev.warren.wire.Payloads;
import dev.warren.wire.RetryBudget;
import dev.warren.wire.TaskError;
import dev.warren.wire.TaskMessage;
import dev.warren.wire.TaskStatus;
import dev.warren.wire.Turn;
import dev.warren.wire.TurnNote;
import dev.warren.wire.TurnRule;
import dev.warren.wire.WireFormat;
import dev.warren.worker.execute.Outcome;
import java.time.Duration;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/**
 * Keeps a task from running without the limits that its code declares. Thread-safe.
 *
 * <ul>
 *   <li>A stored task goes back to its store, which did not know of them yet.
 *   <li>A direct task goes to the intake, and the engine sends its reply to the caller.
 *   <li>A task that an engine could not continue fails with the reason.
 * </ul>
 */
public final class DeclaredLimits {

  /** Callers take a silent task for lost, unless they are told how long it may wait. */
  private static final Duration LONGEST_WAIT = Duration.ofDays(7);

  private static final String NOT_FOR_CHUNKS =
      "a chunk of a map cannot wait for them item by item; enqueue the items as stored tasks";

  private final Broker broker;
  private final Payloads payloads;
  private final Replies replies;
  private final Republisher republisher;
  private final Settlement settlement;

  public DeclaredLimits(
      Broker broker,
      Payloads payloads,
      Replies replies,
      Republisher republisher,
      Settlement settlement) {
    this.broker = broker;
    this.payloads = payloads;
    this.replies = replies;
    this.republisher = republisher;
    this.settlement = settlement;
  }

  /**
   * Returns whether a task may run. If not, its delivery is taken care of.
   *
   * @param task what would run: for a chord, its callback
   */
  public boolean areHeld(Delivery delivery, TaskMessage task, @Nullable TurnRule rule) {
    if (rule == null || rule.limits().isEmpty()) {
      return true; // a key alone asks for fairness, which is not worth a detour
    }
    Turn needed = rule.of(task.args(), task.kwargs());
    if (Turn.read(delivery.message().headers().get(Turn.HEADER)).covers(needed)) {
      return true;
    }
    String obstacle = obstacle(delivery, task);
    if (obstacle != null) {
      refuse(delivery, task, needed, obstacle);
    } else if (String.valueOf(task.replyTo()).startsWith(WireFormat.STORE_REPLIES)) {
      Outcome outcome = demand(needed);
      delivery.willComeAgain();
      delivery.ackAfter(
          replies.end(delivery, task, TaskReport.of(TaskStatus.FAILURE, outcome, null)));
    } else {
      forward(delivery, task, rule.of(task.args(), task.kwargs(), this::opened));
    }
    return false;
  }

  /**
   * As {@link #areHeld}, for a task that was claimed from its store. Returns null if it may run.
   */
  public static @Nullable Outcome refusalOfStored(
      TaskMessage task, @Nullable TurnRule rule, Turn held) {
    Turn needed =
        rule == null || rule.limits().isEmpty() ? null : rule.of(task.args(), task.kwargs());
    if (needed == null || held.covers(needed)) {
      return null;
    }
    return ChunkMessage.is(task.task())
        ? Outcome.limitNotHeld(reason(needed, NOT_FOR_CHUNKS), null)
        : demand(needed);
  }

  private static Outcome demand(Turn needed) {
    return Outcome.limitNotHeld(
        reason(needed, "they do not fit beside the limits of its call"),
        TurnNote.demanding(needed));
  }

  /** The engine may have no codec, so it cannot take the key from an encoded argument. */
  private JsonNode opened(JsonNode argument) {
    try {
      return payloads.unwrap(argument);
    } catch (EncodingException e) { // the engine refuses the call
      return argument;
    }
  }

  private static @Nullable String obstacle(Delivery delivery, TaskMessage task) {
    if (ChunkMessage.is(task.task())) {
      return NOT_FOR_CHUNKS;
    }
    if (task.canvas().isFollowed()
        || !task.task().equals(WireFormat.taskName(delivery.message()))) {
      return "a direct task with followers, or the callback of a chord, cannot wait for them; enqueue it as a stored task";
    }
    if (task.headers().containsKey(RetryBudget.EARLIER_ATTEMPTS)) {
      return "the replacement of a stored task cannot wait for them; enqueue it instead";
    }
    return delivery.canBeCopied() ? null : "its headers are too large to hand it to the engine";
  }

  private static String reason(Turn needed, String why) {
    return "the task declares the limits %s, but %s".formatted(needed.limits(), why);
  }

  private void refuse(Delivery delivery, TaskMessage task, Turn needed, String why) {
    settlement.settle(delivery, task, Outcome.limitNotHeld(reason(needed, why), null), null);
  }

  private void forward(Delivery delivery, TaskMessage task, Turn needed) {
    ObjectNode options = JsonMapper.shared().createObjectNode();
    needed.limits().forEach(options.putArray("limits")::add);
    if (!needed.key().isEmpty()) {
      options.put("key", needed.key());
    }
    Map<String, Object> headers =
        Map.of(IntakeFormat.QUEUE, delivery.queue(), IntakeFormat.OPTIONS, options.toString());
    TaskReport waits =
        new TaskReport(
                TaskStatus.RETRY,
                null,
                new TaskError(Turn.NEEDED, "it waits in the store for " + needed.limits(), null),
                null)
            .dueAt(broker.clock().instant().plus(LONGEST_WAIT));
    String intake = broker.settings().intake();
    var _ =
        replies
            .announceConfirmed(delivery, task, waits)
            .thenCompose(told ->
                broker
                    .publisher()
                    .publish(intake, delivery.copy(headers), delivery.message().body()))
            .whenComplete((outcome, failure) -> {
              if (outcome == PublishOutcome.ACCEPTED) {
                delivery.willComeAgain();
                delivery.ack();
              } else if (outcome == PublishOutcome.UNROUTABLE) {
                refuse(
                    delivery,
                    task,
                    needed,
                    broker.inProcess() != null
                        ? "this process has no engine; use warren-spring-boot-starter, or remove the limits"
                        : "no engine has ever consumed '%s'; start one".formatted(intake));
              } else {
                republisher.requeueLater(delivery);
              }
            });
  }
}
