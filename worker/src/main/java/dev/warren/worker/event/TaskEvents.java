package dev.warren.worker.event;

import dev.warren.collection.BoundedMaps;
import dev.warren.wire.TaskError;
import dev.warren.wire.TaskMessage;
import dev.warren.wire.celery.PythonText;
import dev.warren.worker.outcome.Outcome;
import dev.warren.worker.telemetry.WorkerTelemetry;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Sends the events of tasks while they are enabled. Always counts the tasks that have begun.
 * Thread-safe; never blocks, never throws.
 */
public final class TaskEvents {

  /**
   * The maximum length of arguments, results and exceptions; a trace may have twice as many
   * characters.
   */
  private static final int LONGEST = 1_000;

  private static final int MOST_RECEIVED = 10_000;
  private static final double NANOS_OF_A_SECOND = 1e9;

  private final BiConsumer<String, Map<String, @Nullable Object>> events;
  private final Clock clock;
  private final WorkerTelemetry telemetry;
  private final Map<String, LongAdder> begun = new ConcurrentHashMap<>();
  private final QueueTotals totals = new QueueTotals();

  /** Ids of tasks with a {@code task-received} event: a waiting task is checked repeatedly. */
  private final Set<String> received =
      Collections.synchronizedSet(Collections.newSetFromMap(BoundedMaps.fifo(MOST_RECEIVED)));

  private volatile boolean enabled;

  /**
   * @param events gets the type and the fields of each event
   * @param enabled whether events are enabled at the start
   * @param telemetry receives the same, whether or not events are enabled
   */
  public TaskEvents(
      BiConsumer<String, Map<String, @Nullable Object>> events,
      Clock clock,
      boolean enabled,
      WorkerTelemetry telemetry) {
    this.events = events;
    this.clock = clock;
    this.telemetry = telemetry;
    this.enabled = enabled;
  }

  /**
   * Enables or disables events.
   *
   * @return whether this changed the state
   */
  public synchronized boolean enable(boolean enable) {
    boolean isChange = enabled != enable;
    enabled = enable;
    return isChange;
  }

  public boolean isEnabled() {
    return enabled;
  }

  /** How many tasks of each name have begun. */
  public Map<String, Long> begun() {
    Map<String, Long> counts = new TreeMap<>();
    begun.forEach((name, count) -> counts.put(name, count.sum()));
    return counts;
  }

  /** How many tasks have begun. */
  public long processed() {
    return begun.values().stream().mapToLong(LongAdder::sum).sum();
  }

  /** How many attempts have ended, and how long they ran, by queue. */
  public QueueTotals totals() {
    return totals;
  }

  /**
   * Records that the worker has received a task, which has not begun.
   *
   * @param headers the headers of the task's message
   */
  public void received(
      String queue, TaskMessage task, Map<String, ? extends @Nullable Object> headers) {
    if (!enabled || !received.add(task.id())) {
      return;
    }
    Map<String, @Nullable Object> fields = of(task.id());
    fields.put("name", headers.get("shadow") instanceof String shadow ? shadow : task.task());
    fields.put(
        "args",
        headers.get("argsrepr") instanceof String args
            ? PythonText.cut(args, LONGEST)
            : PythonText.tuple(task.args(), LONGEST));
    fields.put(
        "kwargs",
        headers.get("kwargsrepr") instanceof String kwargs
            ? PythonText.cut(kwargs, LONGEST)
            : PythonText.of(task.kwargs(), LONGEST));
    fields.put("root_id", headers.get("root_id") instanceof String root ? root : task.id());
    fields.put("parent_id", headers.get("parent_id") instanceof String parent ? parent : null);
    fields.put("retries", task.retries());
    fields.put("routing_key", queue);
    fields.put("eta", text(task.eta()));
    fields.put("expires", text(task.expires()));
    events.accept("task-received", fields);
  }

  private static @Nullable String text(@Nullable Instant timestamp) {
    return timestamp == null ? null : timestamp.toString();
  }

  private static Map<String, @Nullable Object> of(String id) {
    Map<String, @Nullable Object> fields = new LinkedHashMap<>();
    fields.put("uuid", PythonText.cut(id, LONGEST));
    return fields;
  }

  /**
   * Records that a task that this worker knows begins to run.
   *
   * @param waited how long it has waited since it was due; null if that is unknown
   */
  public void started(String queue, TaskMessage task, @Nullable Duration waited) {
    telemetry.started(queue, task, waited);
    begun.computeIfAbsent(task.task(), name -> new LongAdder()).increment();
    if (enabled) {
      events.accept("task-started", of(task.id()));
    }
  }

  /**
   * Records the end of an attempt, or of a task that will not begin.
   *
   * @param startedAt when the attempt began; null if it did not
   */
  public void ended(String queue, TaskMessage task, Outcome outcome, @Nullable Instant startedAt) {
    Duration ran = startedAt == null ? null : Duration.between(startedAt, clock.instant());
    telemetry.ended(queue, task, outcome, ran);
    if (ran != null) {
      totals.ended(queue, outcome, ran);
    }
    received.remove(task.id());
    if (!enabled) {
      return;
    }
    Map<String, @Nullable Object> fields = of(task.id());
    switch (outcome) {
      case Outcome.Succeeded(Object result, var _) -> {
        fields.put("result", PythonText.of(result, LONGEST));
        fields.put("runtime", seconds(startedAt));
        events.accept("task-succeeded", fields);
      }
      case Outcome.Expired _, Outcome.Revoked _ -> {
        fields.put("terminated", startedAt != null);
        fields.put("signum", null);
        fields.put("expired", outcome instanceof Outcome.Expired);
        events.accept("task-revoked", fields);
      }
      case Outcome.Retry _ -> events.accept("task-retried", withError(fields, outcome.error()));
      case Outcome.Abandoned _ -> rejected(task.id(), true);
      case Outcome.Replaced _,
          Outcome.Suspended _ -> {} // as in Celery: the next task has the same id
      default -> events.accept("task-failed", withError(fields, outcome.error()));
    }
  }

  private double seconds(@Nullable Instant since) {
    return since == null
        ? 0
        : Duration.between(since, clock.instant()).toNanos() / NANOS_OF_A_SECOND;
  }

  private static Map<String, @Nullable Object> withError(
      Map<String, @Nullable Object> fields, @Nullable TaskError error) {
    if (error != null) {
      String message = PythonText.of(error.message(), LONGEST);
      fields.put("exception", PythonText.cut(error.type() + "(" + message + ")", LONGEST));
      String trace = error.trace();
      fields.put("traceback", trace == null ? null : PythonText.cut(trace, 2 * LONGEST));
    }
    return fields;
  }

  /** Records that a task runs again, because its worker or its process was lost. */
  public void redelivered(String queue, @Nullable String task, String reason) {
    telemetry.redelivered(queue, task, reason);
  }

  /** Records that a message became a dead letter. */
  public void deadLettered(String queue, @Nullable String task, String reason) {
    telemetry.deadLettered(queue, task, reason);
  }

  /**
   * Records that this worker does not run a message.
   *
   * @param requeued whether another worker may run it
   */
  public void rejected(String id, boolean requeued) {
    received.remove(id);
    if (enabled) {
      Map<String, @Nullable Object> fields = of(id);
      fields.put("requeue", requeued);
      events.accept("task-rejected", fields);
    }
  }
}
