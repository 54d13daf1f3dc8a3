package dev.warren.client.stored;

import dev.warren.TaskCall;
import dev.warren.client.submit.Messages;
import dev.warren.schedule.Hash;
import dev.warren.wire.CallEncoder;
import dev.warren.wire.IntakeFormat;
import dev.warren.wire.Payloads;
import dev.warren.wire.TaskIds;
import dev.warren.wire.TaskMessage;
import dev.warren.wire.TraceHeaders;
import dev.warren.wire.WireFormat;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** Writes calls as entries of the intake. Thread-safe. */
public final class EntryWriter {

  /** The namespace of the ids that idempotency keys give. Stored tasks depend on it. */
  private static final UUID KEYS = UUID.fromString("8a7d3c52-0f1e-4b6a-9d44-5e2c71b0a9f3");

  private final IntakeFormat format;
  private final Payloads payloads;
  private final String defaultQueue;

  public EntryWriter(WireFormat wire, String defaultQueue) {
    this.format = wire.intake();
    this.payloads = wire.payloads();
    this.defaultQueue = defaultQueue;
  }

  /** As {@link Intake#write}. */
  public Intake.Entry write(TaskCall<?> call, @Nullable String traceParent) {
    if (!call.callbacks().isEmpty()) {
      throw new IllegalArgumentException(
          "a stored task outlives this process, so the call of %s cannot have callbacks; use result(id)"
              .formatted(call.task()));
    }

    UUID id = id(call);
    String queue = Objects.requireNonNullElse(call.queue(), defaultQueue);
    Map<String, Object> options = new LinkedHashMap<>(call.storedOptions());
    TaskCall<?> followUp = call.followUp();
    if (followUp != null) {
      options.put(
          "onFailure",
          format.call(
              message(id, followUp, null),
              Objects.requireNonNullElse(followUp.queue(), queue),
              followUp.storedOptions()));
    }
    return new Intake.Entry(id, format.entry(id, message(id, call, traceParent), queue, options));
  }

  private TaskMessage message(UUID id, TaskCall<?> call, @Nullable String traceParent) {
    Map<String, @Nullable Object> headers = Messages.headers(call);
    if (traceParent != null) {
      headers.putIfAbsent(TraceHeaders.PARENT, traceParent);
    }
    TaskMessage plain =
        TaskMessage.of(id.toString(), call.task().name(), call.args(), call.kwargs());
    return Messages.timed(CallEncoder.encode(plain, payloads, true), call).withHeaders(headers);
  }

  private static UUID id(TaskCall<?> call) {
    if (call.idempotencyKey() != null) {
      return Hash.uuid(KEYS, call.task().name() + "\n" + call.idempotencyKey());
    }
    return Objects.requireNonNullElseGet(
        call.id(), () -> TaskIds.at(System.currentTimeMillis(), 7));
  }
}
