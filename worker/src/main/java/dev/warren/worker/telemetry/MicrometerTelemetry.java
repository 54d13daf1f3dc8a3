package dev.warren.worker.telemetry;

import dev.warren.wire.ProbeMessage;
import dev.warren.wire.TaskMessage;
import dev.warren.worker.outcome.Outcome;
import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tags;
import io.micrometer.core.instrument.Timer;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Records meters with Micrometer. docs/how-to/operate.md lists them.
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

  /** A meter with its tags; {@code more} has names and values in turn. */
  private record Key(String name, String task, String queue, List<String> more) {
    Tags tags() {
      return Tags.of("component", "worker", "task", task, "queue", queue)
          .and(more.toArray(String[]::new));
    }
  }

  @Override
  public void started(String queue, TaskMessage task, @Nullable Duration waited) {
    if (waited != null && !ProbeMessage.is(task)) {
      Key key = new Key("warren.task.wait", tasks.of(task.task()), queue, List.of());
      timer(key, "time between the due time of a task and its start").record(waited);
    }
  }

  @Override
  public void ended(String queue, TaskMessage task, Outcome outcome, @Nullable Duration ran) {
    if (ProbeMessage.is(task)) {
      return;
    }
    String name = tasks.of(task.task());
    String kind = OutcomeWord.of(outcome);
    if (ran != null) {
      Key key = new Key("warren.task.duration", name, queue, List.of("outcome", kind));
      timer(key, "how long an attempt ran").record(ran);
    }
    if (outcome instanceof Outcome.Retry) {
      count(
          new Key("warren.tasks.retried", name, queue, List.of("reason", exception(outcome))),
          "failed attempts that are retried");
    } else if (isFinal(outcome)) {
      List<String> how = List.of("outcome", kind, "exception", exception(outcome));
      count(new Key("warren.tasks.finished", name, queue, how), "tasks that have ended for good");
    }
  }

  private static boolean isFinal(Outcome outcome) {
    return switch (outcome) {
      case Outcome.Abandoned _,
          Outcome.Replaced _,
          Outcome.Suspended _,
          Outcome.Lost _,
          Outcome.NotStarted _ ->
          false;
      default -> true;
    };
  }

  private String exception(Outcome outcome) {
    return outcome.error() == null ? NONE : exceptions.of(outcome.error().type());
  }

  @Override
  public void redelivered(String queue, @Nullable String task, String reason) {
    count(
        new Key("warren.tasks.redelivered", name(task), queue, List.of("reason", reason)),
        "tasks that run again because their worker or process was lost");
  }

  @Override
  public void deadLettered(String queue, @Nullable String task, String reason) {
    count(
        new Key("warren.tasks.deadlettered", name(task), queue, List.of("reason", reason)),
        "messages that became dead letters");
  }

  private String name(@Nullable String task) {
    return task == null ? "unknown" : tasks.of(task);
  }

  private void count(Key meter, String description) {
    counters
        .computeIfAbsent(
            meter,
            key ->
                Counter.builder(key.name())
                    .description(description)
                    .tags(key.tags())
                    .register(registry))
        .increment();
  }

  private Timer timer(Key meter, String description) {
    return timers.computeIfAbsent(
        meter,
        key ->
            Timer.builder(key.name())
                .description(description)
                .tags(key.tags())
                .serviceLevelObjectives(BUCKETS)
                .register(registry));
  }
}
