package dev.warren.engine.db;

import java.time.Instant;
import java.time.temporal.ChronoUnit;

/** Timestamps as the database keeps them. */
public final class DatabaseTime {

  private DatabaseTime() {}

  /** Truncates to whole microseconds, as all databases do. */
  public static Instant micros(Instant timestamp) {
    return timestamp.truncatedTo(ChronoUnit.MICROS);
  }
}
