package dev.warren.schedule;

import java.util.Locale;

/** Whose rules a cron expression follows, where the rules differ. */
public enum CronDialect {
  /** Monday is 1, and begins a step of weekdays. Day and weekday must both match. */
  SPRING("Spring"),
  /** Sunday is 0, and begins a step. Day or weekday must match, unless one begins with *. */
  CRONTAB("crontab"),
  /** Sunday is 1, and Saturday 7. Seconds come first, and a year may come last. */
  QUARTZ("Quartz");

  private final String title;

  CronDialect(String title) {
    this.title = title;
  }

  /**
   * The dialect of a name, in any case.
   *
   * @throws IllegalArgumentException if there is none
   */
  public static CronDialect of(String name) {
    for (CronDialect dialect : values()) {
      if (dialect.name().equalsIgnoreCase(name)) {
        return dialect;
      }
    }
    throw new IllegalArgumentException("must be one of spring, crontab, quartz");
  }

  /** The name in a sentence. */
  String title() {
    return title;
  }

  /** The name in a definition. */
  @Override
  public String toString() {
    return name().toLowerCase(Locale.ROOT);
  }
}
