package dev.warren.jdbc;

import dev.warren.client.stored.Intake;
import dev.warren.rabbit.connection.BoundedMaps;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Chooses the one series within which a row keeps its place: the first that its entry has. Calls
 * that only share the debounce or unique key of an ordered call follow that call into its series.
 * Thread-safe.
 */
final class Series {
  private static final int MOST = 10_000;

  private final Map<UUID, UUID> followed = BoundedMaps.fifo(MOST); // guarded by this

  /** Returns null if the entry keeps no order. */
  @Nullable UUID of(Intake.Entry entry) {
    List<UUID> all = entry.series();
    return all.isEmpty() ? null : chosen(all);
  }

  private synchronized UUID chosen(List<UUID> all) {
    UUID chosen = followed.getOrDefault(all.get(0), all.get(0));
    all.subList(1, all.size()).forEach(other -> followed.put(other, chosen));
    return chosen;
  }

  /** The series in which earlier rows may wait that an entry must not overtake. */
  synchronized Set<UUID> before(Intake.Entry entry) {
    Set<UUID> before = new HashSet<>();
    Optional.ofNullable(entry.keylessSeries()).ifPresent(before::add);
    for (UUID one : entry.series()) {
      before.add(one);
      before.add(followed.getOrDefault(one, one));
    }
    return before;
  }
}
