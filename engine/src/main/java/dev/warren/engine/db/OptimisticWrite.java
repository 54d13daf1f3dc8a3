package dev.warren.engine.db;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * Collects the writes of a transaction, and sends them to PostgreSQL as one statement. The
 * transaction's code is the usual one, but it gets its tasks from the {@link RowCache}. Not
 * thread-safe.
 *
 * <ol>
 *   <li><b>I1</b> The statement locks each row that was taken from the cache. If one has another
 *       version, or is locked already, the statement writes nothing.
 *   <li><b>I2</b> Any other read aborts the attempt. So a transaction that only locks a task and
 *       writes another table, as for a signal, cannot be missed.
 *   <li><b>I3</b> Each table is written once, because the parts of a statement do not see each
 *       other's changes.
 * </ol>
 */
public final class OptimisticWrite {

  private static final String GUARD_OF_MANY =
      """
      with guard as (select count(*) = ? as ok
        from unnest((select ?::uuid[])::uuid[], (select ?::text[])::text[]) as known (id, version),
        lateral (select from task where id = known.id and xmin::text = known.version
          for update skip locked) as locked)
      """;

  private static final String GUARD_OF_ONE =
      "with guard as (select exists (select from task where id = ? and xmin::text = ? for update skip locked) as ok)";

  /** By the number of rows that are guarded. */
  private static final List<String> GUARDS =
      List.of("with guard as (select true as ok)", GUARD_OF_ONE, GUARD_OF_MANY);

  private static final int MAX_TEXTS = 1024;

  /** A row's {@code xmin} has the lower 32 bits of its transaction's id. */
  private static final String VERSION = " select txid_current() & 4294967295 from guard where ok";

  private record Form(String guard, List<ArrayStatement.Shape> writes) {}

  private static final Map<Form, String> SQL = new ConcurrentHashMap<>();

  /** The work needs a transaction. Nothing has been sent. */
  static final class AbortedException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private AbortedException() {
      super(null, null, false, false);
    }
  }

  private final RowCache cache;
  private final SqlRenderer renderer;
  private final Map<UUID, String> versions = new LinkedHashMap<>();
  private final Map<String, ArrayStatement.Bound> parts = new LinkedHashMap<>(); // by table
  private final Map<UUID, Object> written = new HashMap<>();
  private boolean isAborted;

  OptimisticWrite(RowCache cache, SqlRenderer renderer) {
    this.cache = cache;
    this.renderer = renderer;
  }

  /** Returns cached rows in place of a locking read. Aborts unless all are there with this type. */
  public <R> List<R> lock(Collection<UUID> ids, Class<R> type) {
    List<R> rows = new ArrayList<>(ids.size());
    for (UUID id : ids) {
      RowCache.Entry entry = cache.get(id);
      if (entry == null
          || !type.isInstance(entry.row())
          || versions.put(id, entry.version()) != null) {
        throw abort();
      }
      rows.add(type.cast(entry.row()));
    }
    return rows;
  }

  /** Notes what a row is after this write, for the cache. */
  public void wrote(UUID id, Object row) {
    written.put(id, row);
  }

  void add(ArrayStatement.Bound write) {
    if (parts.put(write.shape().table(), write) != null) {
      throw abort();
    }
  }

  AbortedException abort() {
    isAborted = true; // in case the work catches the exception
    return new AbortedException();
  }

  /** Sends the statement. Returns false if it has written nothing (I1, I2). */
  boolean execute(Connection connection) throws SQLException {
    String version = isAborted ? null : send(connection);
    if (version != null) {
      cache.putAll(written, version);
    }
    return version != null;
  }

  private @Nullable String send(Connection connection) throws SQLException {
    if (SQL.size() > MAX_TEXTS) {
      SQL.clear();
    }
    Form form =
        new Form(
            GUARDS.get(Math.min(versions.size(), GUARDS.size() - 1)),
            parts.values().stream().map(ArrayStatement.Bound::shape).toList());
    try (PreparedStatement statement =
        connection.prepareStatement(
            renderer.render(SQL.computeIfAbsent(form, OptimisticWrite::sql)))) {
      CommitGate.limitWithoutCancel(statement);
      int offset = bindGuard(statement);
      for (ArrayStatement.Bound part : parts.values()) {
        offset += part.bind(statement, offset);
      }
      try (ResultSet row = statement.executeQuery()) {
        return row.next() ? row.getString(1) : null;
      }
    }
  }

  /** Returns the number of parameters. */
  private int bindGuard(PreparedStatement statement) throws SQLException {
    if (versions.size() > 1) {
      statement.setInt(1, versions.size());
      statement.setObject(2, versions.keySet().stream().map(UUID::toString).toArray(String[]::new));
      statement.setObject(3, versions.values().toArray(String[]::new));
      return 3;
    }
    for (Map.Entry<UUID, String> only : versions.entrySet()) {
      statement.setObject(1, only.getKey());
      statement.setString(2, only.getValue());
    }
    return 2 * versions.size();
  }

  private static String sql(Form form) {
    StringBuilder sql = new StringBuilder(form.guard);
    for (ArrayStatement.Shape write : form.writes) {
      sql.append(
          ", write_%s as (%s)".formatted(write.table(), write.onlyIf("(select ok from guard)")));
    }
    return sql + VERSION;
  }
}
