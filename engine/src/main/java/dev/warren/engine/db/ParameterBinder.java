package dev.warren.engine.db;

import java.sql.SQLException;
import java.sql.Types;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** Collects the positional parameters of one row of a batch, in their order. */
public final class ParameterBinder {

  /** The type of a parameter, as JDBC and as PostgreSQL name it. */
  public enum SqlType {
    UUID(Types.OTHER),
    VARCHAR(Types.VARCHAR),
    TIMESTAMPTZ(Types.TIMESTAMP_WITH_TIMEZONE),
    INT8(Types.BIGINT),
    INT4(Types.INTEGER),
    FLOAT8(Types.DOUBLE),
    BOOL(Types.BOOLEAN);

    final int jdbc;

    SqlType(int jdbc) {
      this.jdbc = jdbc;
    }
  }

  /** Receives the parameters. */
  public interface Target {
    /** The index begins with 1. */
    void set(int index, SqlType type, @Nullable Object value) throws SQLException;
  }

  private final Target target;
  private int index;

  public ParameterBinder(Target target) {
    this.target = target;
  }

  /** Returns the values that a binding gives an item. */
  static <T> List<@Nullable Object> values(Database.ItemBinding<T> binding, T item) {
    List<@Nullable Object> values = new ArrayList<>();
    bind(binding, item, (index, type, value) -> values.add(value));
    return values;
  }

  /** Hands the values of an item to a target that involves no statement. */
  static <T> void bind(Database.ItemBinding<T> binding, T item, Target to) {
    try {
      binding.bind(new ParameterBinder(to), item);
    } catch (SQLException e) {
      throw new IllegalStateException(e);
    }
  }

  private ParameterBinder next(SqlType type, @Nullable Object value) throws SQLException {
    target.set(++index, type, value);
    return this;
  }

  public ParameterBinder id(@Nullable UUID id) throws SQLException {
    return next(SqlType.UUID, id);
  }

  public ParameterBinder text(@Nullable String text) throws SQLException {
    return next(SqlType.VARCHAR, SqlValues.text(text));
  }

  public ParameterBinder timestamp(@Nullable Instant timestamp) throws SQLException {
    return next(SqlType.TIMESTAMPTZ, timestamp == null ? null : SqlValues.time(timestamp));
  }

  public ParameterBinder millis(@Nullable Duration duration) throws SQLException {
    return number(duration == null ? null : duration.toMillis());
  }

  public ParameterBinder number(@Nullable Long number) throws SQLException {
    return next(SqlType.INT8, number);
  }

  public ParameterBinder count(@Nullable Integer count) throws SQLException {
    return next(SqlType.INT4, count);
  }

  public ParameterBinder real(double number) throws SQLException {
    return next(SqlType.FLOAT8, number);
  }

  public ParameterBinder flag(@Nullable Boolean flag) throws SQLException {
    return next(SqlType.BOOL, flag);
  }
}
