package dev.warren.jdbc;

import dev.warren.client.stored.Intake;
import dev.warren.wire.IntakeFormat;
import dev.warren.wire.TaskIds;
import java.sql.Array;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.ThreadLocalRandom;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;

/**
 * The statements on {@code warren_outbox}. Except on PostgreSQL, each change names one row by its
 * key: for a list of keys MySQL may scan the table, and then waits for rows of open transactions.
 */
final class OutboxRows {
  /** The planner cannot see into a subquery, so one plan serves any number of ids. */
  private static final String ANY_ID = "= any((select ?::varchar[])::varchar[])";

  private static final String INSERT =
      "insert into warren_outbox (task_id, nonce, due_at, message, order_key) values (?, ?, ?, ?, ?)";

  private static final String SELECT_KEYS =
      "select task_id, nonce, octet_length(message), order_key from warren_outbox ";

  /**
   * A row.
   *
   * @param task the {@link TaskIds#stem} of its id, so that the calls of one key keep their order
   * @param nonce tells rows of one task apart, so that a repeated call violates no constraint
   * @param size the bytes of its message
   * @param order the series within which it keeps its place, or null
   */
  record RowKey(UUID task, long nonce, int size, @Nullable UUID order) {

    /** Returns the entry that is this row's message. */
    Intake.Entry entry(byte[] message) {
      return new Intake.Entry(Objects.requireNonNullElse(IntakeFormat.id(message), task), message);
    }
  }

  /** The times by which rows must be due: all, and those of a series. */
  record DueBy(long any, long ofSeries) {}

  private OutboxRows() {}

  /** Inserts a row for each entry. */
  static List<RowKey> insert(
      Connection connection, List<Intake.Entry> entries, Series series, long dueAt)
      throws SQLException {
    List<RowKey> keys = new ArrayList<>(entries.size());
    try (PreparedStatement insert = connection.prepareStatement(INSERT)) {
      for (Intake.Entry entry : entries) {
        RowKey key =
            new RowKey(
                TaskIds.stem(entry.id()),
                ThreadLocalRandom.current().nextLong(),
                entry.bytes().length,
                series.of(entry));
        keys.add(key);
        Statements.bind(insert, key.task(), key.nonce(), dueAt, entry.bytes(), key.order())
            .addBatch();
      }
      insert.executeBatch();
    }
    return keys;
  }

  /**
   * The rows of a task, and of the other calls with its idempotency key. A row of an earlier
   * release has the whole id. It is read as it is, because the application migrates this table.
   */
  static List<RowKey> of(Connection connection, UUID task) throws SQLException {
    return select(connection, "where task_id in (?, ?) order by place", TaskIds.stem(task), task);
  }

  /** The earliest row of each series that has one. */
  static Map<UUID, RowKey> firsts(Connection connection, Collection<UUID> orders)
      throws SQLException {
    Map<UUID, RowKey> firsts = new HashMap<>();
    try (PreparedStatement select =
        connection.prepareStatement(
            SELECT_KEYS + "where order_key = ? order by order_key, place limit 1")) {
      for (UUID order : orders) {
        try (ResultSet rows = Statements.bind(select, order).executeQuery()) {
          keys(rows, Long.MAX_VALUE).forEach(row -> firsts.put(order, row));
        }
      }
    }
    return firsts;
  }

  /**
   * Returns the series of a row that is earlier than another; null if there is none.
   *
   * @param series where to look. The row's own stands for all others
   */
  static @Nullable UUID earlierSeries(Connection connection, RowKey row, UUID series)
      throws SQLException {
    String earlier =
        "where order_key "
            + (series.equals(row.order()) ? "<>" : "=")
            + " ? and place < (select place from warren_outbox where task_id = ? and nonce = ?) limit 1";
    List<RowKey> found = select(connection, earlier, series, row.task(), row.nonce());
    return found.isEmpty() ? null : found.getFirst().order();
  }

  /**
   * The messages of those rows that exist, the oldest first. Of two calls with one id the first
   * stays, so a row is left out while an earlier one of its task waits in another series.
   */
  static Map<RowKey, byte[]> read(Connection connection, List<RowKey> keys) throws SQLException {
    if (keys.isEmpty()) {
      return Map.of();
    }
    boolean hasArrays = Vendor.of(connection) == Vendor.POSTGRESQL;
    String places =
        hasArrays
            ? ANY_ID
            : "in (" + String.join(", ", Collections.nCopies(keys.size(), "?")) + ")";
    Map<RowKey, byte[]> found =
        Statements.query(
            connection,
            "select task_id, nonce, message, order_key from warren_outbox where task_id "
                + places
                + " order by place",
            OutboxRows::messages,
            hasArrays
                ? new Object[] {ids(connection, keys)}
                : keys.stream().map(RowKey::task).toArray());
    found.keySet().retainAll(new HashSet<>(keys));
    return found;
  }

