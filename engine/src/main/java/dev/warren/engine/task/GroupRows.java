package dev.warren.engine.task;

import dev.warren.engine.db.Database;
import dev.warren.engine.db.SqlValues;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.util.Collection;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** Reads groups. Their progress is summed up from their parts each time. */
public record GroupRows(Database database) {

  private static final String KNOWN =
      "select id, task, queue, items, chunk_size, submitted_at from task_group"
          + " where {filter stage in ('SEALED', 'RELEASED')}";

  private static final String SUMS =
      """
      select group_id, state, count(*) as parts, sum(items) as items, sum(done) as done,
        sum(failed) as failed, max(finished_at) as finished_at
      from task where group_id {in :groups} group by group_id, state
      """;

  public Optional<TaskGroup> find(UUID id) {
    return withSums(
            database.sql(KNOWN + " and id = :id").param("id", id).query(GroupRows::group).list())
        .stream()
        .findFirst();
  }

  public List<TaskGroup> list(@Nullable UUID before, int limit) {
    return withSums(
        database
            .sql(
                KNOWN
                    + (before == null ? "" : " and id < :before")
                    + " order by id desc limit :limit")
            .param("before", before)
            .param("limit", limit)
            .query(GroupRows::group)
            .list());
  }

  private static TaskGroup group(ResultSet row, int index) throws SQLException {
    return new TaskGroup(
        TaskRows.uuid(row, "id"),
        TaskRows.text(row, "task"),
        TaskRows.text(row, "queue"),
        row.getInt("items"),
        row.getInt("chunk_size"),
        0,
        0,
        0,
        Map.of(),
        TaskRows.instant(row, "submitted_at"),
        null);
  }

  private List<TaskGroup> withSums(List<TaskGroup> groups) {
    Map<UUID, Sums> sums = sums(groups.stream().map(TaskGroup::id).toList());
    return groups.stream()
        .map(group -> sums.getOrDefault(group.id(), new Sums()).of(group))
        .toList();
  }

  private Map<UUID, Sums> sums(Collection<UUID> groups) {
    Map<UUID, Sums> sums = new HashMap<>();
    database
        .sql(SUMS)
        .param("groups", SqlValues.ids(groups))
        .query(row -> {
          sums.computeIfAbsent(TaskRows.uuid(row, "group_id"), id -> new Sums()).add(row);
        });
    return sums;
  }

  /** The sums over the parts of a group. Not thread-safe. */
  private static final class Sums {
    private final Map<TaskState, Integer> parts = new EnumMap<>(TaskState.class);
    private int done;
    private int failed;
    private int cancelled;
    private @Nullable Instant finishedAt;

    void add(ResultSet row) throws SQLException {
      TaskState state = TaskState.valueOf(TaskRows.text(row, "state"));
      parts.put(state, row.getInt("parts"));
      // the remaining items of a finished part were revoked
      int given = state.isFinished() ? row.getInt("items") - row.getInt("done") : 0;
      done += row.getInt("done") + given;
      failed += row.getInt("failed") + given;
      cancelled += state == TaskState.REVOKED ? given : 0;
      Instant at = TaskRows.timestamp(row, "finished_at");
      if (at != null && (finishedAt == null || at.isAfter(finishedAt))) {
        finishedAt = at;
      }
    }

    TaskGroup of(TaskGroup group) {
      boolean finished = parts.keySet().stream().allMatch(TaskState::isFinished);
      Instant end = finishedAt == null ? group.submittedAt() : finishedAt;
      return new TaskGroup(
          group.id(),
          group.task(),
          group.queue(),
          group.items(),
          group.chunkSize(),
          done,
          failed,
          cancelled,
          parts,
          group.submittedAt(),
          finished ? end : null);
    }
  }
}
