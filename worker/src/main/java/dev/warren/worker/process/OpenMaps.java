package dev.warren.worker.process;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The unfinished maps of this process's children, by their process ids. A child submits the items
 * of a map as it goes, so it is not ended while it has one. Thread-safe.
 */
final class OpenMaps {
  private static final Map<Long, Integer> COUNTS = new ConcurrentHashMap<>();

  private OpenMaps() {}

  static void begin(long pid) {
    COUNTS.merge(pid, 1, Integer::sum);
  }

  static void end(long pid) {
    COUNTS.computeIfPresent(pid, (same, count) -> count > 1 ? count - 1 : null);
  }

  static boolean has(long pid) {
    return COUNTS.containsKey(pid);
  }

  /** Forgets a child that has ended, and returns how many maps it had. */
  static int drop(long pid) {
    Integer count = COUNTS.remove(pid);
    return count == null ? 0 : count;
  }
}
