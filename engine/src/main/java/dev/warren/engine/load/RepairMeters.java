package dev.warren.engine.load;

import dev.warren.engine.db.Periodic;
import dev.warren.engine.durable.Repairs;
import dev.warren.wire.step.PlanFormat;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.MultiGauge;
import io.micrometer.core.instrument.Tags;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Gauges of the durable tasks that need an operator, read every five seconds. All producers report
 * the same.
 */
final class RepairMeters implements AutoCloseable {
  private static final Duration PERIOD = Duration.ofSeconds(5);
  private static final Tags PRODUCER = Tags.of("component", "producer");

  private final Repairs repairs;
  private final Clock clock;
  private final MultiGauge held;
  private final Periodic thread = new Periodic("warren-repair-meters");
  private volatile @Nullable List<Repairs.Needed> latest; // written by that thread

  RepairMeters(MeterRegistry registry, Repairs repairs, Clock clock) {
    this.repairs = repairs;
    this.clock = clock;
    held =
        MultiGauge.builder("warren.tasks.held")
            .description("durable tasks that wait for a repair")
            .tags(PRODUCER)
            .register(registry);
    Gauge.builder("warren.undo.stuck", () -> count(PlanFormat.UNDO))
        .description("undos that have failed, or wait for too long")
        .tags(PRODUCER)
        .register(registry);
  }

  void start() {
    thread.every(PERIOD, this::refresh);
  }

  private void refresh() {
    List<Repairs.Needed> needed = repairs.needed(clock.instant());
    latest = needed;
    held.register(
        needed.stream()
            .filter(one -> !one.isUndo())
            .map(
                one ->
                    MultiGauge.Row.of(
                        Tags.of("task", one.task()), this, meters -> meters.count(one.task())))
            .toList());
  }

  private double count(String task) {
    List<Repairs.Needed> needed = latest;
    return needed == null
        ? Double.NaN
        : needed.stream()
            .filter(one -> one.task().equals(task))
            .mapToDouble(Repairs.Needed::count)
            .sum();
  }

  @Override
  public void close() {
    thread.close();
  }
}
