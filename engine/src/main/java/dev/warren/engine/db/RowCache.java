package dev.warren.engine.db;

import dev.warren.collection.BoundedMaps;
import dev.warren.time.Deadline;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * The rows of the table {@code task} as this engine has last read them, or left them in an {@link
 * OptimisticWrite}. Any entry may be stale, so a write that relies on one checks its version.
 * Thread-safe.
 */
public final class RowCache {

  private static final int MAX_ROWS = 4096;
  private static final Duration RECENT = Duration.ofSeconds(1);

  /**
   * A cached row.
   *
   * @param version PostgreSQL's {@code xmin}, which changes with any update by any release
   */
  record Entry(Object row, String version, Deadline recent) {}

  private final Map<UUID, Entry> entries = BoundedMaps.fifo(MAX_ROWS); // guarded by this

  /** Returns a row that was written within the last second, or null. Use it only as a hint. */
  public @Nullable Object recent(UUID id) {
    Entry entry = get(id);
    return entry == null || entry.recent.hasPassed() ? null : entry.row;
  }

  public synchronized List<UUID> missing(Collection<UUID> ids) {
    return ids.stream().filter(id -> !entries.containsKey(id)).toList();
  }

  /** Adds a row that was read. It is not {@link #recent}. */
  public synchronized void putIfAbsent(UUID id, Object row, String version) {
    entries.putIfAbsent(id, new Entry(row, version, Deadline.in(Duration.ZERO)));
  }

  /** Drops rows that a transaction is about to change. */
  public synchronized void evict(Collection<UUID> ids) {
    ids.forEach(entries::remove);
  }

  synchronized @Nullable Entry get(UUID id) {
    return entries.get(id);
  }

  public synchronized void putAll(Map<UUID, Object> rows, String version) {
    evict(rows.keySet());
    Deadline recent = Deadline.in(RECENT);
    rows.forEach((id, row) -> entries.put(id, new Entry(row, version, recent)));
  }

  /** Drops all rows. A server that takes over after a failure may use versions again. */
  synchronized void clear() {
    entries.clear();
  }
}
