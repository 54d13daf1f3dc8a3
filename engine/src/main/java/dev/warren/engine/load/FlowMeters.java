package dev.warren.engine.load;

import dev.warren.concurrent.SerialScheduler;
import dev.warren.engine.db.Database;
import dev.warren.engine.db.IdleState;
import dev.warren.engine.flow.FlowReads;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tags;
import jakarta.annotation.PostConstruct;
import java.time.Clock;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Gauges of limits and keys, read every five seconds, or less often if that takes long. All
 * producers report the same. What is unknown has no value.
 */
final class FlowMeters implements AutoCloseable {

  private static final Duration PERIOD = Duration.ofSeconds(5);
  private static final int MOST_KEYS = 10;

  /** Else the keys of a healthy queue would pass through the list, and each leave a series. */
  private static final int SHORTEST_BACKLOG = 100;

  private static final Logger log = LoggerFactory.getLogger(FlowMeters.class);

  private record Reading(Map<Tags, FlowReads.Use> limits, Map<Tags, Double> keys) {}

  private final FlowReads reads;
  private final Clock clock;
  private final IdleState idle;
  private final GaugeRows admitted;
  private final GaugeRows waiting;
  private final GaugeRows concurrent;
  private final GaugeRows presentConcurrent;
  private final GaugeRows presentRate;
  private final GaugeRows keys;
  private final RefreshedValue<Reading> reading = RefreshedValue.ofStore(this::readCached);
  private final SerialScheduler thread = new SerialScheduler("warren-flow-meters");

  FlowMeters(MeterRegistry registry, FlowReads reads, Database database, Clock clock) {
    this.idle = database.idle();
    this.reads = reads;
    this.clock = clock;
    admitted = new GaugeRows(registry, "warren.limit.admitted", null, "tasks that hold a permit");
    waiting = new GaugeRows(registry, "warren.limit.waiting", null, "due tasks without a permit");
    concurrent = new GaugeRows(registry, "warren.limit.concurrent", null, "the number of permits");
    presentConcurrent =
        new GaugeRows(
            registry, "warren.limit.present.concurrent", null, "the permits that it allows now");
    presentRate =
        new GaugeRows(
            registry, "warren.limit.present.rate", null, "the cost per second that it allows now");
    keys =
        new GaugeRows(registry, "warren.key.waiting", null, "due tasks of the keys with the most");
  }

  /** Begins to read. */
  @PostConstruct
  void start() {
    thread.nowAndEvery(PERIOD, this::refresh);
  }

  private void refresh() {
    try {
      Reading now = reading.refresh().join();
      limits(admitted, now, FlowReads.Use::admitted);
      limits(waiting, now, FlowReads.Use::waiting);
      limits(concurrent, now, use -> use.limit().total().concurrent());
      limits(presentConcurrent, now, use -> use.value().concurrent());
      limits(presentRate, now, use -> use.value().perSecond());
      keys.show(now.keys);
    } catch (RuntimeException e) {
      List.of(admitted, waiting, concurrent, presentConcurrent, presentRate, keys)
          .forEach(GaugeRows::showUnknown);
      log.debug("Failed to measure limits and keys", e);
    }
  }

  private Reading readCached() {
    return idle.cached("flow meters", this::read);
  }

  private Reading read() {
    Map<Tags, FlowReads.Use> limits = new HashMap<>();
    reads.uses(clock.instant()).forEach((name, use) -> limits.put(Tags.of("limit", name), use));
    Map<Tags, Double> longest = new HashMap<>();
    for (FlowReads.KeyBacklog one : reads.longest(null, false, MOST_KEYS)) {
      if (one.waiting() >= SHORTEST_BACKLOG) {
        longest.merge(
            Tags.of("queue", one.queue(), "key", one.key()), (double) one.waiting(), Double::sum);
      }
    }
    return new Reading(limits, longest);
  }

  private static void limits(
      GaugeRows gauges, Reading now, Function<FlowReads.Use, @Nullable Number> figure) {
    Map<Tags, Double> values = new HashMap<>();
    for (Map.Entry<Tags, FlowReads.Use> limit : now.limits.entrySet()) {
      Number value = figure.apply(limit.getValue());
      if (value != null) {
        values.put(limit.getKey(), value.doubleValue());
      }
    }
    gauges.show(values);
  }

  @Override
  public void close() {
    thread.close();
    reading.close();
  }
}
