package dev.warren.engine.load;

import dev.warren.QueueStatus;
import dev.warren.concurrent.SerialScheduler;
import dev.warren.transport.KnownQueues;
import dev.warren.transport.QueueCounts;
import dev.warren.transport.Queues;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tags;
import jakarta.annotation.PostConstruct;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Gauges of the known queues and of the outbox, read every five seconds. All producers report the
 * same, so queries use the maximum. What is unknown has no value.
 */
final class LoadMeters implements AutoCloseable {

  private static final Duration PERIOD = Duration.ofSeconds(5);
  private static final Duration TARGET = Duration.ofMinutes(1);
  private static final String SECONDS = "seconds";
  private static final double MILLIS = 1_000;

  private final MeterRegistry registry;
  private final QueueLoads loads;
  private final Clock clock;
  private final Set<String> queues;
  private final Set<String> registered = ConcurrentHashMap.newKeySet();
  private final SerialScheduler thread = new SerialScheduler("warren-load-meters");

  LoadMeters(MeterRegistry registry, QueueLoads loads, Queues broker, Clock clock) {
    this.registry = registry;
    this.loads = loads;
    this.clock = clock;
    this.queues = broker.knownQueues().names();
    registerNew();
    Tags tags = Tags.of("component", "producer");
    gauge("warren.outbox.size", "due tasks that are not published", tags, "", this::outboxSize);
    gauge(
        "warren.outbox.lag",
        "time since the oldest task in the outbox is due",
        tags,
        SECONDS,
        this::outboxLag);
    gauge(
        "warren.intake.messages",
        "messages with new tasks that wait for an engine",
        tags,
        "",
        () -> read(loads.intake(), QueueCounts::ready));
  }

  /** Begins to read. */
  @PostConstruct
  void start() {
    thread.nowAndEvery(
        PERIOD,
        () -> {
          registerNew();
          loads.refresh();
        });
  }

  private void registerNew() {
    queues.stream()
        .filter(queue -> registered.size() < 2 * KnownQueues.MOST)
        .filter(registered::add)
        .forEach(this::register);
  }

  private void register(String queue) {
    Tags tags = Tags.of("component", "producer", "queue", queue);
    messages(tags, "ready", status(queue, QueueStatus::size));
    messages(tags, "due", status(queue, QueueStatus::due));
    messages(tags, "dead", status(queue, QueueStatus::dead));
    messages(tags, "unacked", status(queue, status -> loads.held(queue)));
    messages(tags, "delayed", () -> read(loads.outbox(queue), Backlog::later));
    gauge(
        "warren.queue.consumers",
        "consumers that listen",
        tags,
        "",
        status(queue, QueueStatus::consumers));
    gauge("warren.queue.limit", "the queue's bound", tags, "", status(queue, LoadMeters::limit));
    gauge(
        "warren.queue.paused",
        "1 if the queue is paused",
        tags,
        "",
        () -> loads.isPaused(queue) ? 1 : 0);
    gauge(
        "warren.queue.oldest",
        "time since the oldest waiting task is due",
        tags,
        SECONDS,
        load(queue, load -> load.waiting().oldestSeconds()));
    gauge(
        "warren.queue.slots.wanted",
        "slots that empty the queue within a minute",
        tags,
        "",
        load(queue, QueueLoad::wantedSlots));
  }

  private void messages(Tags tags, String state, Supplier<@Nullable Number> value) {
    gauge("warren.queue.messages", "messages by state", tags.and("state", state), "", value);
  }

  private void gauge(
      String name, String description, Tags tags, String unit, Supplier<@Nullable Number> value) {
    Gauge.builder(name, () -> known(value.get()))
        .description(description)
        .baseUnit(unit.isEmpty() ? null : unit)
        .tags(tags)
        .register(registry);
  }

  private static Number known(@Nullable Number value) {
    return value == null ? Double.NaN : value;
  }

  private Supplier<@Nullable Number> status(
      String queue, Function<QueueStatus, @Nullable Number> value) {
    return () -> read(loads.status(queue), value);
  }

  private Supplier<@Nullable Number> load(
      String queue, Function<QueueLoad, @Nullable Number> value) {
    return () -> read(loads.latest(queue, TARGET, Integer.MAX_VALUE), value);
  }

  private static <T> @Nullable Number read(
      @Nullable T source, Function<T, @Nullable Number> value) {
    return source == null ? null : value.apply(source);
  }

  private static @Nullable Number limit(QueueStatus status) {
    Integer limit = status.maxLength();
    return limit == null || limit <= 0 ? null : limit;
  }

  private @Nullable Number outboxSize() {
    return read(loads.outbox(), Backlog::due);
  }

  private @Nullable Number outboxLag() {
    Backlog outbox = loads.outbox();
    Instant oldest = outbox == null ? null : outbox.oldest();
    if (outbox == null || oldest == null) {
      return outbox == null ? null : 0;
    }
    return Math.max(0, Duration.between(oldest, clock.instant()).toMillis() / MILLIS);
  }

  @Override
  public void close() {
    thread.close();
  }
}
