package dev.warren.worker.slot;

import dev.warren.collection.BoundedMaps;
import dev.warren.wire.TaskMessage;
import dev.warren.wire.celery.PythonText;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The stamps whose tasks are revoked; see Celery's {@code revoke_by_stamped_headers}. A stamp is a
 * header that a caller sets on all tasks of a canvas. Thread-safe. Memory is bounded: beyond
 * {@value #MOST} values the oldest are dropped.
 */
final class RevokedStamps {

  static final int MOST = 10_000;

  /** Header values as Python writes them, so that 1 differs from "1". */
  private final Set<String> revoked = // guarded by itself
      Collections.newSetFromMap(BoundedMaps.fifo(MOST));

  private volatile boolean isEmpty = true;

  void add(Map<String, ? extends Collection<?>> stamps) {
    synchronized (revoked) {
      stamps.forEach((name, values) -> values.forEach(value -> revoked.add(key(name, value))));

      isEmpty = revoked.isEmpty();
    }
  }

  /** Whether one of a task's stamps is revoked. */
  boolean match(TaskMessage task) {
    if (isEmpty || !(task.headers().get("stamps") instanceof Map<?, ?> stamps)) {
      return false;
    }
    synchronized (revoked) {
      return stamps.entrySet().stream()
          .anyMatch(stamp ->
              values(stamp.getValue()).stream()
                  .anyMatch(value -> revoked.contains(key(stamp.getKey(), value))));
    }
  }

  /** The stamps among these that a task has. */
  static Map<String, Set<Object>> common(
      TaskMessage task, Map<String, ? extends Collection<?>> stamps) {
    RevokedStamps some = new RevokedStamps();
    some.add(stamps);
    Map<String, Set<Object>> common = new LinkedHashMap<>();
    if (task.headers().get("stamps") instanceof Map<?, ?> its) {
      its.forEach((name, value) ->
          values(value).stream()
              .filter(one -> some.revoked.contains(key(name, one)))
              .forEach(one ->
                  common
                      .computeIfAbsent(String.valueOf(name), key -> new LinkedHashSet<>())
                      .add(one)));
    }
    return common;
  }

  private static Collection<?> values(@Nullable Object stamp) {
    return stamp instanceof Collection<?> several
        ? several
        : stamp == null ? List.of() : List.of(stamp);
  }

  private static String key(@Nullable Object name, @Nullable Object value) {
    return name + "=" + PythonText.of(value, 1_000);
  }
}
