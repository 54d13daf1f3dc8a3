package dev.warren.engine.schedule;

import java.time.Instant;
import java.time.ZoneId;
import org.jspecify.annotations.Nullable;

/** One of the times of a schedule: a cron expression, an interval or a list. Immutable. */
interface TickSource {

  /** The first tick after a timestamp; null if there is none within {@link Ticks#HORIZON}. */
  @Nullable Instant next(Instant after);

  /** The time zone of its local times; null if it has none. */
  default @Nullable ZoneId zone() {
    return null;
  }
}
