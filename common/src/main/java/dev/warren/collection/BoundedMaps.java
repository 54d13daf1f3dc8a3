package dev.warren.collection;

import java.util.LinkedHashMap;
import java.util.Map;

/** Maps that drop an entry when a new one exceeds their size. They are not thread-safe. */
public final class BoundedMaps {

  private BoundedMaps() {}

  /** Returns a map that drops the key that was added first. */
  public static <K, V> Map<K, V> fifo(int most) {
    return bounded(most, false);
  }

  /** Returns a map that drops the least recently used key. A read changes its order. */
  public static <K, V> Map<K, V> lru(int most) {
    return bounded(most, true);
  }

  private static <K, V> Map<K, V> bounded(int most, boolean isInAccessOrder) {
    return new LinkedHashMap<>(16, 0.75f, isInAccessOrder) {
      private static final long serialVersionUID = 1L;

      @Override
      protected boolean removeEldestEntry(Map.Entry<K, V> eldest) {
        return size() > most;
      }
    };
  }
}
