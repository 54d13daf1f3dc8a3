package dev.warren.engine.history;

import dev.warren.engine.db.Database;
import dev.warren.engine.db.SqlStatement;
import dev.warren.engine.db.SqlValues;
import dev.warren.engine.history.ErrorGroup.Failures;
import dev.warren.engine.history.ErrorGroup.Status;
import dev.warren.engine.task.ErrorFingerprint;
import dev.warren.engine.task.ItemError;
import dev.warren.engine.task.StoredTask;
import dev.warren.engine.task.TaskRows;
import dev.warren.wire.Precondition;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.simple.JdbcClient;

/**
 * The groups of equal failures, shared by all producers. Thread-safe; blocks for the database, and
 * throws {@link dev.warren.engine.db.StoreUnavailableException} if that fails.
 */
public record ErrorGroups(Database database) {

  /** Groups that were not seen for so long are forgotten, and the oldest of too many. */
  private static final Duration KEPT = Duration.ofDays(30);

  private static final int MOST_GROUPS = 10_000;

  /** Many equal failures change their group's row no more often than this. */
  private static final Duration PRECISION = Duration.ofSeconds(1);

  /** The status as it is now: the time of an ignored group may have passed. */
  private static final String STATUS =
      "case when status = 'IGNORED' and ignored_until <= :now then 'OPEN' else status end";

  private static final String SELECT =
      "select fingerprint, error_type, error_message, frames, ignored_until, first_seen,"
          + " last_seen, "
          + STATUS
          + " as status_now from error_group g where ";

  private static final String LATEST = "last_seen desc, fingerprint desc limit :limit";

  private static final String SEEN =
      """
      update error_group {index primary} set last_seen = ?,
        status = case when status = 'RESOLVED' then 'REGRESSED' else status end
      where fingerprint = ?
      """;

  /** No reply waits for a group that another transaction changes. */
  private static final String OUTDATED =
      """
      select fingerprint from error_group {index primary}
      where fingerprint {in :ids} and (last_seen < :before or status = 'RESOLVED')
      for update skip locked
      """;

  private static final String INSERT =
      """
      insert into error_group (fingerprint, error_type, error_message, frames, status, first_seen,
        last_seen)
      values (?, ?, ?, ?, 'OPEN', ?, ?) {ifAbsent fingerprint}
      """;

  private static final String INSERT_ITEMS =
      """
      insert into item_error (task_id, fingerprint, items, error_message, finished_at)
      values (?, ?, ?, ?, ?) {ifAbsent task_id}
      """;

  private static final String DELETE_UNUSED =
      """
      {deleteFrom error_group, primary}
      where not exists (select 1 from task t where t.error_fingerprint = error_group.fingerprint)
        and not exists (select 1 from item_error i where i.fingerprint = error_group.fingerprint) and
      """;

  private static final String FORGET_OLD = DELETE_UNUSED + "last_seen < :before";

  private static final String FORGET_MANY =
      """
      {deleteFrom error_group, error_group_last_seen} where last_seen < (
        select last_seen from (
          select last_seen from error_group order by last_seen desc limit 1 offset :most) last_kept)
      """;

  // --- failures ----------------------------------------------------------------------------------

  /**
   * Records failures in their groups, within the caller's transaction.
   *
   * @param changed tasks, among which each failed chunk adds the errors of its items
   */
  public void add(Collection<ErrorFingerprint> ofTasks, List<StoredTask> changed, Instant now) {
    List<Map.Entry<UUID, ItemError>> ofItems = new ArrayList<>();
    changed.forEach(
        task -> ItemError.of(task).forEach(error -> ofItems.add(Map.entry(task.id(), error))));
    database.batch(
        INSERT_ITEMS,
        ofItems,
        (to, one) ->
            to.id(one.getKey())
                .text(one.getValue().fingerprint().id())
                .count(one.getValue().items())
                .text(one.getValue().message())
                .timestamp(now));
    List<ErrorFingerprint> all = new ArrayList<>(ofTasks);
    ofItems.forEach(one -> all.add(one.getValue().fingerprint()));
    add(all, now);
  }

