package dev.warren.engine.store.jdbc;

import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.sql.Types;
import java.time.Duration;
import java.time.Instant;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** Collects the positional parameters of one row of a batch, in their order. */
final class ParameterBinder {

  /** The type of a parameter, as JDBC and as PostgreSQL name it. */
  enum Type {
    UUID(Types.OTHER),
    VARCHAR(Types.VARCHAR),
    TIMESTAMPTZ(Types.TIMESTAMP_WITH_TIMEZONE),
    INT8(Types.BIGINT),
    INT4(Types.INTEGER),
    FLOAT8(Types.DOUBLE),
    BOOL(Types.BOOLEAN);

    final int jdbc;

    Type(int jdbc) {
      this.jdbc = jdbc;
    }
  }

  /** Receives the parameters. */
  interface Target {
    /** The index begins with 1. */
    void set(int index, Type type, @Nullable Object value) throws SQLException;
  }

  private final Target target;
  private int index;

  ParameterBinder(Target target) {
    this.target = target;
  }

  ParameterBinder(PreparedStatement statement) {
    this((index, type, value) -> statement.setObject(index, value, type.jdbc));
  }

  private ParameterBinder next(Type type, @Nullable Object value) throws SQLException {
    target.set(++index, type, value);
    return this;
  }

  ParameterBinder id(@Nullable UUID id) throws SQLException {
    return next(Type.UUID, id);
  }

  ParameterBinder text(@Nullable String text) throws SQLException {
    return next(Type.VARCHAR, SqlValues.text(text));
  }

  ParameterBinder timestamp(@Nullable Instant timestamp) throws SQLException {
    return next(Type.TIMESTAMPTZ, timestamp == null ? null : SqlValues.time(timestamp));
  }

  ParameterBinder millis(@Nullable Duration duration) throws SQLException {
    return number(duration == null ? null : duration.toMillis());
  }

  ParameterBinder number(@Nullable Long number) throws SQLException {
    return next(Type.INT8, number);
  }

  ParameterBinder count(@Nullable Integer count) throws SQLException {
    return next(Type.INT4, count);
  }

  ParameterBinder real(double number) throws SQLException {
    return next(Type.FLOAT8, number);
  }

  ParameterBinder flag(@Nullable Boolean flag) throws SQLException {
    return next(Type.BOOL, flag);
  }
}
