package dev.warren.engine.bulk;

import dev.warren.engine.db.Database;
import dev.warren.engine.search.TaskFilter;
import dev.warren.engine.task.ExactJson;
import dev.warren.engine.task.ItemOutcomes;
import dev.warren.engine.task.TaskState;
import dev.warren.wire.step.FailedStep;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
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
            .flatMap(condition ->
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

  /** Masks the values in the store's history. Reads whole tables, a page in each statement. */
  void maskHistory(Database database) {
    mask(database, TextScan.all("audit", "id"), "subject", "parameters");
    mask(
        database,
        new TextScan("bulk_operation", "id", "state <> 'RUNNING'", List.of("id")),
        "task_filter");
    mask(database, TextScan.all("error_group", "fingerprint"), "error_message");
    mask(
        database,
        TextScan.all("observed_task", "id"),
        "args",
        "kwargs",
        "result",
        "error_message",
        "error_trace");
    maskErrors(database);
    for (String key : values) {
      database
          .standalone("{deleteFrom gate, primary} where gate_key = ?")
          .param("=" + key)
          .update();
    }
  }

  /** The calls of a batch share its error, which may quote any of them. */
  private void maskErrors(Database database) {
    for (TaskState state : EnumSet.complementOf(EnumSet.of(TaskState.SUCCEEDED))) {
      TextScan tasks =
          new TextScan("task", "id", "state = '" + state + "'", List.of("state", "submitted_at"));
      mask(database, tasks, "error_message", "error_trace");
      replace(database, tasks, "result", this::maskedOutcomes);
    }
    mask(database, TextScan.all("task_attempt", "task_id"), "error_message");
    mask(database, TextScan.all("item_error", "task_id"), "error_message");
    TextScan steps = TextScan.all("task_step", "task_id");
    for (Object task : steps.idsContaining(database, "error_message", values)) {
      dropEncodedExceptions(database, task);
      replaceIn(database, steps, task, "error_message", "error_message", this::masked);
    }
    replace(
        database,
        steps,
        "step_value",
        "case when error_type is not null then step_value end",
        this::maskedFailedStep);
    replace(database, TextScan.all("task", "id"), "durable_state", this::maskedStory);
    replace(database, TextScan.all("task_recipient", "task_id"), "python_error", this::maskedJson);
  }

  /** They cannot be masked. A later run makes such an exception from its class and its message. */
  private void dropEncodedExceptions(Database database, Object task) {
    List<Map.Entry<String, String>> failures =
        database
            .standalone(
                "select error_message, step_value from task_step where task_id = ? and kind in ('STEP', 'ATTEMPT') and error_message is not null and step_value is not null")
            .param(task)
            .query((row, number) -> Map.entry(row.getString(1), row.getString(2)))
            .list();
    for (Map.Entry<String, String> failure : failures) {
      FailedStep step = FailedStep.read(failure.getValue());
      if (areIn(failure.getKey()) && step.thrown() != null && !step.thrown().startsWith("[")) {
        database
            .standalone(
                "update task_step {index primary} set step_value = ? where task_id = ? and error_message = ? and step_value = ?")
            .params(
                new FailedStep(step.tries(), step.marker(), null).text(),
                task,
                failure.getKey(),
                failure.getValue())
            .update();
      }
    }
  }

  /** Masks a {@link FailedStep}, or the errors in a chunk's checkpoint. */
  private String maskedFailedStep(String json) {
    JsonNode step = ExactJson.read(json);
    step.forEach(item -> maskMembers(item, "message", "trace"));
    String thrown = step.path("thrown").asString("");
    if (thrown.startsWith("[")) {
      JsonNode causes = ExactJson.read(thrown);
      causes.forEach(cause -> maskMembers(cause, "message", "base", "fields"));
      ((ObjectNode) step).put("thrown", ExactJson.write(causes));
    }
    return ExactJson.write(step);
  }

  private String maskedStory(String json) {
    JsonNode state = ExactJson.read(json);
    state.at("/story/tries").forEach(tries -> maskMembers(tries.path("error"), "message"));
    maskMembers(state.at("/story/failure"), "message");
    return ExactJson.write(state);
  }

  private void maskMembers(JsonNode node, String... names) {
    for (String name : names) {
      if (node instanceof ObjectNode object && object.has(name)) {
        object.set(name, maskedTexts(object.get(name)));
      }
    }
  }

  private String maskedOutcomes(String result) {
    List<String> outcomes = ItemOutcomes.elements(result);
    if (outcomes == null) {
      return result;
    }
    return outcomes.stream()
        .map(one ->
            ItemOutcomes.isValue(one) || one.equals(ItemOutcomes.ERASED) ? one : maskedJson(one))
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

  private void mask(Database database, TextScan rows, String... columns) {
    for (String column : columns) {
      replace(database, rows, column, this::masked);
    }
  }

  private void replace(
      Database database, TextScan rows, String column, UnaryOperator<String> masker) {
    replace(database, rows, column, column, masker);
  }

  /**
   * @param wanted an expression that is the column, or null in the rows to leave alone
   */
  private void replace(
      Database database,
      TextScan rows,
      String column,
      String wanted,
      UnaryOperator<String> masker) {
    for (Object id : rows.idsContaining(database, wanted, values)) {
      replaceIn(database, rows, id, column, wanted, masker);
    }
  }

  private static void replaceIn(
      Database database,
      TextScan rows,
      Object id,
      String column,
      String wanted,
      UnaryOperator<String> masker) {
    String sql =
        "update %s {index primary} set %s = ? where %s = ? and %2$s = ?"
            .formatted(rows.table(), column, rows.id());
    for (String text : rows.texts(database, wanted, id)) {
      String masked = masker.apply(text);
      if (!masked.equals(text)) {
        database.standalone(sql).params(masked, id, text).update();
      }
    }
  }

  /** How many rows of a table mention a value. */
  int count(Database database, String table, String id, String column) {
    TextScan rows = TextScan.all(table, id);
    return (int)
        rows.idsContaining(database, column, values).stream()
            .flatMap(one -> rows.texts(database, column, one).stream())
            .filter(this::areIn)
            .count();
  }
}
