package dev.warren.event;

import dev.warren.WarrenSettings;
import dev.warren.logging.HostName;
import dev.warren.transport.ControlBus;
import dev.warren.wire.TaskMessage;
import dev.warren.wire.WireFormat;
import dev.warren.wire.celery.LamportClock;
import dev.warren.wire.celery.PythonText;
import dev.warren.wire.codec.WireMessage;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Sends Celery's event {@code task-sent} for each task of a client, if its settings say so.
 * Thread-safe; never blocks, never throws.
 *
 * @see <a href="https://docs.celeryq.dev/en/stable/userguide/monitoring.html#task-sent">Celery's
 *     event</a>
 */
public final class SentEvents implements AutoCloseable {

  private static final int LONGEST = 1_000;
  private static final double MILLIS = 1_000;
  private static final String ARGS = "argsrepr";
  private static final String KWARGS = "kwargsrepr";

  private final @Nullable EventSender sender;

  /**
   * @param outlet asked only if the settings want events
   */
  public SentEvents(
      WarrenSettings settings, WireFormat wire, Supplier<ControlBus.EventOutlet> outlet) {
    if (settings.events().sent()) {
      String client = "gen%d@%s".formatted(ProcessHandle.current().pid(), HostName.get());
      this.sender = new EventSender(outlet.get(), wire.mapper(), client, new LamportClock(), null);
      sender.start();
    } else {
      this.sender = null;
    }
  }

  /**
   * Adds the arguments as texts, as Celery's clients do. Without events, the task stays as it is.
   */
  public TaskMessage describe(TaskMessage task) {
    if (sender == null) {
      return task;
    }
    Map<String, @Nullable Object> headers = new LinkedHashMap<>(task.headers());
    headers.put(ARGS, PythonText.tuple(task.args(), LONGEST));
    headers.put(KWARGS, PythonText.of(task.kwargs(), LONGEST));
    return task.withHeaders(headers);
  }

  /**
   * Reports a task that the broker has accepted.
   *
   * @param ago when it was published first: before all events of its worker
   */
  public void sent(String queue, WireMessage task, Duration ago) {
    if (sender == null) {
      return;
    }
    Map<String, @Nullable Object> headers = task.headers();
    Map<String, @Nullable Object> fields = new LinkedHashMap<>();
    fields.put("timestamp", Instant.now().minus(ago).toEpochMilli() / MILLIS);
    fields.put("uuid", headers.get("id"));
    fields.put("name", headers.get("task"));
    fields.put("args", headers.get(ARGS));
    fields.put("kwargs", headers.get(KWARGS));
    fields.put("root_id", headers.get("root_id"));
    fields.put("parent_id", headers.get("parent_id"));
    fields.put("retries", headers.getOrDefault("retries", 0));
    fields.put("eta", headers.get("eta"));
    fields.put("expires", headers.get("expires"));
    fields.put("queue", queue);
    fields.put("exchange", "");
    fields.put("routing_key", queue);
    sender.ofTask("task-sent", fields);
  }

  /** Sends the waiting events. Takes 2 s at most. */
  @Override
  public void close() {
    if (sender != null) {
      sender.close();
    }
  }
}
