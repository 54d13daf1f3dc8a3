package dev.warren.worker.control;

import dev.warren.wire.SecretCalls;
import dev.warren.wire.TaskMessage;
import dev.warren.wire.WireFormat;
import dev.warren.wire.codec.WireMessage;
import dev.warren.worker.job.HeldTask;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Describes a task that a worker holds, like Celery's {@code Request.info}. Thread-safe. */
public record RequestInfo(WireFormat wire, SecretCalls secrets, String worker) {

  /** The maximum size in bytes of a message body whose arguments are included. */
  private static final int LARGEST = 10_000;

  /** The priority of all entries in a Celery worker's timer. */
  private static final int TIMERS_PRIORITY = 6;

  private static final double MILLIS = 1_000;

  Map<String, @Nullable Object> of(HeldTask delivery, @Nullable Instant begunAt) {
    return of(delivery.message(), delivery.queue(), delivery.isRedelivered(), begunAt);
  }

  /** A task that is not due yet: Celery's entry of {@code inspect scheduled}. */
  Map<String, @Nullable Object> scheduled(WireMessage message, @Nullable String queue) {
    Map<String, @Nullable Object> entry = new LinkedHashMap<>();
    entry.put("eta", text(message.headers().get("eta")));
    entry.put("priority", TIMERS_PRIORITY);
    entry.put("request", of(message, queue, false, null));
    return entry;
  }

  private Map<String, @Nullable Object> of(
      WireMessage message, @Nullable String queue, boolean redelivered, @Nullable Instant begun) {
    TaskMessage read = message.body().length <= LARGEST ? wire.readTask(message).value() : null;
    TaskMessage task = read == null ? null : secrets.hide(read);
    Map<String, @Nullable Object> info = new LinkedHashMap<>();
    String type = task == null ? text(message.headers().get("task")) : task.task();
    Object shadow = message.headers().get("shadow");
    info.put("id", task == null ? text(message.headers().get("id")) : task.id());
    info.put("name", shadow == null ? type : text(shadow));
    info.put("args", task == null ? List.of("...") : task.args());
    info.put("kwargs", task == null ? Map.of() : task.kwargs());
    info.put("type", type);
    info.put("hostname", worker);
    info.put("time_start", begun == null ? null : begun.toEpochMilli() / MILLIS);
    info.put("acknowledged", begun != null); // Celery's word for a task that has begun
    Map<String, @Nullable Object> from = new LinkedHashMap<>();
    from.put("exchange", "");
    from.put("routing_key", queue);
    from.put("priority", message.priority() == null ? 0 : message.priority());
    from.put("redelivered", redelivered);
    info.put("delivery_info", from);
    info.put("worker_pid", begun == null ? null : ProcessHandle.current().pid());
    return info;
  }

  private static @Nullable String text(@Nullable Object header) {
    return header == null ? null : header.toString();
  }
}
