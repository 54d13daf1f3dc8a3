package dev.warren.engine.db;

import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;

/** Timestamps as the database keeps them. */
public final class DatabaseTime {

  private static final long MAX_EPOCH_SECOND = Long.MAX_VALUE / 1_000_000 - 1;

  private DatabaseTime() {}

  /** Truncates to whole microseconds, as all databases do. */
  public static Instant micros(Instant timestamp) {
    return timestamp.truncatedTo(ChronoUnit.MICROS);
  }

  /** Returns the number that MySQL keeps for a timestamp. */
  static long epochMicros(OffsetDateTime time) {
    long seconds = Math.clamp(time.toEpochSecond(), -MAX_EPOCH_SECOND, MAX_EPOCH_SECOND);
    return seconds * 1_000_000 + time.getNano() / 1000;
  }

  static OffsetDateTime ofEpochMicros(long micros) {
    return Instant.ofEpochSecond(micros / 1_000_000, micros % 1_000_000 * 1000)
        .atOffset(ZoneOffset.UTC);
  }
}
