package dev.warren.engine.schema;

import dev.warren.engine.task.TaskRows;
import dev.warren.wire.codec.Json;
import dev.warren.wire.step.StepRecord;
import java.util.List;
import java.util.UUID;
import org.flywaydb.core.api.migration.BaseJavaMigration;
import org.flywaydb.core.api.migration.Context;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.jdbc.datasource.SingleConnectionDataSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;
import tools.jackson.databind.node.StringNode;

/**
 * Names the child that has won a wait as its step is named now. Up to 048412c6, that name had the
 * number of the try, and the failure of a task with steps did not always hold it.
 */
final class V46__winners_and_strict_code extends BaseJavaMigration {
  private static final String SUFFIX = "( \\(child\\))? \\(try [0-9]+\\)$";

  private record Choice(UUID task, String name, boolean isRace, String value) {}

  @Override
  public void migrate(Context context) {
    JdbcClient jdbc =
        JdbcClient.create(new SingleConnectionDataSource(context.getConnection(), true));
    jdbc.sql(
            "update task set durable_state = replace(durable_state, '\"isStrict\":false', '\"isStrict\":true')"
                + " where stepless is not true and durable_state like '%\"isStrict\":false%'")
        .update();
    jdbc.sql(
            "select task_id, name, kind, step_value from task_step where bytes < 2000 and"
                + " ((kind = 'STEP' and step_value like '\"% (try %)\"')"
                + " or (kind = 'SIGNAL' and step_value like '{\"child\":\"% (try %)\"}'))")
        .query((row, index) ->
            new Choice(
                TaskRows.uuid(row, "task_id"),
                TaskRows.text(row, "name"),
                TaskRows.text(row, "kind").equals("SIGNAL"),
                TaskRows.text(row, "step_value")))
        .list()
        .forEach(choice -> rename(jdbc, choice));
  }

  private static void rename(JdbcClient jdbc, Choice choice) {
    JsonNode json = Json.forTrees().readTree(choice.value);
    String before = (choice.isRace ? json.path("child") : json).asString("");
    String now = before.replaceFirst(SUFFIX, "");
    List<String> children =
        jdbc.sql(
                "select name from task_step where task_id = ? and name in (?, ?) and kind in ('CHILD', 'ATTEMPT')")
            .params(choice.task, before, now)
            .query((row, index) -> TaskRows.text(row, "name"))
            .list();
    if (children.contains(now) && !children.contains(before)) {
      String value =
          (json instanceof ObjectNode race ? race.put("child", now) : StringNode.valueOf(now))
              .toString();
      jdbc.sql("update task_step set step_value = ?, bytes = ? where task_id = ? and name = ?")
          .params(value, StepRecord.bytes(value), choice.task, choice.name)
          .update();
    }
  }
}
