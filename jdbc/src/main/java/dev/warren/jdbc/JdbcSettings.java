package dev.warren.jdbc;

import java.time.Duration;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.ConfigurationProperties;

/**
 * The settings of the outbox and of tasks with once ({@code warren.jdbc.*}).
 *
 * @param enabled whether the application has an outbox, and can run tasks with once. Default: true
 * @param dataSource the name of the bean of the data source that has Warren's tables. Default: the
 *     only or the primary one
 * @param createTables whether Warren creates its tables if they are missing. Default: only in an
 *     embedded H2
 * @param takeOverAfter how long a row of the outbox is left to the instance that sends it. After
 *     that any instance sends it again. From 1s to 1h. Default: 10s
 * @param onceRetention how long Warren remembers that a task with once has run. A copy that comes
 *     later runs again. From 1s to 3660d. Default: 14d
 */
@ConfigurationProperties("warren.jdbc")
public record JdbcSettings(
    Boolean enabled,
    @Nullable String dataSource,
    @Nullable Boolean createTables,
    Duration takeOverAfter,
    Duration onceRetention) {

  /** Fills in what was left out and checks the rest. */
  public JdbcSettings(
      @Nullable Boolean enabled,
      @Nullable String dataSource,
      @Nullable Boolean createTables,
      @Nullable Duration takeOverAfter,
      @Nullable Duration onceRetention) {
    this.enabled = enabled == null || enabled;
    this.dataSource = dataSource;
    this.createTables = createTables;
    this.takeOverAfter = takeOverAfter == null ? Duration.ofSeconds(10) : takeOverAfter;
    this.onceRetention = onceRetention == null ? Duration.ofDays(14) : onceRetention;
    require("take-over-after", this.takeOverAfter, Duration.ofHours(1), "1h");
    require("once-retention", this.onceRetention, Duration.ofDays(3660), "3660d");
  }

  /** All defaults. */
  public static JdbcSettings defaults() {
    return new JdbcSettings(null, null, null, null, null);
  }

  /** These settings, with another choice of whether Warren creates its tables. */
  public JdbcSettings withCreateTables(boolean create) {
    return new JdbcSettings(enabled, dataSource, create, takeOverAfter, onceRetention);
  }

  /** These settings, with another time after which any instance sends a row again. */
  public JdbcSettings withTakeOverAfter(Duration time) {
    return new JdbcSettings(enabled, dataSource, createTables, time, onceRetention);
  }

  private static void require(String name, Duration value, Duration longest, String inWords) {
    if (value.compareTo(Duration.ofSeconds(1)) < 0 || value.compareTo(longest) > 0) {
      throw new IllegalArgumentException(
          "warren.jdbc.%s must be at least 1s and at most %s: %s".formatted(name, inWords, value));
    }
  }
}
