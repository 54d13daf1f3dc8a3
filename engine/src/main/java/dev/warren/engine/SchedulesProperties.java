package dev.warren.engine;

import java.time.Duration;
import java.time.ZoneId;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.ConfigurationProperties;

/**
 * The settings of schedules ({@code warren.producer.schedules.*}). A null value gets its default
 * here. An invalid value stops the start with an error that names the property.
 *
 * @param enabled whether this engine fires schedules. Others of the same database still do.
 *     Default: true
 * @param poll how often the engine looks for ticks that are due, which is also how late they
 *     usually are. From 100ms to 10s. Default: 1s
 * @param zone the time zone of schedules without one of their own. Default: UTC
 * @param fromCode whether the engine takes over schedules that the code of workers declares. If two
 *     databases share a virtual host, set it to false in one of them, or both fire. Default: true
 * @param runRetention how long the engine keeps what became of a tick, 1,000 entries of a schedule
 *     at most. At most 366d. Default: 30d
 */
@ConfigurationProperties("warren.producer.schedules")
public record SchedulesProperties(
    Boolean enabled, Duration poll, ZoneId zone, Boolean fromCode, Duration runRetention) {

  private static final Duration SHORTEST_POLL = Duration.ofMillis(100);
  private static final Duration LONGEST_POLL = Duration.ofSeconds(10);
  private static final Duration LONGEST_RETENTION = Duration.ofDays(366);

  /** Fills in what was left out and checks the rest. */
  public SchedulesProperties(
      @Nullable Boolean enabled,
      @Nullable Duration poll,
      @Nullable ZoneId zone,
      @Nullable Boolean fromCode,
      @Nullable Duration runRetention) {
    this.enabled = enabled == null || enabled;
    this.poll = poll == null ? Duration.ofSeconds(1) : poll;
    this.zone = zone == null ? ZoneId.of("UTC") : zone;
    this.fromCode = fromCode == null || fromCode;
    this.runRetention = runRetention == null ? Duration.ofDays(30) : runRetention;
    ProducerProperties.require(
        this.poll.compareTo(SHORTEST_POLL) >= 0 && this.poll.compareTo(LONGEST_POLL) <= 0,
        "schedules.poll",
        "be at least 100ms and at most 10s",
        this.poll);
    ProducerProperties.require(
        this.runRetention.compareTo(Duration.ofMinutes(1)) >= 0
            && this.runRetention.compareTo(LONGEST_RETENTION) <= 0,
        "schedules.run-retention",
        "be at least 1m and at most 366d",
        this.runRetention);
  }
}
