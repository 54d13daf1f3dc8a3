package dev.warren.engine.observe;

import dev.warren.engine.db.Database;
import dev.warren.engine.task.ObservedTask;
import dev.warren.engine.task.StoreIds;
import java.util.Comparator;
import java.util.List;
import java.util.function.Predicate;

/**
 * Notes where and when Celery's workers begin stored tasks: only their events say that. No state
 * changes. Thread-safe; blocks, and throws {@link dev.warren.engine.db.StoreUnavailableException}.
 *
 * @param isCelerys whether a name is that of one of Celery's workers
 */
record CeleryStarts(Database database, Predicate<String> isCelerys) {
  private static final String NOTE =
      "update task {index primary} set worker = ?, started_at = ? where id = ? and group_id is null"
          + " and (started_at is null or started_at < ?)";

  void add(List<ObservedTask> events) {
    List<ObservedTask> starts =
        events.stream()
            .filter(event -> event.startedAt() != null)
            .filter(event -> event.step().worker() != null && isCelerys.test(event.step().worker()))
            .sorted(Comparator.comparing(event -> event.id().toString())) // as replies lock rows
            .toList();
    if (!starts.isEmpty()) {
      database.write(() ->
          database.batch(
              NOTE,
              starts,
              (to, start) ->
                  to.text(start.step().worker())
                      .timestamp(start.startedAt())
                      .id(StoreIds.inStore(start.id()))
                      .timestamp(start.startedAt())));
    }
  }
}
