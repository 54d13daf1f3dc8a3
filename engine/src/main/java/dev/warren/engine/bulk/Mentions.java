package dev.warren.engine.bulk;

import dev.warren.engine.db.Database;
import dev.warren.engine.search.TaskFilter;
import dev.warren.engine.task.ExactJson;
import dev.warren.engine.task.ItemOutcomes;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;
import tools.jackson.databind.node.StringNode;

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
    maskErrors(database);
    for (String key : values) {
      database.standalone("delete from gate where gate_key = ?").param("=" + key).update();
    }
  }

  /** The calls of a batch share its error, which may quote any of them. */
  private void maskErrors(Database database) {
    String failed = "state in ('FAILED', 'REVOKED', 'EXPIRED', 'RETRYING')";
    mask(database, "task", "id", failed, "error_message", "error_trace");
    mask(database, "task_attempt", "task_id", "true", "error_message");
    mask(
        database,
        "task_step",
        "task_id",
        "task_id in (select parent_id from task where state = 'FAILED')",
        "error_message");
    replace(
        database,
        new Column("task", "id", failed + " and failed > 0", "result"),
        this::maskedOutcomes);
    replace(
        database,
        new Column("task_recipient", "task_id", "true", "python_error"),
        this::maskedJson);
  }

  private String maskedOutcomes(String outcomes) {
    return Objects.requireNonNull(ItemOutcomes.elements(outcomes)).stream()
        .map(
            one ->
                ItemOutcomes.isValue(one) || one.equals(ItemOutcomes.ERASED)
                    ? one
                    : maskedJson(one))
        .collect(Collectors.joining(",", "[", "]"));
  }

  private String maskedJson(String json) {
    return ExactJson.write(maskedTexts(ExactJson.read(json)));
  }

  private JsonNode maskedTexts(JsonNode node) {
    if (node instanceof ObjectNode object) {
      object.properties().forEach(member -> member.setValue(maskedTexts(member.getValue())));
    } else if (node instanceof ArrayNode array) {
      return array.arrayNode().addAll(array.valueStream().map(this::maskedTexts).toList());
    }
    return node.isString() ? StringNode.valueOf(masked(node.asString())) : node;
  }

  /** A column of the rows that meet a condition. */
  private record Column(String table, String id, String condition, String name) {}

  private void mask(
      Database database, String table, String id, String condition, String... columns) {
    for (String column : columns) {
      replace(database, new Column(table, id, condition, column), this::masked);
    }
  }

  private void replace(Database database, Column column, UnaryOperator<String> masker) {
    String sql =
        "update %s set %s = ? where %s = ? and %2$s = ?"
            .formatted(column.table, column.name, column.id);
    rows(database, column)
        .forEach(
            row -> {
              String masked = masker.apply(row.getValue());
              if (!masked.equals(row.getValue())) {
                database.standalone(sql).params(masked, row.getKey(), row.getValue()).update();
              }
            });
  }

  /** How many rows of a table mention a value. */
  int count(Database database, String table, String id, String column) {
    return (int)
        rows(database, new Column(table, id, "true", column))
            .filter(row -> areIn(row.getValue()))
            .count();
  }

  /**
   * The ids and texts of the rows that may mention a value. Reads the texts of one id at a time.
   */
  private Stream<Map.Entry<Object, String>> rows(Database database, Column column) {
    String search =
        "select %s from %s where %s and position(? in %s) > 0"
            .formatted(column.id, column.table, column.condition, column.name);
    String texts =
        "select %s from %s where %s = ? and %1$s is not null"
            .formatted(column.name, column.table, column.id);
    return values.stream()
        .flatMap(
            value ->
                database
                    .standalone(search)
                    .param(value)
                    .query((row, index) -> row.getObject(1))
                    .list()
                    .stream())
        .distinct()
        .flatMap(
            id ->
                database
                    .standalone(texts)
                    .param(id)
                    .query((row, index) -> Map.entry(id, row.getString(1)))
                    .list()
                    .stream());
  }
}
