package dev.warren.engine.retention;

import dev.warren.engine.db.Database;
import dev.warren.engine.db.PagedIndex;
import dev.warren.engine.db.SqlValues;
import dev.warren.engine.task.Identity;
import dev.warren.time.Deadline;
import dev.warren.wire.codec.BlobName;
import dev.warren.wire.codec.Envelope;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.RowCallbackHandler;

/**
 * Tells workers whose blobs the store still needs. Thread-safe; blocks for the database, and throws
 * {@link dev.warren.engine.db.StoreUnavailableException} if that fails.
 *
 * <p>Uses a database that has its tables.
 */
public record BlobOwners(Database database) {
  /** The SQL pattern of a text whose Base64 {@link BlobName#mentionedIn} reads. */
  public static final String LIKE_WRAPPED = "%" + Envelope.MARK + "%\":[],%";

  /**
   * A retry has the values of the first task, however many retries lie between them. Steps,
   * children and follow-ups have values of other tasks, too. A refused call may have those of its
   * idempotency key. Any task or schedule may have a shared value.
   */
  private static final String IN_RETRIES =
      """
      select c.args, c.kwargs, t.on_failure from task t join task_content c on c.task_id = t.id
      where {page}
        and (:anyTask or t.retry_of is not null or t.group_id is not null or t.parent_id is not null or t.error_type = 'TaskRefused' or t.headers like '%"parent_id"%')
        and (c.args like :name or c.kwargs like :name or t.on_failure like :name
          or (:anyTask and concat_ws('', c.args, c.kwargs, t.on_failure) like :wrapped))
      union all select step_value, '', '' from task_step where {page}
        and (step_value like :name or (:anyTask and step_value like :wrapped))
      union all select output_value, '', '' from task_output where {page}
        and (output_value like :name or (:anyTask and output_value like :wrapped))
      union all select signal_value, '', '' from task_signal where {page}
        and (signal_value like :name or (:anyTask and signal_value like :wrapped))
      """
          .replace("{page}", "task_id between :from and :to " + PagedIndex.PAGE);

  private static final String LIKE_NAME = "%" + BlobName.PREFIX + "%";
  private static final PagedIndex<String> SCHEDULES = PagedIndex.ofNames("schedule");

  // Both databases compare UUIDs without a sign.
  private static final UUID FIRST = new UUID(0, 0);

  private static final UUID LAST = new UUID(-1, -1);
  private static final int SLICE = 500;

  /**
   * The result of a part of a search.
   *
   * @param next where the search goes on; null if it is complete
   */
  public record Found(Set<UUID> needed, @Nullable UUID next) {}

  /**
   * Returns those of some tasks that are stored or lead to a task, or whose values another task
   * has. If an owner is gone, this reads all retries, children and steps, in slices, from a task
   * on. It stops after the first slice that ends behind the deadline.
   */
  public Found search(Collection<UUID> owners, UUID from, Deadline deadline) {
    return database.read(() -> {
      Set<UUID> unneeded = new HashSet<>(owners);
      unneeded.removeAll(stored(owners));
      unneeded.removeAll(new Identity(database).aliases(owners).keySet());
      UUID next = from;
      do {
        UUID to = unneeded.isEmpty() ? LAST : dropMentioned(unneeded, next);
        next = to.equals(LAST) ? null : to;
      } while (next != null && !deadline.hasPassed());
      return new Found(
          owners.stream().filter(id -> !unneeded.contains(id)).collect(Collectors.toSet()), next);
    });
  }

  private UUID endOfSlice(UUID from) {
    UUID to = LAST;
    for (String table : List.of("task_content", "task_step", "task_output", "task_signal")) {
      to =
          database
              .sql(
                  "select task_id from %s where task_id > ? and task_id <= ? order by task_id limit 1 offset %d"
                      .formatted(table, SLICE))
              .params(from, to)
              .query(UUID.class)
              .optional()
              .orElse(to);
    }
    return to;
  }

  private Set<UUID> stored(Collection<UUID> ids) {
    return database
        .sql(
            "select id from task where id {in :ids} union all select id from task_group where id {in :ids}")
        .param("ids", SqlValues.ids(ids))
        .query(UUID.class)
        .set();
  }

  /** Reads one slice, and returns its end. */
  private UUID dropMentioned(Set<UUID> owners, UUID from) {
    UUID to = endOfSlice(from);
    boolean hasShared = owners.stream().anyMatch(BlobName::isShareOwner);
    database
        .sql(IN_RETRIES)
        .param("from", from)
        .param("to", to)
        .param("wrapped", LIKE_WRAPPED)
        .param("anyTask", hasShared)
        .param("name", LIKE_NAME)
        .query(
            (RowCallbackHandler)
                row ->
                    dropMentioned(
                        owners,
                        row.getString("args")
                            + row.getString("kwargs")
                            + row.getString("on_failure")));
    if (hasShared && from.equals(FIRST)) {
      SCHEDULES.forEachPage(
          database,
          "select definition from "
              + SCHEDULES.rows()
              + " and (definition like :name or definition like :wrapped)",
          page ->
              page.param("name", LIKE_NAME)
                  .param("wrapped", LIKE_WRAPPED)
                  .query((RowCallbackHandler) row -> dropMentioned(owners, row.getString(1))));
    }
    return to;
  }

  private static void dropMentioned(Set<UUID> owners, String text) {
    for (BlobName blob : BlobName.mentionedIn(text)) {
      if (blob.storedTask() != null) {
        owners.remove(blob.storedTask());
      }
    }
  }
}
