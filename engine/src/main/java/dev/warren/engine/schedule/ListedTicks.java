package dev.warren.engine.schedule;

import java.time.Instant;
import java.util.Collection;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** Ticks at listed timestamps. */
final class ListedTicks implements TickSource {

  private final TreeSet<Instant> timestamps;

  ListedTicks(Collection<Instant> timestamps) {
    this.timestamps = new TreeSet<>(timestamps);
  }

  @Override
  public @Nullable Instant next(Instant after) {
    return timestamps.higher(after);
  }
}