  private void add(Collection<ErrorFingerprint> failures, Instant now) {
    if (failures.isEmpty()) {
      return;
    }
    TreeMap<String, ErrorFingerprint> distinct = new TreeMap<>(); // the order prevents deadlocks
    failures.forEach(failure -> distinct.put(failure.id(), failure));
    List<ErrorFingerprint> all = List.copyOf(distinct.values());
    Set<String> known =
        database
            .sql("select fingerprint from error_group where fingerprint {in :ids}")
            .param("ids", SqlValues.texts(distinct.keySet()))
            .query(String.class)
            .set();
    List<String> outdated =
        database
            .sql(OUTDATED)
            .param("ids", SqlValues.texts(known))
            .param("before", SqlValues.time(now.minus(PRECISION)))
            .query(String.class)
            .list();
    database.batch(SEEN, outdated, (to, id) -> to.timestamp(now).text(id));
    database.batch(
        INSERT,
        all.stream().filter(one -> !known.contains(one.id())).toList(),
        (to, one) ->
            to.text(one.id())
                .text(one.type())
                .text(one.message())
                .text(String.join("\n", one.frames()))
                .timestamp(now)
                .timestamp(now));
    if (known.size() < all.size()) {
      database.sql(FORGET_OLD).param("before", SqlValues.time(now.minus(KEPT))).update();
      database.sql(FORGET_MANY).param("most", MOST_GROUPS).update();
    }
  }

  /**
   * The groups of these tasks, and of the earlier attempts that may have held them. Within a
   * transaction.
   */
  public List<String> ofTasks(List<UUID> tasks) {
    List<String> groups =
        new ArrayList<>(
            database
                .sql(
                    "select error_fingerprint from task where id {in :ids} and error_fingerprint is not null"
                        + " union select fingerprint from item_error where task_id {in :ids}",
                    tasks)
                .query(String.class)
                .list());
    Set<ErrorFingerprint> earlier =
        database
            .sql(
                "select distinct error_type, error_message, {asText null} as error_trace from task_attempt where task_id {in :ids} and error_type is not null",
                tasks)
            .query((row, index) -> ErrorFingerprint.of(TaskRows.present(TaskRows.error(row))))
            .set();
    for (ErrorFingerprint error : earlier) {
      groups.addAll(
          database
              .sql("select fingerprint from error_group where error_type = ? and error_message = ?")
              .params(error.type(), error.message())
              .query(String.class)
              .list());
    }
    return groups;
  }

  /** Deletes those of the groups that no task has any more. Within a transaction. */
  public void forgetUnused(List<String> groups) {
    database
        .sql(DELETE_UNUSED + "fingerprint {in :ids}")
        .param("ids", SqlValues.texts(groups))
        .update();
  }

  /**
   * Deletes the open groups that no task has any more. A held task that is cancelled loses its
   * error, so no erasure finds that group by the task. Within a transaction.
   */
  public void forgetOpenWithoutTasks() {
    database
        .sql(
            DELETE_UNUSED
                + """
                status = 'OPEN' and fingerprint not in (
                    select distinct error_fingerprint from observed_task where error_fingerprint is not null)
                """)
        .update();
  }

  // --- reading -----------------------------------------------------------------------------------

  /**
   * Groups, those that were seen last first.
   *
   * @param statuses only groups in one of these; empty for all
   * @param task only groups with a failed task of this name, or null
   * @param queue only groups with a failed task of this queue, or null
   */
  public List<ErrorGroup> list(
      Set<Status> statuses, @Nullable String task, @Nullable String queue, int limit, Instant now) {
    return matching(SELECT + "%s order by " + LATEST, statuses, task, queue, now)
        .param("limit", limit)
        .query(ErrorGroups::group)
        .list();
  }

  /** As {@link #list}, but those with the most tasks first. Reads the index of all their tasks. */
  public List<ErrorGroup> mostFrequent(
      Set<Status> statuses, @Nullable String task, @Nullable String queue, int limit, Instant now) {
    String tasks =
        "(select count(*) from task t where t.error_fingerprint = g.fingerprint)"
            + " + (select coalesce(sum(items), 0) from item_error i where i.fingerprint = g.fingerprint)";
    return matching(
            SELECT + "%s order by " + tasks + " desc, " + LATEST, statuses, task, queue, now)
        .param("limit", limit)
        .query(ErrorGroups::group)
        .list();
  }

