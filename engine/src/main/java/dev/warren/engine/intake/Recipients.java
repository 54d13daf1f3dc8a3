package dev.warren.engine.intake;

import dev.warren.engine.db.Database;
import dev.warren.engine.db.SqlValues;
import dev.warren.engine.task.StoredTask;
import dev.warren.engine.task.TaskRows;
import dev.warren.wire.PythonError;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.json.JsonMapper;

/**
 * The Celery clients that wait for replies. Thread-safe. Each call is one transaction, and throws
 * {@link dev.warren.engine.db.StoreUnavailableException} if that fails.
 *
 * <p>A task has a {@code reply_at} until the broker has its reply. So nothing that ends a task
 * needs to know about its recipient.
 */
public record Recipients(Database database) {

  private static final String DUE =
      "select id, content_bytes + result_bytes as bytes from task {index task_reply_at} where reply_at %s and reply_at <= :now and finished_at is not null limit :limit for update skip locked"
          .formatted(SqlValues.IS_SET);

  private static final String MOVE = "update task {index primary} set reply_at = ? where id = ?";
  private static final long MOST_BYTES = 8_000_000;

  /** A finished task whose reply is due. */
  public record Due(StoredTask task, Recipient recipient, @Nullable PythonError python) {}

  /** Claims replies, which no other engine sends before the lease ends. */
  public List<Due> claim(Instant now, Instant leaseUntil, int limit) {
    if (database.idle().isIdle()) {
      return List.of();
    }
    return database.write(() -> {
      List<UUID> ids = new ArrayList<>();
      long[] bytes = {0};
      database
          .sql(DUE)
          .param("now", SqlValues.time(now))
          .param("limit", limit)
          .query(row -> {
            if (bytes[0] < MOST_BYTES) {
              ids.add(TaskRows.uuid(row, "id"));
              bytes[0] += row.getLong("bytes");
            }
          });
      database.batch(MOVE, ids, (to, id) -> to.timestamp(leaseUntil).id(id));
      return ids.isEmpty()
          ? List.of()
          : database
              .sql(
                  "select %s, reply_to, correlation_id, python_error from task join task_recipient on task_id = id where id {in :ids}"
                      .formatted(TaskRows.COLUMNS))
              .param("ids", SqlValues.ids(ids))
              .query(Recipients::due)
              .list();
    });
  }

  private static Due due(ResultSet row, int index) throws SQLException {
    String python = row.getString("python_error");
    return new Due(
        TaskRows.task(row, index),
        new Recipient(TaskRows.text(row, "reply_to"), TaskRows.text(row, "correlation_id")),
        python == null ? null : JsonMapper.shared().readValue(python, PythonError.class));
  }

  /**
   * The broker has the replies of these tasks, or their clients are gone. A task that has gained a
   * recipient since its lease began stays due.
   */
  public void sent(Collection<UUID> ids, Instant leaseUntil) {
    database.write(() ->
        database.batch(
            "update task {index primary} set reply_at = null where id = ? and {filter reply_at = ?}",
            ids.stream().sorted().toList(),
            (to, id) -> to.id(id).timestamp(leaseUntil)));
  }
}
