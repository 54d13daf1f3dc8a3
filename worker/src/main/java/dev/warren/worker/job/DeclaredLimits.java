package dev.warren.worker.job;

import dev.warren.WarrenException.EncodingException;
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
import dev.warren.worker.outcome.Outcome;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/**
 * The limits that a task's code declares, and what an engine and a caller are told of them.
 *
 * @param needed the turn that the task's decoded arguments give
 */
record DeclaredLimits(TaskMessage task, TurnRule rule, Turn needed) {

  DeclaredLimits(TaskMessage task, TurnRule rule, Payloads payloads) {
    this(task, rule, rule.of(task.args(), task.kwargs(), value -> opened(value, payloads)));
  }

  /**
   * Returns why an engine could not continue the task; null if it can.
   *
   * @param arrived the task as it came; for a chord's callback, the chord
   */
  @Nullable String obstacle(TaskMessage arrived) {
    if (TurnRule.isNegative(rule.costArgument(task.args(), task.kwargs()))) {
      return "its cost '%s' is negative; pass 0 or more".formatted(rule.cost());
    }
    if (ChunkMessage.is(task.task())) {
      return "a chunk of a map cannot wait for them item by item; enqueue the items as stored tasks";
    }
    if (task.canvas().isFollowed() || !task.task().equals(arrived.task())) {
      return "a direct task with followers, or the callback of a chord, cannot wait for them; enqueue it as a stored task";
    }
    return task.headers().containsKey(RetryBudget.EARLIER_ATTEMPTS)
        ? "the replacement of a stored task cannot wait for them; enqueue it instead"
        : null;
  }

  Outcome refusal(String why) {
    return Outcome.limitNotHeld(reason(why), null);
  }

  /** Returns the failure at which a store gives its task these limits. */
  Outcome demand() {
    return Outcome.limitNotHeld(
        reason("they do not fit beside the limits of its call"),
        TurnNote.demanding(rule.of(task.args(), task.kwargs())));
  }

  private String reason(String why) {
    return "the task declares the limits %s, but %s".formatted(needed.limits(), why);
  }

  /** Returns the headers with which the intake stores a direct task. */
  Map<String, Object> headers(String queue) {
    ObjectNode options = JsonMapper.shared().createObjectNode();
    needed.limits().forEach(options.putArray("limits")::add);
    if (!needed.key().isEmpty()) {
      options.put("key", needed.key());
    }
    return Map.of(IntakeFormat.QUEUE, queue, IntakeFormat.OPTIONS, options.toString());
  }

  TaskReport waits() {
    TaskError why =
        new TaskError(Turn.NEEDED, "it waits in the store for " + needed.limits(), null);
    return new TaskReport(TaskStatus.RETRY, null, why, null);
  }

  /** The engine may have no codec, so it cannot take the key from an encoded argument. */
  private static JsonNode opened(JsonNode argument, Payloads payloads) {
    try {
      return payloads.unwrap(argument);
    } catch (EncodingException e) { // the engine refuses the call
      return argument;
    }
  }
}
