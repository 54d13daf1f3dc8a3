package dev.warren.client.stored;

import dev.warren.Schedules;
import dev.warren.Signal;
import dev.warren.StoredMap;
import dev.warren.TaskCall;
import dev.warren.Workflows;
import dev.warren.client.submit.Messages;
import dev.warren.process.WorkerObjects;
import dev.warren.wire.CallEncoder;
import dev.warren.wire.IntakeFormat;
import dev.warren.wire.SharedValues;
import dev.warren.wire.TaskIds;
import dev.warren.wire.TaskMessage;
import dev.warren.wire.TraceHeaders;
import dev.warren.wire.TurnRule;
import dev.warren.wire.WireFormat;
import dev.warren.wire.codec.CheckedValue;
import dev.warren.wire.codec.StyledValue;
import dev.warren.wire.codec.StyledValue.Style;
import dev.warren.wire.step.PlanFormat;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** Writes calls as entries of the intake. Thread-safe. */
public final class EntryWriter {

  private final WireFormat wire;
  private final IntakeFormat format;
  private final String defaultQueue;

  public EntryWriter(WireFormat wire, String defaultQueue) {
    this.wire = wire;
    this.format = wire.intake();
    this.defaultQueue = defaultQueue;
  }

  /** As {@link Intake#write}. */
  public Intake.Entry write(TaskCall<?> call, @Nullable String traceParent) {
    boolean isCompared =
        call.id() != null
            || call.idempotencyKey() != null
            || (call.storedOptions().get("unique") instanceof Map<?, ?> unique
                && !unique.containsKey("key"));
    return write(id(call), submitted(call), traceParent, isCompared);
  }

  /** Starts the countdown of a call, because its entry may wait long for an engine. */
  private TaskCall<?> submitted(TaskCall<?> call) {
    Instant eta = wire.clock().eta(call);
    return eta == null ? call : call.notBefore(eta);
  }

  /**
   * Returns the task, the queue and the options of a map, as the REST API takes those of a call.
   */
  Map<String, Object> head(UUID id, TaskCall<?> given, @Nullable String traceParent) {
    WorkerObjects.requireReceiver(given.task());
    TaskCall<?> call = submitted(given);
    String queue = queue(call, defaultQueue);
    TaskMessage bare = TaskMessage.of(id.toString(), call.task().name(), List.of(), Map.of());
    Map<String, Object> head =
        format.call(
            Messages.timed(bare, call, call.eta()).withHeaders(Messages.headers(call)),
            queue,
            options(id, call, queue));
    if (traceParent != null) {
      head.put(TraceHeaders.PARENT, traceParent);
    }
    return head;
  }

  /** Writes the call of a step, which has an id but is never sent twice. */
  public Intake.Entry writeChild(UUID id, TaskCall<?> call, @Nullable String traceParent) {
    return write(id, call, traceParent, false);
  }

  /**
   * @param isCompared whether the engine compares the arguments with those of an earlier call
   */
  private Intake.Entry write(
      UUID id, TaskCall<?> call, @Nullable String traceParent, boolean isCompared) {
    String queue = queue(call, defaultQueue);
    byte[] entry =
        format.entry(
            id, message(id, call, traceParent, isCompared), queue, options(id, call, queue));
    SharedValues.keepFor(entry, wire.payloads());
    return new Intake.Entry(id, entry);
  }

  /** A workflow has the queue of its first call, unless it names one: the default may not exist. */
  private static String queue(TaskCall<?> call, String byDefault) {
    return call.queue() != null
        ? call.queue()
        : stages(call).stream()
            .flatMap(stage -> stage.calls().stream())
            .findFirst()
            .map(first -> queue(first, byDefault))
            .orElse(byDefault);
  }

  static List<Workflows.Stage> stages(TaskCall<?> call) {
    return PlanFormat.is(call.task().name()) || call.task().name().equals(Schedules.TASK)
        ? call.args().stream()
            .filter(Workflows.Stage.class::isInstance)
            .map(Workflows.Stage.class::cast)
            .toList()
        : List.of();
  }

