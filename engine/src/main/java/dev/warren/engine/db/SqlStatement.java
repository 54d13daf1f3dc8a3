package dev.warren.engine.db;

import java.time.OffsetDateTime;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.ResultSetExtractor;
import org.springframework.jdbc.core.RowCallbackHandler;
import org.springframework.jdbc.core.RowMapper;
import org.springframework.jdbc.core.simple.JdbcClient.MappedQuerySpec;
import org.springframework.jdbc.core.simple.JdbcClient.StatementSpec;

/**
 * A statement of Spring's {@code JdbcClient} whose parameters pass through the {@link Dialect}. Its
 * mappers read ids and timestamps with {@link SqlValues}. Not thread-safe.
 */
@SuppressWarnings("overloads") // those of Spring's statement
public final class SqlStatement {
  private StatementSpec statement;
  private final Dialect dialect;

  SqlStatement(StatementSpec statement, Dialect dialect) {
    this.statement = statement;
    this.dialect = dialect;
  }

  /** Adds the next positional parameter. */
  public SqlStatement param(@Nullable Object value) {
    statement.param(dialect.parameter(value));
    return this;
  }

  public SqlStatement param(String name, @Nullable Object value) {
    statement.param(name, dialect.parameter(value));
    return this;
  }

  /**
   * Sets a parameter that may be null.
   *
   * @param type one of {@link java.sql.Types}, for the databases that need to know it
   */
  public SqlStatement param(String name, @Nullable Object value, int type) {
    if (dialect == Dialect.MYSQL) {
      return param(name, value);
    }
    statement.param(name, value, type);
    return this;
  }

  public SqlStatement params(@Nullable Object... values) {
    return params(Arrays.asList(values));
  }

  public SqlStatement params(List<?> values) {
    values.forEach(this::param);
    return this;
  }

  public SqlStatement params(Map<String, ?> values) {
    values.forEach(this::param);
    return this;
  }

  /** Replaces the usual limit of the statement's time. */
  public SqlStatement withQueryTimeout(int seconds) {
    statement = statement.withQueryTimeout(seconds);
    return this;
  }

  /** Queries a single column. */
  @SuppressWarnings("NullAway") // it does not see that this mapper may return null
  public <T> MappedQuerySpec<@Nullable T> query(Class<T> type) {
    if (type == UUID.class) {
      return statement.query((row, index) -> type.cast(SqlValues.id(row, 1)));
    }
    if (type == OffsetDateTime.class) {
      return statement.query((row, index) -> type.cast(SqlValues.time(row, 1)));
    }
    return statement.query(type);
  }

  public <T extends @Nullable Object> MappedQuerySpec<T> query(RowMapper<T> rows) {
    return statement.query(rows);
  }

  public void query(RowCallbackHandler rows) {
    statement.query(rows);
  }

  public <T extends @Nullable Object> T query(ResultSetExtractor<T> rows) {
    return statement.query(rows);
  }

  /** Returns the number of rows that the statement has found. */
  public int update() {
    return statement.update();
  }
}
