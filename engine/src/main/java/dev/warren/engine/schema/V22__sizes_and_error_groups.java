package dev.warren.engine.schema;

import dev.warren.engine.task.ErrorFingerprint;
import dev.warren.engine.task.TaskRows;
import java.time.OffsetDateTime;
import java.util.List;
import java.util.UUID;
import java.util.function.Consumer;
import org.flywaydb.core.api.migration.BaseJavaMigration;
import org.flywaydb.core.api.migration.Context;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.jdbc.datasource.SingleConnectionDataSource;

/**
 * Gives tasks that are older than V4 their sizes, and failures that are older than V11 their
 * groups. It reads few rows at a time, because the texts of all may not fit into memory.
 */
final class V22__sizes_and_error_groups extends BaseJavaMigration {

  private static final int AT_ONCE = 25;
  private static final String LOGS =
      "coalesce((select sum(bytes) from task_log where task_id = task.id), 0)";

  private record Failure(UUID task, ErrorFingerprint error, OffsetDateTime at) {}

  @Override
  public void migrate(Context context) {
    JdbcClient jdbc =
        JdbcClient.create(new SingleConnectionDataSource(context.getConnection(), true));
    walk(
        jdbc,
        "content_bytes = 4 + %s or content_bytes > 0 and result_bytes = 0".formatted(LOGS)
            + " and (result is not null or error_trace is not null)",
        ids -> measure(jdbc, ids));
    walk(
        jdbc,
        "state = 'FAILED' and error_type is not null and error_fingerprint is null",
        ids -> failures(jdbc, ids).forEach(failure -> group(jdbc, failure)));
  }

  private static void walk(JdbcClient jdbc, String condition, Consumer<List<UUID>> step) {
    UUID after = new UUID(0, 0);
    while (true) {
      List<UUID> ids =
          jdbc.sql(
                  "select id from task where id > :after and ("
                      + condition
                      + ") order by id limit 5000")
              .param("after", after)
              .query(UUID.class)
              .list();
      if (ids.isEmpty()) {
        return;
      }
      for (int from = 0; from < ids.size(); from += AT_ONCE) {
        step.accept(ids.subList(from, Math.min(ids.size(), from + AT_ONCE)));
      }
      after = ids.get(ids.size() - 1);
    }
  }

  private static void measure(JdbcClient jdbc, List<UUID> ids) {
    jdbc.sql(
            """
            update task set
              content_bytes = %s + coalesce((select octet_length(args) + octet_length(kwargs)
                from task_content where task_id = task.id), 0),
              result_bytes = coalesce(octet_length(result), 0) + coalesce(octet_length(error_trace), 0)
            where id in (:ids)
            """
                .formatted(LOGS))
        .param("ids", ids)
        .update();
  }

  private static List<Failure> failures(JdbcClient jdbc, List<UUID> ids) {
    return jdbc.sql(
            "select id, error_type, error_message, error_trace,"
                + " coalesce(finished_at, submitted_at) as failed_at from task where id in (:ids)")
        .param("ids", ids)
        .query((row, index) ->
            new Failure(
                TaskRows.uuid(row, "id"),
                ErrorFingerprint.of(TaskRows.present(TaskRows.error(row))),
                row.getObject("failed_at", OffsetDateTime.class)))
        .list();
  }

  private static void group(JdbcClient jdbc, Failure failure) {
    ErrorFingerprint error = failure.error();
    OffsetDateTime at = failure.at();
    jdbc.sql("update task set error_fingerprint = ? where id = ?")
        .params(error.id(), failure.task())
        .update();
    jdbc.sql(
            "insert into error_group (fingerprint, error_type, error_message, frames, status,"
                + " first_seen, last_seen) values (?, ?, ?, ?, 'OPEN', ?, ?) on conflict do nothing")
        .params(
            error.id(), error.type(), error.message(), String.join("\n", error.frames()), at, at)
        .update();
    jdbc.sql("update error_group set first_seen = ? where fingerprint = ? and first_seen > ?")
        .params(at, error.id(), at)
        .update();
    // Once a minute: PostgreSQL keeps each version of the row until the migration has committed.
    jdbc.sql("update error_group set last_seen = ? where fingerprint = ? and last_seen < ?")
        .params(at, error.id(), at.minusMinutes(1))
        .update();
  }
}
