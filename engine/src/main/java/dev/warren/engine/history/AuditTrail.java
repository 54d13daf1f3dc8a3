package dev.warren.engine.history;

import dev.warren.engine.db.Database;
import dev.warren.engine.db.OldRows;
import dev.warren.engine.task.TaskRows;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * What callers have changed, through any producer. Thread-safe; blocks for the database, and throws
 * {@link dev.warren.engine.db.StoreUnavailableException} if that fails.
 *
 * <p>Uses a database that has its tables.
 */
public record AuditTrail(Database database) implements OldRows {

  private static final int PRUNE_AT_ONCE = 1_000;

  /** How long entries are kept. */
  private static final Duration KEPT = Duration.ofDays(90);

  /** No id has a later time. */
  private static final Instant END = Instant.ofEpochMilli((1L << 47) - 1);

  private static final String INSERT =
      """
      insert into audit (id, changed_at, caller, action, subject, parameters, changed, status)
      values (?, ?, ?, ?, ?, ?, ?, ?) {ifAbsent id}
      """;

  /** Adds entries. A repetition has no effect. */
  public void add(List<AuditEntry> entries) {
    database.write(() ->
        database.batch(
            INSERT,
            entries,
            (to, entry) ->
                to.id(entry.id())
                    .timestamp(entry.at())
                    .text(entry.caller())
                    .text(entry.action())
                    .text(entry.subject())
                    .text(entry.parameters())
                    .number(entry.count())
                    .count(entry.status())));
  }

  /**
   * Entries, newest first.
   *
   * @param caller only changes by this caller, or null
   * @param action only this action, or null
   * @param since only changes from this time on, or null
   * @param before only older ones than this entry, or null
   */
  public List<AuditEntry> list(
      @Nullable String caller,
      @Nullable String action,
      @Nullable Instant since,
      @Nullable UUID before,
      int limit) {
    return database
        .standalone(
            "select * from audit where true"
                + (caller == null ? "" : " and caller = :caller")
                + (action == null ? "" : " and action = :action")
                + (since == null ? "" : " and id > :since")
                + (before == null ? "" : " and id < :before")
                + " order by id desc limit :limit")
        .param("caller", caller)
        .param("action", action)
        .param("since", since == null ? null : firstAt(since))
        .param("before", before)
        .param("limit", limit)
        .query(AuditTrail::entry)
        .list();
  }

  /** Deletes the oldest entries that are older than 90 days. */
  @Override
  public boolean prune(Instant now) {
    return database
            .standalone(database.dialect().deleteSome("audit", "id < :before", "id"))
            .param("before", firstAt(now.minus(KEPT)))
            .param("limit", PRUNE_AT_ONCE)
            .update()
        == PRUNE_AT_ONCE;
  }

  /** An id before all that are made at this time or later. */
  private static UUID firstAt(Instant time) {
    Instant known = time.isBefore(END) ? time : END;
    return new UUID((known.isAfter(Instant.EPOCH) ? known.toEpochMilli() : 0) << 16, 0);
  }

  private static AuditEntry entry(ResultSet row, int index) throws SQLException {
    return new AuditEntry(
        TaskRows.uuid(row, "id"),
        TaskRows.instant(row, "changed_at"),
        TaskRows.text(row, "caller"),
        TaskRows.text(row, "action"),
        TaskRows.text(row, "subject"),
        TaskRows.text(row, "parameters"),
        row.getLong("changed"),
        row.getInt("status"));
  }
}
