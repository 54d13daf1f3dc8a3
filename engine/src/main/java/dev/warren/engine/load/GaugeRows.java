package dev.warren.engine.load;

import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.MultiGauge;
import io.micrometer.core.instrument.Tags;
import java.util.Map;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** The gauges of one name. One thread writes them; a scrape reads only memory. */
@NullMarked
public final class GaugeRows {

  private final MultiGauge gauges;
  private volatile Map<Tags, Double> values = Map.of(); // written by the one thread

  public GaugeRows(MeterRegistry registry, String name, @Nullable String unit, String description) {
    gauges =
        MultiGauge.builder(name)
            .description(description)
            .baseUnit(unit)
            .tags("component", "producer")
            .register(registry);
  }

  /** A row follows the latest values. Replacing it instead would hide it from a scrape. */
  public void show(Map<Tags, Double> latest) {
    values = latest;
    gauges.register(latest.keySet().stream().map(this::row).toList());
  }

  /** Keeps the rows, without values. */
  void showUnknown() {
    values = Map.of();
  }

  private MultiGauge.Row<?> row(Tags tags) {
    return MultiGauge.Row.of(tags, this, rows -> rows.values.getOrDefault(tags, Double.NaN));
  }
}
