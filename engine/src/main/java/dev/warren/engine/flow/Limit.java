package dev.warren.engine.flow;

import com.fasterxml.jackson.annotation.JsonInclude;
import dev.warren.schedule.RateText;
import java.nio.charset.StandardCharsets;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.json.JsonMapper;

/**
 * A limit over all workers. The store keeps this record as JSON, so its components are only ever
 * added to.
 *
 * @param beforePause has the {@code concurrent} that a 0 has replaced; else null
 */
public record Limit(
    Rule total,
    Rule perKey,
    @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable Rule beforePause) {

  public Limit(Rule total, Rule perKey) {
    this(total, perKey, null);
  }

  /**
   * One half of a limit.
   *
   * @param concurrent how many tasks may be admitted at a time; null for any number
   * @param rate how many may start in a time, as a {@link RateText}; null for any number
   * @param burst how many may start at once; null keeps each window within the rate
   */
  public record Rule(@Nullable Integer concurrent, @Nullable String rate, @Nullable Integer burst) {

    public static final Rule NONE = new Rule(null, null, null);

    /** Starts per second; infinite without a rate. */
    public double perSecond() {
      RateText given = rate == null ? null : RateText.parse(rate);
      return given == null ? Double.POSITIVE_INFINITY : given.perSecond();
    }

    /** This rule, with the numbers of another one for those that it leaves out. */
    Rule or(Rule other) {
      Rule ofRate = rate == null ? other : this;
      return new Rule(
          concurrent == null ? other.concurrent : concurrent, ofRate.rate, ofRate.burst);
    }

    /** Returns the highest cost that fits. A rate of 0 is a pause, which refuses nothing. */
    long maxCost() {
      RateText given = rate == null ? null : RateText.parse(rate);
      if (given == null || given.perSecond() == 0) {
        return Long.MAX_VALUE;
      }
      return burst != null ? burst : given.wholeCount();
    }

    /** Returns the rate that no window may exceed; null with a burst, a pause or no rate. */
    @Nullable RateText rateWithoutBurst() {
      RateText given = rate == null || burst != null ? null : RateText.parse(rate);
      return given == null || given.perSecond() == 0 ? null : given;
    }

    /** Returns the size of the token bucket. Without a burst, it only spreads the starts. */
    public int burstInEffect() {
      return burst != null ? burst : (int) Math.max(1, Math.ceil(perSecond()));
    }
  }

  /** This limit in the place of another one. A pause remembers the number that it replaces. */
  Limit replacing(@Nullable Limit before) {
    if (before == null || !hasNoPermits()) {
      return this;
    }
    return new Limit(
        total,
        perKey,
        before.hasNoPermits() ? before.beforePause : new Rule(before.total.concurrent, null, null));
  }

  private boolean hasNoPermits() {
    return Integer.valueOf(0).equals(total.concurrent);
  }

  /** Whether the buckets of this limit are still right for another one. */
  public boolean hasRatesOf(Limit other) {
    return total.perSecond() == other.total.perSecond()
        && perKey.perSecond() == other.perKey.perSecond();
  }

  /** Returns a tag that changes with each of its numbers. */
  public String entityTag() {
    return "\"" + UUID.nameUUIDFromBytes(text().getBytes(StandardCharsets.UTF_8)) + "\"";
  }

  public static Limit read(String text) {
    return JsonMapper.shared().readValue(text, Limit.class);
  }

  public String text() {
    return JsonMapper.shared().writeValueAsString(this);
  }
}