  /** Returns a stage as {@link PlanFormat} has it. */
  private Map<String, Object> stage(
      UUID id, Workflows.Stage stage, String byDefault, boolean isCompared) {
    List<Map<String, Object>> calls = new ArrayList<>();
    for (TaskCall<?> call : stage.calls()) {
      if (call.id() != null || call.idempotencyKey() != null) {
        throw new IllegalArgumentException(
            "%s gets its id from its workflow; give the id or the idempotency key to Workflows.call(…)"
                .formatted(call.task()));
      }
      String queue = queue(call, byDefault);
      calls.add(format.call(message(id, call, null, isCompared), queue, options(id, call, queue)));
    }
    Map<String, Object> members = new LinkedHashMap<>();
    members.put(stage.isGroup() ? "calls" : "call", stage.isGroup() ? calls : calls.get(0));
    members.put("takes", stage.takesResult());
    if (stage.within() != null) {
      members.put("within", Math.max(1, stage.within().toMillis()));
    }
    return members;
  }

  private Map<String, Object> options(UUID id, TaskCall<?> call, String queue) {
    if (!call.callbacks().isEmpty()) {
      throw new IllegalArgumentException(
          "a stored task outlives this process, so the call of %s cannot have callbacks; use result(id)"
              .formatted(call.task()));
    }

    Map<String, Object> options = storedOptions(call);
    if (call.countdown() != null) { // the engine starts it when the call has its turn
      options.put("countdown", IntakeFormat.seconds(call.countdown()));
    }
    TaskCall<?> followUp = call.followUp();
    if (followUp != null) {
      options.put(
          "onFailure",
          format.call(
              message(id, followUp, null, false),
              Objects.requireNonNullElse(followUp.queue(), queue),
              storedOptions(followUp)));
    }
    return options;
  }

  private Map<String, Object> storedOptions(TaskCall<?> call) {
    Map<String, Object> options = new LinkedHashMap<>(call.storedOptions());
    Object argument = call.keyArgument();
    Object hinted = argument == null ? null : CheckedValue.ofResult(argument, call.keyType());
    String key =
        hinted == null
            ? ""
            : TurnRule.key(wire.mapper().valueToTree(StyledValue.of(hinted, Style.ZONES)));
    if (!key.isEmpty()) {
      options.putIfAbsent("key", key);
    }
    return options;
  }

  /** The engine refuses NaN. Only a typed task is sure to read the string as a number again. */
  private static List<? extends @Nullable Object> args(TaskCall<?> call) {
    return call.task().isTyped()
        ? Messages.args(call).stream()
            .<@Nullable Object>map(value -> StyledValue.of(value, Style.STRICT_NUMBERS))
            .toList()
        : Messages.args(call);
  }

  private TaskMessage compared(TaskMessage task) {
    Map<String, @Nullable Object> kwargs = new LinkedHashMap<>(task.kwargs());
    kwargs.replaceAll((name, value) -> wire.compared(value));
    return task.calling(
        task.task(), task.args().stream().<@Nullable Object>map(wire::compared).toList(), kwargs);
  }

  private TaskMessage message(
      UUID id, TaskCall<?> call, @Nullable String traceParent, boolean isCompared) {
    WorkerObjects.requireReceiver(call.task());
    Map<String, @Nullable Object> headers = Messages.headers(call);
    if (traceParent != null) {
      headers.putIfAbsent(TraceHeaders.PARENT, traceParent);
    }
    TaskMessage plain =
        TaskMessage.of(id.toString(), call.task().name(), args(call), Messages.kwargs(call));
    boolean isCarrier = Set.of(Signal.TASK, Schedules.TASK).contains(call.task().name());
    String byDefault =
        isCarrier ? defaultQueue : Objects.requireNonNullElse(call.queue(), defaultQueue);
    List<Map<String, Object>> plan =
        stages(call).stream().map(stage -> stage(id, stage, byDefault, isCompared)).toList();
    // The engine reads a plan, so only the arguments of its calls are encoded.
    TaskMessage encoded =
        plan.isEmpty() && !isCarrier
            ? CallEncoder.encode(isCompared ? compared(plain) : plain, wire.payloads(), true)
            : plain.calling(
                plain.task(),
                plan,
                isCarrier || call.kwargs().containsKey(StoredMap.AWAITED)
                    ? call.kwargs()
                    : Map.of());
    return Messages.timed(encoded, call, call.eta()).withHeaders(headers);
  }

  private static UUID id(TaskCall<?> call) {
    if (call.idempotencyKey() != null) {
      return CallIds.ofKey(call.task().name(), call.idempotencyKey());
    }
    return Objects.requireNonNullElseGet(
        call.id(), () -> TaskIds.at(System.currentTimeMillis(), 7));
  }
}
