package dev.warren.engine.flow;

import dev.warren.schedule.RateText;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.json.JsonMapper;

/**
 * A limit over all workers. The store keeps this record as JSON, so its components are only ever
 * added to.
 */
public record Limit(Rule total, Rule perKey) {

  /**
   * One half of a limit.
   *
   * @param concurrent how many tasks may be admitted at a time; null for any number
   * @param rate how many may start in a time, as {@link RateText#portable} writes it; null for any
   *     number
   * @param burst how many may start at once; null for those of one second
   */
  public record Rule(@Nullable Integer concurrent, @Nullable String rate, @Nullable Integer burst) {

    public static final Rule NONE = new Rule(null, null, null);

    /** Starts per second; infinite without a rate. */
    public double perSecond() {
      RateText given = rate == null ? null : RateText.parse(rate);
      return given == null ? Double.POSITIVE_INFINITY : given.perSecond();
    }

    /** The burst that holds. */
    public int burstInEffect() {
      return burst != null ? burst : (int) Math.max(1, Math.ceil(perSecond()));
    }
  }

  /** Whether the buckets of this limit are still right for another one. */
  public boolean hasRatesOf(Limit other) {
    return total.perSecond() == other.total.perSecond()
        && perKey.perSecond() == other.perKey.perSecond();
  }

  public static Limit read(String text) {
    return JsonMapper.shared().readValue(text, Limit.class);
  }

  public String text() {
    return JsonMapper.shared().writeValueAsString(this);
  }
}
