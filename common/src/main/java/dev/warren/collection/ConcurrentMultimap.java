package dev.warren.collection;

import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/** Values by keys that rarely have more than one. Thread-safe; never blocks. */
public final class ConcurrentMultimap<K, V> {

  private final Map<K, List<V>> values = new ConcurrentHashMap<>();

  public void add(K key, V value) {
    values.merge(
        key, List.of(value), (old, more) -> Stream.concat(old.stream(), more.stream()).toList());
  }

  /** Removes this very object. */
  @SuppressWarnings("ReferenceEquality")
  public void remove(K key, V value) {
    values.computeIfPresent(
        key,
        (_, old) ->
            old.size() == 1 && old.getFirst() == value
                ? null
                : old.stream().filter(other -> other != value).toList());
  }

  public List<V> get(K key) {
    return values.getOrDefault(key, List.of());
  }

  public Stream<V> values() {
    return values.values().stream().flatMap(List::stream);
  }
}
