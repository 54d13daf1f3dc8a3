package dev.warren.engine.schema;

import dev.warren.engine.task.ErrorFingerprint;
import dev.warren.engine.task.ItemError;
import java.time.OffsetDateTime;
import java.util.List;
import java.util.UUID;
import org.flywaydb.core.api.migration.BaseJavaMigration;
import org.flywaydb.core.api.migration.Context;
import org.jspecify.annotations.NullMarked;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.jdbc.datasource.SingleConnectionDataSource;

/**
 * Moves failed chunks from the error {@code ItemsFailed} to the errors of their items. A new error
 * takes over what an operator has decided. Reads one chunk at a time, because each may be large.
 */
@NullMarked
final class V45__errors_of_stored_chunks extends BaseJavaMigration {

  private static final String CHUNKS =
      """
      select t.id from error_group g join task t on t.error_fingerprint = g.fingerprint
      where g.error_type = 'ItemsFailed' and t.group_id is not null and t.state = 'FAILED'
        and t.result is not null and t.finished_at is not null
      """;

  private static final String ADD_GROUP =
      """
      insert into error_group (fingerprint, error_type, error_message, frames, status,
        ignored_until, first_seen, last_seen)
      select ?, ?, ?, ?, g.status, g.ignored_until, g.first_seen, g.last_seen
      from error_group g join task t on t.error_fingerprint = g.fingerprint
      where t.id = ? and not exists (select 1 from error_group where fingerprint = ?)
      """;

  private record Chunk(List<ItemError> errors, OffsetDateTime finishedAt) {}

  @Override
  public void migrate(Context context) {
    JdbcClient jdbc =
        JdbcClient.create(new SingleConnectionDataSource(context.getConnection(), true));
    jdbc.sql(CHUNKS)
        .query((row, index) -> row.getObject(1, UUID.class))
        .list()
        .forEach(id -> regroup(jdbc, id));
    jdbc.sql(
            "delete from error_group where error_type = 'ItemsFailed'"
                + " and not exists (select 1 from task where error_fingerprint = fingerprint)")
        .update();
  }

  private static void regroup(JdbcClient jdbc, UUID id) {
    jdbc.sql("select result, finished_at from task where id = ? for update")
        .param(id)
        .query((row, index) ->
            new Chunk(ItemError.in(row.getString(1)), row.getObject(2, OffsetDateTime.class)))
        .optional()
        .ifPresent(chunk -> chunk.errors.forEach(items -> add(jdbc, id, items, chunk.finishedAt)));
    jdbc.sql("update task set error_fingerprint = null where id = ?").param(id).update();
  }

  private static void add(JdbcClient jdbc, UUID chunk, ItemError items, OffsetDateTime at) {
    ErrorFingerprint error = items.fingerprint();
    String frames = String.join("\n", error.frames());
    jdbc.sql(ADD_GROUP)
        .params(error.id(), error.type(), error.message(), frames, chunk, error.id())
        .update();
    jdbc.sql(
            "insert into item_error (task_id, fingerprint, items, error_message, finished_at)"
                + " values (?, ?, ?, ?, ?) on conflict do nothing")
        .params(chunk, error.id(), items.items(), items.message(), at)
        .update();
  }
}
