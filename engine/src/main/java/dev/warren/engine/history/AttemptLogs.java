package dev.warren.engine.history;

import dev.warren.engine.db.Database;
import dev.warren.engine.db.ParameterBinder;
import dev.warren.engine.task.StoredTask;
import dev.warren.engine.task.TaskRows;
import java.nio.charset.StandardCharsets;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Collectors;

/**
 * What attempts have logged. A task keeps the logs of its newest ten attempts. Their size counts as
 * part of its contents.
 */
public record AttemptLogs(Database database) {

  private static final int MOST_ATTEMPTS = 10;

  private static final String INSERT =
      """
      insert into task_log (task_id, generation, attempt, {quoted lines}, bytes)
      select {typed ?, uuid}, {typed ?, int}, {typed ?, int}, {typed ?, text}, {typed ?, bigint}
      {ifAbsent task_id}
      """;

  private static final String COUNT =
      "update task {index primary} set content_bytes = content_bytes + ? where id = ?";

  private static final String OLD = "task_id = ? and (generation <> ? or attempt <= ?)";

  private static final String UNCOUNT_OLD =
      "update task {index primary} set content_bytes = content_bytes"
          + (" - coalesce((select sum(bytes) from task_log where " + OLD + "), 0) where id = ?");

  private static final String DELETE_OLD = "{deleteFrom task_log, primary} where " + OLD;

  /**
   * The log of one attempt.
   *
   * @param lines a JSON array
   */
  public record AttemptLog(UUID task, int generation, int attempt, String lines) {

    private long bytes() {
      return lines.getBytes(StandardCharsets.UTF_8).length;
    }

    private boolean mayFollowOld() {
      return generation > 0 || attempt > MOST_ATTEMPTS;
    }
  }

  /** Adds logs in the current transaction, which has locked their tasks. */
  public void add(List<AttemptLog> logs) {
    List<AttemptLog> added =
        database.changed(
            INSERT,
            logs,
            (to, log) ->
                to.id(log.task())
                    .count(log.generation())
                    .count(log.attempt())
                    .text(log.lines())
                    .number(log.bytes()));
    database.batch(COUNT, added, (to, log) -> to.number(log.bytes()).id(log.task()));
    Map<UUID, AttemptLog> last = // of each task, so that no size counts twice
        added.stream()
            .filter(AttemptLog::mayFollowOld)
            .collect(Collectors.toMap(AttemptLog::task, log -> log, (earlier, later) -> later));
    List<AttemptLog> later = List.copyOf(last.values());
    database.batch(UNCOUNT_OLD, later, (to, log) -> bindOld(to, log).id(log.task()));
    database.batch(DELETE_OLD, later, AttemptLogs::bindOld);
  }

  private static ParameterBinder bindOld(ParameterBinder to, AttemptLog log) throws SQLException {
    return to.id(log.task()).count(log.generation()).count(log.attempt() - MOST_ATTEMPTS);
  }

  /** The lines of an attempt; empty if none are kept. */
  public Optional<String> find(StoredTask task, int attempt) {
    return database
        .sql(
            "select {quoted lines} from task_log where task_id = :id and attempt = :attempt"
                + " order by generation desc limit 1")
        .param("id", task.id())
        .param("attempt", attempt)
        .query((row, index) -> TaskRows.text(row, "lines"))
        .optional();
  }
}
