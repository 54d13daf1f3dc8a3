package dev.warren.engine.store.jdbc;

import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.sql.Types;
import java.time.Duration;
import java.time.Instant;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** Sets the positional parameters of one row of a batch, in their order. */
final class ParameterBinder {

  private final PreparedStatement statement;
  private int index;

  ParameterBinder(PreparedStatement statement) {
    this.statement = statement;
  }

  ParameterBinder id(@Nullable UUID id) throws SQLException {
    statement.setObject(++index, id, Types.OTHER);
    return this;
  }

  ParameterBinder text(@Nullable String text) throws SQLException {
    statement.setString(++index, SqlValues.text(text));
    return this;
  }

  ParameterBinder timestamp(@Nullable Instant timestamp) throws SQLException {
    if (timestamp == null) {
      statement.setNull(++index, Types.TIMESTAMP_WITH_TIMEZONE);
    } else {
      statement.setObject(++index, SqlValues.time(timestamp), Types.TIMESTAMP_WITH_TIMEZONE);
    }
    return this;
  }

  ParameterBinder millis(@Nullable Duration duration) throws SQLException {
    return number(duration == null ? null : duration.toMillis());
  }

  ParameterBinder number(@Nullable Long number) throws SQLException {
    if (number == null) {
      statement.setNull(++index, Types.BIGINT);
    } else {
      statement.setLong(++index, number);
    }
    return this;
  }

  ParameterBinder count(@Nullable Integer count) throws SQLException {
    if (count == null) {
      statement.setNull(++index, Types.INTEGER);
    } else {
      statement.setInt(++index, count);
    }
    return this;
  }

  ParameterBinder real(double number) throws SQLException {
    statement.setDouble(++index, number);
    return this;
  }

  ParameterBinder flag(@Nullable Boolean flag) throws SQLException {
    if (flag == null) {
      statement.setNull(++index, Types.BOOLEAN);
    } else {
      statement.setBoolean(++index, flag);
    }
    return this;
  }
}
