package dev.warren.engine.schema;

import dev.warren.engine.flow.UniqueKeys;
import dev.warren.engine.task.Flow;
import dev.warren.engine.task.TaskRows;
import java.util.UUID;
import org.flywaydb.core.api.migration.BaseJavaMigration;
import org.flywaydb.core.api.migration.Context;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.jdbc.datasource.SingleConnectionDataSource;

/**
 * Copies the keys of debounced tasks and workflows to today's hashes. b9dd35bb has hashed a series
 * without its lane, and 6e656701 a workflow without its tasks. A hash that a task holds stays its.
 */
final class V38__hashes_of_named_keys extends BaseJavaMigration {

  private record Key(UUID hash, UUID holder, String task, String queue, Flow flow) {}

  @Override
  public void migrate(Context context) {
    JdbcClient jdbc =
        JdbcClient.create(new SingleConnectionDataSource(context.getConnection(), true));
    jdbc
        .sql(
            """
            select k.hash, t.id, t.task, t.queue, t.flow from task_key k join task t on t.id = k.task_id
            where (t.finished_at is null or k.held_until is not null)
              and (t.task = 'warren.workflow' or t.flow like '%"debounce":{%')
            order by t.submitted_at desc
            """)
        .query((row, index) ->
            new Key(
                TaskRows.uuid(row, "hash"),
                TaskRows.uuid(row, "id"),
                TaskRows.text(row, "task"),
                TaskRows.text(row, "queue"),
                Flow.read(row.getString("flow"))))
        .list()
        .stream()
        .filter(key -> UniqueKeys.hasNamedKey(key.flow))
        .forEach(key -> copy(jdbc, key));
  }

  private static void copy(JdbcClient jdbc, Key key) {
    UUID hash =
        jdbc.sql("select args from task_content where task_id = ?")
            .param(key.holder)
            .query(String.class)
            .optional()
            .map(args -> UniqueKeys.ofNamedKey(key.task, args, key.queue, key.flow))
            .orElse(key.hash);
    if (!hash.equals(key.hash)) {
      // A call that has met the former hash has left a row that names no task.
      jdbc.sql("delete from task_key where hash = ? and task_id = hash").param(hash).update();
      jdbc.sql(
              "insert into task_key (hash, task_id, held_until) select cast(? as uuid), task_id,"
                  + " held_until from task_key where hash = ? on conflict do nothing")
          .params(hash, key.hash)
          .update();
    }
  }
}
