package dev.warren.jdbc;

import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Predicate;

/** The statements on {@code warren_once}. */
final class OnceMarkers {
  /** The most markers that {@link #deleteExpired} deletes. */
  static final int BATCH = 500;

  /** A driver's wait for a lock ignores interrupts, so it ends after this time. */
  private static final int WAIT_SECONDS = 2;

  private static final String INSERT =
      "insert into warren_once (task_id, task_name, item, expires_at) ";

  /** Labels the session for {@link MarkerHolders}. */
  private static final String WITH_LABEL =
      "select ?, ?, ?, ? where pg_try_advisory_xact_lock_shared(?) is not null";

  private static final String OF_KEY = " where task_id = ? and task_name = ? and item = ?";

  record Marker(String id, String name, int item) {
    long label() {
      return UUID.nameUUIDFromBytes((id + " " + name + " " + item).getBytes(StandardCharsets.UTF_8))
          .getMostSignificantBits();
    }
  }

  private OnceMarkers() {}

  /** Waits while another transaction has inserted the same marker, and fails if that commits. */
  static void insert(Connection connection, Marker marker, long expiresAt) throws SQLException {
    Vendor vendor = Vendor.of(connection);
    boolean isPostgres = vendor == Vendor.POSTGRESQL;
    try (PreparedStatement insert =
        connection.prepareStatement(INSERT + (isPostgres ? WITH_LABEL : "values (?, ?, ?, ?)"))) {
      // H2 limits its waits itself, and would keep a timeout for all statements of the connection.
      if (vendor != Vendor.H2) {
        insert.setQueryTimeout(WAIT_SECONDS);
      }
      Statements.bind(insert, marker.id(), marker.name(), marker.item(), expiresAt);
      if (isPostgres) {
        insert.setLong(5, marker.label());
      }
      insert.executeUpdate();
    }
  }

  /** Writes to the marker without changing it, which fails if the database takes no writes. */
  static int touch(Connection connection, Marker marker) throws SQLException {
    String sql = "update warren_once set expires_at = expires_at" + OF_KEY;
    return Statements.update(connection, sql, marker.id(), marker.name(), marker.item());
  }

  /** Returns false if the marker is gone, because the database has rolled the transaction back. */
  static boolean complete(Connection connection, Marker marker, byte[] result, long expiresAt)
      throws SQLException {
    String sql =
        "update warren_once set result = ?, expires_at = ?" + OF_KEY + " and result is null";
    return Statements.update(
            connection, sql, result, expiresAt, marker.id(), marker.name(), marker.item())
        == 1;
  }

  /**
   * The stored result, without bytes if the marker has none; empty if there is no marker. Deletes a
   * stale one.
   */
  static Optional<byte[]> result(Connection connection, Marker marker, Predicate<byte[]> isStale)
      throws SQLException {
    byte[] result;
    long expiresAt;
    try (PreparedStatement select =
            connection.prepareStatement("select result, expires_at from warren_once" + OF_KEY);
        ResultSet row =
            Statements.bind(select, marker.id(), marker.name(), marker.item()).executeQuery()) {
      if (!row.next()) {
        return Optional.empty();
      }
      result = row.getBytes(1);
      expiresAt = row.getLong(2);
    }
    if (result == null || !isStale.test(result)) {
      return Optional.of(result == null ? new byte[0] : result);
    }
    // Another copy may have replaced the marker since.
    String delete = "delete from warren_once" + OF_KEY + " and expires_at = ?";
    Statements.update(connection, delete, marker.id(), marker.name(), marker.item(), expiresAt);
    return Optional.empty();
  }

  /**
   * Deletes all markers with these ids, and first those that they list. Returns the number of ids.
   */
  static int deleteWithListed(Connection connection, List<String> ids) throws SQLException {
    String sql =
        "select result from warren_once where item < 0 and task_id in (?"
            + ", ?".repeat(ids.size() - 1)
            + ")";
    try (PreparedStatement select = connection.prepareStatement(sql);
        ResultSet row = Statements.bind(select, ids.toArray()).executeQuery()) {
      while (row.next()) {
        delete(connection, List.of(new String(row.getBytes(1), StandardCharsets.UTF_8).split(",")));
      }
    }
    return delete(connection, ids);
  }

  private static int delete(Connection connection, List<String> ids) throws SQLException {
    String sql = "delete from warren_once where task_id = ?";
    return Statements.batch(connection, sql, ids, id -> new Object[] {id});
  }

  /** Deletes some markers that have expired, and returns their number. */
  static int deleteExpired(Connection connection, long now) throws SQLException {
    String select =
        "select task_id, task_name, item from warren_once where expires_at < ? order by expires_at limit "
            + BATCH
            + " for update skip locked";
    List<Object[]> expired = Statements.query(connection, select, OnceMarkers::keys, now);
    return Statements.batch(connection, "delete from warren_once" + OF_KEY, expired, key -> key);
  }

  private static List<Object[]> keys(ResultSet row) throws SQLException {
    List<Object[]> keys = new ArrayList<>();
    while (row.next()) {
      keys.add(new Object[] {row.getString(1), row.getString(2), row.getInt(3)});
    }
    return keys;
  }
}
