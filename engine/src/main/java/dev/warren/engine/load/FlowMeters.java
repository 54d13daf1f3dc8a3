package dev.warren.engine.load;

import dev.warren.engine.db.Database;
import dev.warren.engine.db.IdleState;
import dev.warren.engine.db.StoreUnavailableException;
import dev.warren.engine.flow.FlowReads;
import dev.warren.rabbit.connection.Threads;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.MultiGauge;
import io.micrometer.core.instrument.Tags;
import jakarta.annotation.PostConstruct;
import java.time.Clock;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Gauges of limits and keys, read every five seconds, or less often if that takes long. All
 * producers report the same. What is unknown has no value.
 */
final class FlowMeters implements AutoCloseable {

  private static final int PERIOD_SECONDS = 5;
  private static final int MOST_KEYS = 10;

  /** Else the keys of a healthy queue would pass through the list, and each leave a series. */
  private static final int SHORTEST_BACKLOG = 100;

  private static final Tags PRODUCER = Tags.of("component", "producer");
  private static final Logger log = LoggerFactory.getLogger(FlowMeters.class);

  private record Reading(Map<Tags, FlowReads.Use> limits, Map<Tags, Long> keys) {}

  private final FlowReads reads;
  private final Clock clock;
  private final IdleState idle;
  private final MultiGauge admitted;
  private final MultiGauge waiting;
  private final MultiGauge concurrent;
  private final MultiGauge keys;
  private final RefreshedValue<Reading> reading =
      new RefreshedValue<>(
          this::readCached,
          late -> new StoreUnavailableException("the database did not answer in time", late, true));
  private final ScheduledExecutorService thread = Threads.scheduler("warren-flow-meters");

  FlowMeters(MeterRegistry registry, FlowReads reads, Database database, Clock clock) {
    this.idle = database.idle();
    this.reads = reads;
    this.clock = clock;
    admitted = gauges(registry, "warren.limit.admitted", "tasks that hold a permit");
    waiting = gauges(registry, "warren.limit.waiting", "due tasks without a permit");
    concurrent = gauges(registry, "warren.limit.concurrent", "the number of permits");
    keys = gauges(registry, "warren.key.waiting", "due tasks of the keys with the most");
  }

  private static MultiGauge gauges(MeterRegistry registry, String name, String description) {
    return MultiGauge.builder(name).description(description).tags(PRODUCER).register(registry);
  }

  /** Begins to read. */
  @PostConstruct
  void start() {
    var unused = thread.scheduleWithFixedDelay(this::refresh, 0, PERIOD_SECONDS, TimeUnit.SECONDS);
  }

  private void refresh() {
    try {
      Reading now = reading.refresh().join();
      limits(admitted, now, FlowReads.Use::admitted);
      limits(waiting, now, FlowReads.Use::waiting);
      limits(concurrent, now, use -> use.limit().total().concurrent());
      keys.register(
          now.keys.keySet().stream().map(key -> row(key, latest -> latest.keys.get(key))).toList());
    } catch (RuntimeException e) {
      log.debug("Failed to measure limits and keys", e);
    }
  }

  private Reading readCached() {
    return idle.cached("flow meters", this::read);
  }

  private Reading read() {
    Map<Tags, FlowReads.Use> limits = new HashMap<>();
    reads.uses(clock.instant()).forEach((name, use) -> limits.put(Tags.of("limit", name), use));
    Map<Tags, Long> longest = new HashMap<>();
    for (FlowReads.KeyBacklog one : reads.longest(null, false, MOST_KEYS)) {
      if (one.waiting() >= SHORTEST_BACKLOG) {
        longest.merge(Tags.of("queue", one.queue(), "key", one.key()), one.waiting(), Long::sum);
      }
    }
    return new Reading(limits, longest);
  }

  private void limits(
      MultiGauge gauges, Reading now, Function<FlowReads.Use, @Nullable Number> figure) {
    gauges.register(
        now.limits.entrySet().stream()
            .filter(limit -> figure.apply(limit.getValue()) != null)
            .map(Map.Entry::getKey)
            .map(
                limit ->
                    row(
                        limit,
                        latest -> {
                          FlowReads.Use use = latest.limits.get(limit);
                          return use == null ? null : figure.apply(use);
                        }))
            .toList());
  }

  /** A row follows the latest reading. Replacing it instead would hide it from a scrape. */
  private MultiGauge.Row<?> row(Tags tags, Function<Reading, @Nullable Number> figure) {
    return MultiGauge.Row.of(tags, this, meters -> meters.value(figure));
  }

  private double value(Function<Reading, @Nullable Number> figure) {
    Reading latest = reading.latest();
    Number value = latest == null ? null : figure.apply(latest);
    return value == null ? Double.NaN : value.doubleValue();
  }

  @Override
  public void close() {
    thread.shutdownNow();
    reading.close();
  }
}