  private static Map<RowKey, byte[]> messages(ResultSet row) throws SQLException {
    Map<RowKey, byte[]> found = new LinkedHashMap<>();
    Map<UUID, UUID> waitsIn = new HashMap<>();
    while (row.next()) {
      byte[] message = row.getBytes(3);
      RowKey key =
          new RowKey(UUID.fromString(row.getString(1)), row.getLong(2), message.length, order(row));
      if (Objects.equals(waitsIn.computeIfAbsent(key.task(), first -> key.order()), key.order())) {
        found.put(key, message);
      }
    }
    return found;
  }

  /**
   * Takes rows that are due and not locked, and hides them from other instances until a time.
   *
   * @param mostBytes the last row may exceed it
   */
  static List<RowKey> claim(
      Connection connection, DueBy dueBy, long until, int most, long mostBytes)
      throws SQLException {
    String due =
        SELECT_KEYS
            + "where due_at <= ? and (order_key is null or due_at <= ?) order by due_at limit "
            + most
            + " for update skip locked";
    List<RowKey> keys =
        Statements.query(
            connection, due, rows -> keys(rows, mostBytes), dueBy.any(), dueBy.ofSeries());
    if (!keys.isEmpty()) {
      String hide = "update warren_outbox set due_at = ? where task_id = ? and nonce = ?";
      Statements.batch(
          connection, hide, keys, key -> new Object[] {until, key.task(), key.nonce()});
    }
    return keys;
  }

  static int delete(Connection connection, Collection<RowKey> keys) throws SQLException {
    if (Vendor.of(connection) == Vendor.POSTGRESQL) {
      return Statements.update(
          connection,
          "delete from warren_outbox where task_id "
              + ANY_ID
              + " and array_position(?::bigint[], nonce) is not null",
          ids(connection, keys),
          connection.createArrayOf(
              "bigint", keys.stream().map(RowKey::nonce).toArray(Long[]::new)));
    }
    String one = "delete from warren_outbox where task_id = ? and nonce = ?";
    return Statements.batch(connection, one, keys, key -> new Object[] {key.task(), key.nonce()});
  }

  private static List<RowKey> select(Connection connection, String rest, Object... values)
      throws SQLException {
    return Statements.query(
        connection, SELECT_KEYS + rest, rows -> keys(rows, Long.MAX_VALUE), values);
  }

  private static List<RowKey> keys(ResultSet row, long mostBytes) throws SQLException {
    List<RowKey> keys = new ArrayList<>();
    for (long bytes = 0; bytes < mostBytes && row.next(); bytes += row.getInt(3)) {
      keys.add(
          new RowKey(UUID.fromString(row.getString(1)), row.getLong(2), row.getInt(3), order(row)));
    }
    return keys;
  }

  private static @Nullable UUID order(ResultSet row) throws SQLException {
    String order = row.getString(4);
    return order == null ? null : UUID.fromString(order);
  }

  static long count(Connection connection) throws SQLException {
    String sql = "select count(*) from warren_outbox";
    return Statements.query(connection, sql, row -> row.next() ? row.getLong(1) : 0);
  }

  /** The rows that were inserted first. */
  static List<RowKey> oldest(Connection connection, int most) throws SQLException {
    return select(connection, "order by place limit " + most);
  }

  /** Empty if the row is gone. */
  static byte[] message(Connection connection, RowKey key) throws SQLException {
    String sql = "select message from warren_outbox where task_id = ? and nonce = ?";
    return Statements.query(
        connection,
        sql,
        row -> row.next() ? row.getBytes(1) : new byte[0],
        key.task(),
        key.nonce());
  }

  /**
   * Looks for rows in one statement. Outside a transaction, that takes no lock at any isolation.
   *
   * <p>It also asks whether the server is read-only. An idle outbox writes nothing, and would go on
   * reading a former primary while new rows go to its successor.
   */
  static boolean hasAny(DataSource source) throws SQLException {
    record Poll(boolean hasRows, boolean isReadOnly) {}
    return SqlWork.autoCommitted(
        source,
        connection -> {
          String isReadOnly =
              switch (Vendor.of(connection)) {
                case POSTGRESQL -> "current_setting('transaction_read_only') = 'on'";
                // MariaDB 12 has made read_only a word.
                case MYSQL -> "concat(@@read_only) not in ('0', 'OFF') or @@innodb_read_only";
                case H2 -> "false";
              };
          Poll poll =
              Statements.query(
                  connection,
                  "select min(due_at), " + isReadOnly + " from warren_outbox",
                  row -> new Poll(row.next() && row.getObject(1) != null, row.getBoolean(2)));
          if (poll.isReadOnly()) {
            StaleConnections.evict(source, connection);
          }
          return poll.hasRows();
        });
  }

  private static Array ids(Connection connection, Collection<RowKey> keys) throws SQLException {
    return connection.createArrayOf(
        "varchar", keys.stream().map(key -> key.task().toString()).toArray(String[]::new));
  }

  static boolean isEmpty(Connection connection) throws SQLException {
    return !Statements.query(connection, "select 1 from warren_outbox limit 1", ResultSet::next);
  }
}
