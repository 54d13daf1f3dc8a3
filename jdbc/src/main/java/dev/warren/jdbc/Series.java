package dev.warren.jdbc;

import dev.warren.client.stored.Intake;
import dev.warren.rabbit.connection.BoundedMaps;
import dev.warren.rabbit.connection.OncePerMinute;
import dev.warren.wire.step.PlanFormat;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.databind.JsonNode;

/**
 * Chooses the one series within which a row keeps its place: the first that its entry has. Calls
 * that only share the debounce or unique key of an ordered call follow that call into its series.
 * Thread-safe.
 */
final class Series {
  private static final int MOST = 10_000;

  private static final Logger log = LoggerFactory.getLogger(Series.class);

  /** For each queue, whether its latest ordered call has named its key. */
  private final Map<String, Boolean> namesKey = new ConcurrentHashMap<>();

  private final OncePerMinute warnings = new OncePerMinute();
  private final Map<UUID, UUID> followed = BoundedMaps.fifo(MOST); // guarded by this

  /** Returns null if the entry keeps no order. */
  @Nullable UUID of(Intake.Entry entry) {
    List<UUID> all = all(entry);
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
    for (UUID one : all(entry)) {
      before.add(one);
      before.add(followed.getOrDefault(one, one));
    }
    return before;
  }

  private List<UUID> all(Intake.Entry entry) {
    return entry.series(call -> warnOfMixedKeys(entry, call));
  }

  /** Only an engine knows the key that a task declares, so such calls are a series of their own. */
  private void warnOfMixedKeys(Intake.Entry entry, JsonNode call) {
    if (!entry.changesSchedule() && !call.path("task").asString("").equals(PlanFormat.SIGNAL)) {
      String queue = call.path("queue").asString("");
      boolean isNamed = call.path("options").has("key");
      Boolean wasNamed = namesKey.put(queue, isNamed);
      if (wasNamed != null && wasNamed != isNamed && warnings.tryAcquire(queue)) {
        log.warn(
            "Some ordered calls to queue '{}' name their key, and some leave it to their task. With equal keys, they may overtake each other in the outbox. Name the key in all of them, with key(…) or @TaskKey",
            queue);
      }
    }
  }
}