  /** Counts the groups that {@link #list} chooses from. */
  public int count(
      Set<Status> statuses, @Nullable String task, @Nullable String queue, Instant now) {
    return matching("select count(*) from error_group g where %s", statuses, task, queue, now)
        .query(Integer.class)
        .single();
  }

  private SqlStatement matching(
      String sql,
      Set<Status> statuses,
      @Nullable String task,
      @Nullable String queue,
      Instant now) {
    String failed =
        " and (exists (select 1 from task t where t.error_fingerprint = g.fingerprint and %1$s)"
            + " or exists (select 1 from item_error i join task t on t.id = i.task_id"
            + " where i.fingerprint = g.fingerprint and %1$s))";
    String condition =
        STATUS
            + " {in :statuses}"
            + (task == null ? "" : failed.formatted("t.task = :task"))
            + (queue == null ? "" : failed.formatted("t.queue = :queue"));
    return database
        .standalone(sql.formatted(condition))
        .param("now", SqlValues.time(now))
        .param(
            "statuses",
            SqlValues.texts(
                (statuses.isEmpty() ? Set.of(Status.values()) : statuses)
                    .stream().map(Status::name).toList()))
        .param("task", task)
        .param("queue", queue);
  }

  /** The group with a fingerprint. */
  public Optional<ErrorGroup> find(String fingerprint, Instant now) {
    return where("fingerprint = :key", fingerprint, now).optional();
  }

  /** The group of a failed task; empty if the task has not failed, or is a chunk. */
  public Optional<ErrorGroup> ofTask(UUID task, Instant now) {
    return where("fingerprint = (select error_fingerprint from task where id = :key)", task, now)
        .optional();
  }

  /** The groups of a failed chunk's items; empty for any other task. */
  public List<ErrorGroup> ofItems(UUID chunk, Instant now) {
    return where(
            "fingerprint in (select fingerprint from item_error where task_id = :key)", chunk, now)
        .list();
  }

  private JdbcClient.MappedQuerySpec<ErrorGroup> where(String condition, Object key, Instant now) {
    return database
        .standalone(SELECT + condition)
        .param("now", SqlValues.time(now))
        .param("key", key)
        .query(ErrorGroups::group);
  }

  private static ErrorGroup group(ResultSet row, int index) throws SQLException {
    Status status = Status.valueOf(TaskRows.text(row, "status_now"));
    return new ErrorGroup(
        new ErrorFingerprint(
            TaskRows.text(row, "fingerprint"),
            TaskRows.text(row, "error_type"),
            TaskRows.text(row, "error_message"),
            TaskRows.text(row, "frames").lines().toList()),
        status,
        status == Status.IGNORED ? TaskRows.timestamp(row, "ignored_until") : null,
        TaskRows.instant(row, "first_seen"),
        TaskRows.instant(row, "last_seen"));
  }

  /**
   * The failed tasks of groups, by fingerprint. Reads at most {@link Failures#MOST_COUNTED} of each
   * group.
   */
  public Map<String, Failures> failures(Collection<String> fingerprints, Instant now) {
    return database.read(() -> GroupFailures.read(database, fingerprints, now));
  }

  // --- decisions ---------------------------------------------------------------------------------

  /**
   * Records what an operator has decided.
   *
   * @param until when an ignored group is open again; null for never
   * @return false if there is no such group
   */
  public boolean decide(String fingerprint, Status status, @Nullable Instant until) {
    return database
            .standalone(
                "update error_group {index primary} set status = :status, ignored_until = :until"
                    + " where fingerprint = :fingerprint")
            .param("status", status.name())
            .param("until", until == null ? null : SqlValues.time(until))
            .param("fingerprint", fingerprint)
            .update()
        == 1;
  }

  /** Records a decision if the group's last one is as expected. */
  public boolean decide(
      String fingerprint,
      Status status,
      @Nullable Instant until,
      Precondition expected,
      Instant now) {
    return database.write(() -> {
      database.exists(
          "select 1 from error_group {index primary} where fingerprint = ? for update",
          fingerprint);
      find(fingerprint, now).ifPresent(group -> expected.require("error", group.entityTag()));
      return decide(fingerprint, status, until);
    });
  }
}
