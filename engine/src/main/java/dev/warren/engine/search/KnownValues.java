package dev.warren.engine.search;

import dev.warren.engine.db.Database;
import dev.warren.engine.task.TaskRows;
import dev.warren.engine.task.TaskState;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Names and values that tasks have, to suggest them for a search. Thread-safe; blocks for the
 * database, and throws {@link dev.warren.engine.db.StoreUnavailableException} if that fails.
 *
 * <p>Uses a database that has its tables.
 */
public record KnownValues(Database database) {

  private static final int OF_A_STATE = 10_000 / TaskState.values().length;

  private static final String NEWEST =
      "select task, queue, worker, error_type, schedule_id, labels from task where state = :state"
          + " order by state desc, submitted_at desc, id desc limit :limit";

  /**
   * The values of 10,000 tasks: the newest ones of each state.
   *
   * @return sets of values by the fields of a search, such as {@code task}, {@code label} and
   *     {@code label.customer}
   */
  public Map<String, SortedSet<String>> read() {
    Map<String, SortedSet<String>> values = new TreeMap<>();
    for (TaskState state : TaskState.values()) {
      database
          .standalone(NEWEST)
          .param("state", state.name())
          .param("limit", OF_A_STATE)
          .query(row -> {
            add(values, "task", row.getString("task"));
            add(values, "queue", row.getString("queue"));
            add(values, "worker", row.getString("worker"));
            add(values, "error", row.getString("error_type"));
            add(values, "schedule", row.getString("schedule_id"));
            TaskRows.labels(row.getString("labels"))
                .forEach((name, value) -> {
                  add(values, "label", name);
                  add(values, "label." + name, value);
                });
          });
    }
    return values;
  }

  private static void add(
      Map<String, SortedSet<String>> values, String field, @Nullable String value) {
    if (value != null) {
      values.computeIfAbsent(field, name -> new TreeSet<>()).add(value);
    }
  }
}
