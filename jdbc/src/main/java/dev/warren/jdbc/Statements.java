package dev.warren.jdbc;

import java.sql.Array;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.Collection;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Runs statements with parameters. This module also works without Spring's templates. */
final class Statements {

  /** Reads the result of a query. */
  interface Reader<T> {
    T read(ResultSet rows) throws SQLException;
  }

  private Statements() {}

  static <T> T query(Connection connection, String sql, Reader<T> reader, Object... values)
      throws SQLException {
    try (PreparedStatement select = connection.prepareStatement(sql);
        ResultSet rows = bind(select, values).executeQuery()) {
      return reader.read(rows);
    }
  }

  static int update(Connection connection, String sql, Object... values) throws SQLException {
    try (PreparedStatement update = connection.prepareStatement(sql)) {
      return bind(update, values).executeUpdate();
    }
  }

  /** Runs a statement for each item, in one batch. Returns the number of items. */
  static <T> int batch(
      Connection connection, String sql, Collection<T> items, Function<T, Object[]> values)
      throws SQLException {
    try (PreparedStatement update = connection.prepareStatement(sql)) {
      for (T item : items) {
        bind(update, values.apply(item)).addBatch();
      }
      return update.executeBatch().length;
    }
  }

  /** Binds each value by its type. Ids are texts, and only a text may be null. */
  static PreparedStatement bind(PreparedStatement statement, @Nullable Object... values)
      throws SQLException {
    for (int index = 1; index <= values.length; index++) {
      switch (values[index - 1]) {
        case null -> statement.setString(index, null);
        case Integer number -> statement.setInt(index, number);
        case Long number -> statement.setLong(index, number);
        case byte[] bytes -> statement.setBytes(index, bytes);
        case Array array -> statement.setArray(index, array);
        case Object text -> statement.setString(index, text.toString());
      }
    }
    return statement;
  }
}
