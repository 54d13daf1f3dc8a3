package dev.warren.jdbc;

import dev.warren.client.stored.Intake;
import dev.warren.collection.BoundedMaps;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Chooses the one series within which a row keeps its place: the first that its entry has. Calls
 * that only share the debounce or unique key of an ordered call follow that call into its series.
 * So the rows of such a key may wait in several series, which are remembered. Thread-safe.
 */
final class Series {

  private static final int MAX_KEYS = 10_000;
  private static final int MAX_SERIES_OF_A_KEY = 8;

  /** The series that the calls of a debounce or unique key have gone into, the latest first. */
  private final Map<UUID, List<UUID>> visited = BoundedMaps.fifo(MAX_KEYS); // guarded by this

  /** Returns null if the entry keeps no order. */
  @Nullable UUID of(Intake.Entry entry) {
    List<UUID> all = entry.order().series();
    return all.isEmpty() ? null : chosen(all);
  }

  private synchronized UUID chosen(List<UUID> all) {
    UUID chosen = visited.getOrDefault(all.get(0), all).get(0);
    for (UUID key : all.subList(1, all.size())) {
      visited.put(
          key,
          Stream.concat(Stream.of(chosen), visited.getOrDefault(key, List.of()).stream())
              .distinct()
              .limit(MAX_SERIES_OF_A_KEY)
              .toList());
    }
    return chosen;
  }

  /** The series in which earlier rows may wait that an entry must not overtake. */
  synchronized Set<UUID> before(Intake.Order order) {
    Set<UUID> before = new HashSet<>(order.series());
    Optional.ofNullable(order.keyless()).ifPresent(before::add);
    order.series().forEach(one -> before.addAll(visited.getOrDefault(one, List.of())));
    return before;
  }
}
