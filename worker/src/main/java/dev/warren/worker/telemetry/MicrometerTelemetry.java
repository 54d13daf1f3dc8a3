package dev.warren.worker.telemetry;

import dev.warren.wire.TaskMessage;
import dev.warren.worker.execute.Outcome;
import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tags;
import io.micrometer.core.instrument.Timer;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Records meters with Micrometer. docs/reference/metrics.md lists them.
 *
 * <p>Finding a meter in a registry costs more than using it, so this class keeps them.
 */
public final class MicrometerTelemetry implements WorkerTelemetry {

  private static final int MOST_TASKS = 500;
  private static final int MOST_EXCEPTIONS = 50;
  private static final String NONE = "none";

  /** From 5 ms to an hour. */
  private static final Duration[] BUCKETS =
      Stream.of(5, 25, 100, 500, 1_000, 5_000, 15_000, 60_000, 300_000, 900_000, 3_600_000)
          .map(Duration::ofMillis)
          .toArray(Duration[]::new);

  private final MeterRegistry registry;
  private final BoundedTag tasks = new BoundedTag(MOST_TASKS);
  private final BoundedTag exceptions = new BoundedTag(MOST_EXCEPTIONS);
  private final Map<Key, Counter> counters = new ConcurrentHashMap<>();
  private final Map<Key, Timer> timers = new ConcurrentHashMap<>();

  /** Records with a registry. */
  public MicrometerTelemetry(MeterRegistry registry) {
    this.registry = registry;
  }

  /** A meter with its tags; {@code more} is empty for a meter without that tag. */
  private record Key(String name, String task, String queue, String detail, String more) {}

  @Override
  public void started(String queue, TaskMessage task, @Nullable Duration waited) {
    if (waited != null) {
      timers
          .computeIfAbsent(
              new Key("warren.task.wait", tasks.of(task.task()), queue, "", ""),
              key ->
                  Timer.builder(key.name())
                      .description("time between the due time of a task and its start")
                      .tags(tags(key.task(), key.queue()))
                      .serviceLevelObjectives(BUCKETS)
                      .register(registry))
          .record(waited);
    }
  }

  @Override
  public void ended(String queue, TaskMessage task, Outcome outcome, @Nullable Duration ran) {
    String name = tasks.of(task.task());
    String kind = OutcomeWord.of(outcome);
    if (ran != null) {
      timers
          .computeIfAbsent(
              new Key("warren.task.duration", name, queue, kind, ""),
              key ->
                  Timer.builder(key.name())
                      .description("how long an attempt ran")
                      .tags(tags(key.task(), key.queue()).and("outcome", key.detail()))
                      .serviceLevelObjectives(BUCKETS)
                      .register(registry))
          .record(ran);
    }
    if (outcome.kind() == Outcome.Kind.RETRY) {
      count(
          "warren.tasks.retried",
          "failed attempts that are retried",
          name,
          queue,
          exception(outcome));
    } else if (isFinal(outcome.kind())) {
      counters
          .computeIfAbsent(
              new Key("warren.tasks.finished", name, queue, kind, exception(outcome)),
              key ->
                  Counter.builder(key.name())
                      .description("tasks that have ended for good")
                      .tags(
                          tags(key.task(), key.queue())
                              .and("outcome", key.detail(), "exception", key.more()))
                      .register(registry))
          .increment();
    }
  }

  private static boolean isFinal(Outcome.Kind kind) {
    return switch (kind) {
      case SUCCEEDED, FAILED, GAVE_UP, EXPIRED, REVOKED, UNKNOWN_TASK -> true;
      case ABANDONED, RETRY, REPLACED, SUSPENDED, LOST, NOT_STARTED -> false;
    };
  }

  private String exception(Outcome outcome) {
    return outcome.error() == null || outcome.kind() == Outcome.Kind.SUCCEEDED
        ? NONE
        : exceptions.of(outcome.error().type());
  }

  @Override
  public void redelivered(String queue, @Nullable String task, String reason) {
    count(
        "warren.tasks.redelivered",
        "tasks that run again because their worker or process was lost",
        name(task),
        queue,
        reason);
  }

  @Override
  public void deadLettered(String queue, @Nullable String task, String reason) {
    count(
        "warren.tasks.deadlettered",
        "messages that became dead letters",
        name(task),
        queue,
        reason);
  }

  private String name(@Nullable String task) {
    return task == null ? "unknown" : tasks.of(task);
  }

  private void count(String name, String description, String task, String queue, String reason) {
    counters
        .computeIfAbsent(
            new Key(name, task, queue, reason, ""),
            key ->
                Counter.builder(key.name())
                    .description(description)
                    .tags(tags(key.task(), key.queue()).and("reason", key.detail()))
                    .register(registry))
        .increment();
  }

  private static Tags tags(String task, String queue) {
    return Tags.of("component", "worker", "task", task, "queue", queue);
  }
}
