package dev.warren.engine.bulk;

import dev.warren.engine.db.Database;
import dev.warren.engine.search.TaskFilter;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * The values by which the search of an erasure names its subject: those of labels, keys and
 * arguments. Texts that belong to no task may mention them.
 */
record Mentions(Set<String> values) {
  private static final String MASK = "[…]";

  /** A shorter value occurs by chance. It also keeps a masked text within its column. */
  private static final int SHORTEST = 4;

  static Mentions of(TaskFilter filter) {
    return new Mentions(
        filter.conditions().stream()
            .filter(condition -> !condition.isNegated())
            .flatMap(
                condition ->
                    condition.values().stream().map(value -> text(condition.field(), value)))
            .filter(text -> text.length() >= SHORTEST)
            .collect(Collectors.toCollection(TreeSet::new)));
  }

  private static String text(TaskFilter.Field field, TaskFilter.Value value) {
    if (value instanceof TaskFilter.Label label) {
      return Objects.toString(label.value(), "");
    }
    if (value instanceof TaskFilter.Argument argument) {
      return argument.text().replaceAll("^\\*+|\\*+$", "");
    }
    return field == TaskFilter.Field.KEY ? ((TaskFilter.Exact) value).text() : "";
  }

  /** Replaces each value that stands for itself, and is no part of a longer word or address. */
  String masked(String text) {
    String masked = text;
    for (String value : values) {
      masked =
          masked.replaceAll("(?<![\\w@.+-])" + Pattern.quote(value) + "(?![\\w@-]|\\.\\w)", MASK);
    }
    return masked;
  }

  boolean areIn(String text) {
    return !masked(text).equals(text);
  }

  /**
   * Masks the values in the store's history. Reads whole tables, each in a statement of its own.
   */
  void maskHistory(Database database) {
    mask(database, "audit", "id", "true", "subject", "parameters");
    mask(database, "bulk_operation", "id", "state <> 'RUNNING'", "task_filter");
    mask(database, "error_group", "fingerprint", "true", "error_message");
    mask(
        database,
        "observed_task",
        "id",
        "true",
        "args",
        "kwargs",
        "result",
        "error_message",
        "error_trace");
    for (String key : values) {
      database.standalone("delete from gate where gate_key = ?").param("=" + key).update();
    }
  }

  private void mask(
      Database database, String table, String id, String condition, String... columns) {
    for (String column : columns) {
      rows(database, table, id, condition, column)
          .forEach(
              (row, text) ->
                  database
                      .standalone("update %s set %s = ? where %s = ?".formatted(table, column, id))
                      .params(masked(text), row)
                      .update());
    }
  }

  /** How many rows of a table mention a value. */
  int count(Database database, String table, String id, String column) {
    return rows(database, table, id, "true", column).size();
  }

  private Map<Object, String> rows(
      Database database, String table, String id, String condition, String column) {
    Map<Object, String> rows = new HashMap<>();
    String sql =
        "select %s, %s from %s where %s and position(? in %2$s) > 0"
            .formatted(id, column, table, condition);
    for (String value : values) {
      database
          .standalone(sql)
          .param(value)
          .query((row, index) -> Map.entry(row.getObject(1), row.getString(2)))
          .list()
          .stream()
          .filter(row -> areIn(row.getValue()))
          .forEach(row -> rows.put(row.getKey(), row.getValue()));
    }
    return rows;
  }
}
