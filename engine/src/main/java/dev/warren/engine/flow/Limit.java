package dev.warren.engine.flow;

import dev.warren.schedule.DurationText;
import java.time.Duration;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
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
   * @param rate how many may start in a time, such as {@code 100/s}; null for any number
   * @param burst how many may start at once; null for those of one second
   */
  public record Rule(@Nullable Integer concurrent, @Nullable String rate, @Nullable Integer burst) {

    public static final Rule NONE = new Rule(null, null, null);

    private static final Pattern RATE =
        Pattern.compile("([0-9]{1,6}(?:\\.[0-9]{1,3})?)/([1-9][0-9]{0,2})?([smhd])");

    /** Whether a text is a rate. */
    public static boolean isRate(String text) {
      return RATE.matcher(text).matches();
    }

    /** Starts per second; infinite without a rate. */
    public double perSecond() {
      Matcher parts = rate == null ? null : RATE.matcher(rate);
      if (parts == null || !parts.matches()) {
        return Double.POSITIVE_INFINITY;
      }
      Duration time = DurationText.parse(Objects.toString(parts.group(2), "1") + parts.group(3));
      return Double.parseDouble(parts.group(1)) / Objects.requireNonNull(time).toSeconds();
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
