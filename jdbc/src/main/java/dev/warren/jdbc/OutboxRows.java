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
        bind(insert, 1, key);
        insert.setLong(3, dueAt);
        insert.setBytes(4, entry.bytes());
        insert.setString(5, Objects.toString(key.order(), null));
        insert.addBatch();
      }
      insert.executeBatch();
    }
    return keys;
  }

  /** The rows of a task, and of the other calls with its idempotency key. */
  static List<RowKey> of(Connection connection, UUID task) throws SQLException {
    try (PreparedStatement select =
        connection.prepareStatement(SELECT_KEYS + "where task_id in (?, ?) order by place")) {
      select.setString(1, TaskIds.stem(task).toString());
      select.setString(2, task.toString()); // a row that an earlier release has written
      return keys(select, Long.MAX_VALUE);
    }
  }

  /** The earliest row of each series that has one. */
  static Map<UUID, RowKey> firsts(Connection connection, Collection<UUID> orders)
      throws SQLException {
    Map<UUID, RowKey> firsts = new HashMap<>();
    try (PreparedStatement select =
        connection.prepareStatement(
            SELECT_KEYS + "where order_key = ? order by order_key, place limit 1")) {
      for (UUID order : orders) {
        select.setString(1, order.toString());
        keys(select, Long.MAX_VALUE).forEach(row -> firsts.put(order, row));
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
    try (PreparedStatement select =
        connection.prepareStatement(
            SELECT_KEYS
                + "where order_key "
                + (series.equals(row.order()) ? "<>" : "=")
                + " ? and place < (select place from warren_outbox where task_id = ? and nonce = ?) limit 1")) {
      select.setString(1, series.toString());
      bind(select, 2, row);
      return keys(select, Long.MAX_VALUE).stream()
          .map(RowKey::order)
          .filter(Objects::nonNull)
          .findFirst()
          .orElse(null);
    }
  }

  /**
   * The messages of those rows that exist, the oldest first. Of two calls with one id the first
   * stays, so a row is left out while an earlier one of its task waits in another series.
   */
  static Map<RowKey, byte[]> read(Connection connection, List<RowKey> keys) throws SQLException {
    Map<RowKey, byte[]> found = new LinkedHashMap<>();
    if (keys.isEmpty()) {
      return found;
    }
    boolean hasArrays = isPostgres(connection);
    String places =
        hasArrays
            ? ANY_ID
            : "in (" + String.join(", ", Collections.nCopies(keys.size(), "?")) + ")";
    try (PreparedStatement select =
        connection.prepareStatement(
            "select task_id, nonce, message, order_key from warren_outbox where task_id "
                + places
                + " order by place")) {
      if (hasArrays) {
        select.setArray(1, ids(connection, keys));
      } else {
        for (int i = 0; i < keys.size(); i++) {
          select.setString(i + 1, keys.get(i).task().toString());
        }
      }
      try (ResultSet row = select.executeQuery()) {
        Map<UUID, UUID> waitsIn = new HashMap<>();
        while (row.next()) {
          byte[] message = row.getBytes(3);
          RowKey key =
              new RowKey(
                  UUID.fromString(row.getString(1)), row.getLong(2), message.length, order(row));
          if (Objects.equals(
              waitsIn.computeIfAbsent(key.task(), first -> key.order()), key.order())) {
            found.put(key, message);
          }
        }
      }
    }
    found.keySet().retainAll(new HashSet<>(keys));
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
    List<RowKey> keys;
    try (PreparedStatement select =
        connection.prepareStatement(
            SELECT_KEYS
                + "where due_at <= ? and (order_key is null or due_at <= ?) order by due_at limit "
                + most
                + " for update skip locked")) {
      select.setLong(1, dueBy.any());
      select.setLong(2, dueBy.ofSeries());
      keys = keys(select, mostBytes);
    }
    if (keys.isEmpty()) {
      return keys;
    }
    try (PreparedStatement update =
        connection.prepareStatement(
            "update warren_outbox set due_at = ? where task_id = ? and nonce = ?")) {
      for (RowKey key : keys) {
        update.setLong(1, until);
        bind(update, 2, key);
        update.addBatch();
      }
      update.executeBatch();
    }
    return keys;
  }

  static int[] delete(Connection connection, Collection<RowKey> keys) throws SQLException {
    if (isPostgres(connection)) {
      try (PreparedStatement delete =
          connection.prepareStatement(
              "delete from warren_outbox where task_id "
                  + ANY_ID
                  + " and array_position(?::bigint[], nonce) is not null")) {
        delete.setArray(1, ids(connection, keys));
        delete.setArray(
            2,
            connection.createArrayOf(
                "bigint", keys.stream().map(RowKey::nonce).toArray(Long[]::new)));
        return new int[] {delete.executeUpdate()};
      }
    }
    try (PreparedStatement delete =
        connection.prepareStatement("delete from warren_outbox where task_id = ? and nonce = ?")) {
      for (RowKey key : keys) {
        bind(delete, 1, key);
        delete.addBatch();
      }
      return delete.executeBatch();
    }
  }

  private static List<RowKey> keys(PreparedStatement select, long mostBytes) throws SQLException {
    List<RowKey> keys = new ArrayList<>();
    try (ResultSet row = select.executeQuery()) {
      for (long bytes = 0; bytes < mostBytes && row.next(); bytes += row.getInt(3)) {
        keys.add(
            new RowKey(
                UUID.fromString(row.getString(1)), row.getLong(2), row.getInt(3), order(row)));
      }
    }
    return keys;
  }

  private static @Nullable UUID order(ResultSet row) throws SQLException {
    String order = row.getString(4);
    return order == null ? null : UUID.fromString(order);
  }

  static long count(Connection connection) throws SQLException {
    try (PreparedStatement select =
            connection.prepareStatement("select count(*) from warren_outbox");
        ResultSet row = select.executeQuery()) {
      return row.next() ? row.getLong(1) : 0;
    }
  }

  /** The rows that were inserted first. */
  static List<RowKey> oldest(Connection connection, int most) throws SQLException {
    try (PreparedStatement select =
        connection.prepareStatement(SELECT_KEYS + "order by place limit " + most)) {
      return keys(select, Long.MAX_VALUE);
    }
  }

  /** Empty if the row is gone. */
  static byte[] message(Connection connection, RowKey key) throws SQLException {
    try (PreparedStatement select =
        connection.prepareStatement(
            "select message from warren_outbox where task_id = ? and nonce = ?")) {
      bind(select, 1, key);
      try (ResultSet row = select.executeQuery()) {
        return row.next() ? row.getBytes(1) : new byte[0];
      }
    }
  }

  /**
   * Looks for rows in one statement. Outside a transaction, that takes no lock at any isolation.
   */
  static boolean hasAny(DataSource source) throws SQLException {
    return SqlWork.autoCommitted(
        source,
        connection -> {
          try (PreparedStatement select =
                  connection.prepareStatement("select min(due_at) from warren_outbox");
              ResultSet row = select.executeQuery()) {
            return row.next() && row.getObject(1) != null;
          }
        });
  }

  static boolean isPostgres(Connection connection) throws SQLException {
    return connection.getMetaData().getDatabaseProductName().equals("PostgreSQL");
  }

  private static Array ids(Connection connection, Collection<RowKey> keys) throws SQLException {
    return connection.createArrayOf(
        "varchar", keys.stream().map(key -> key.task().toString()).toArray(String[]::new));
  }

  static boolean isEmpty(Connection connection) throws SQLException {
    try (PreparedStatement select =
            connection.prepareStatement("select 1 from warren_outbox limit 1");
        ResultSet row = select.executeQuery()) {
      return !row.next();
    }
  }

  private static void bind(PreparedStatement statement, int first, RowKey key) throws SQLException {
    statement.setString(first, key.task().toString());
    statement.setLong(first + 1, key.nonce());
  }
}
