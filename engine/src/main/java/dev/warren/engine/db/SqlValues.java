package dev.warren.engine.db;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Types;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.UUID;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;

/** Makes the values of parameters, and reads the columns whose types differ between databases. */
public final class SqlValues {

  /**
   * Follows a column of timestamps, in place of {@code is not null}. Only with a lower bound does
   * H2 skip the nulls in an index, and each finished task has left one there.
   */
  public static final String IS_SET = ">= {epoch}";

  private SqlValues() {}

  public static OffsetDateTime time(Instant timestamp) {
    return DatabaseTime.micros(timestamp).atOffset(ZoneOffset.UTC);
  }

  /** Reads a timestamp, which MySQL keeps as a number. */
  public static @Nullable OffsetDateTime time(ResultSet row, String column) throws SQLException {
    return time(row, row.findColumn(column));
  }

  public static @Nullable OffsetDateTime time(ResultSet row, int column) throws SQLException {
    int type = row.getMetaData().getColumnType(column);
    if (type == Types.TIMESTAMP || type == Types.TIMESTAMP_WITH_TIMEZONE) {
      return row.getObject(column, OffsetDateTime.class);
    }
    long micros = row.getLong(column);
    return row.wasNull() ? null : DatabaseTime.ofEpochMicros(micros);
  }

  /** PostgreSQL has no NUL in texts. */
  public static @Nullable String text(@Nullable String text) {
    return text == null ? null : text.replace('\0', '\uFFFD');
  }

  /** For <code>{in :ids}</code>: one statement for any number of ids. */
  public static SqlList ids(Collection<UUID> ids) {
    return new SqlList("uuid", new ArrayList<>(ids));
  }

  /** For <code>{in :texts}</code>. */
  public static SqlList texts(Collection<String> texts) {
    return new SqlList("varchar", new ArrayList<>(texts));
  }

  /** For <code>{in :numbers}</code>. */
  public static SqlList numbers(Collection<Long> numbers) {
    return new SqlList("bigint", new ArrayList<>(numbers));
  }

  /** Reads an id, which MySQL keeps as a text. */
  public static @Nullable UUID id(ResultSet row, String column) throws SQLException {
    return id(row, row.findColumn(column));
  }

  public static @Nullable UUID id(ResultSet row, int column) throws SQLException {
    return switch (row.getObject(column)) {
      case null -> null;
      case UUID id -> id;
      default -> UUID.fromString(row.getString(column));
    };
  }

  /** Splits a list into views of at most {@code size} values, such as one for each statement. */
  public static <T> List<List<T>> slices(List<T> all, int size) {
    List<List<T>> slices = new ArrayList<>();
    for (int from = 0; from < all.size(); from += size) {
      slices.add(all.subList(from, Math.min(all.size(), from + size)));
    }
    return slices;
  }

  /** Returns a view of the first values whose sizes fit into {@code max}; at least one, if any. */
  public static <T> List<T> fitting(List<T> all, ToLongFunction<T> size, long max) {
    long sum = 0;
    for (int i = 0; i < all.size(); i++) {
      sum += size.applyAsLong(all.get(i));
      if (sum > max) {
        return all.subList(0, Math.max(1, i));
      }
    }
    return all;
  }

  /** Returns a view of the first values whose sizes reach {@code min}; all, if they stay below. */
  public static <T> List<T> reaching(List<T> all, ToLongFunction<T> size, long min) {
    int count = 0;
    for (long sum = 0; count < all.size() && sum < min; count++) {
      sum += size.applyAsLong(all.get(count));
    }
    return all.subList(0, count);
  }
}
