package dev.warren.jdbc;

import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.UUID;

/** The transaction of a connection. Nobody tells of its commit, so its rows are due at once. */
record PlainTransaction(Connection connection, Outbox outbox) implements CallersTransaction {
  @Override
  public void write(Inserts inserts) throws SQLException {
    if (SqlWork.on(connection, Connection::isReadOnly)) {
      throw new IllegalStateException(
          "enqueue writes to the outbox, but this connection is read-only");
    }
    String catalog = SqlWork.on(connection, own -> String.valueOf(own.getCatalog()));
    if (!outbox.catalog().equals(catalog)) {
      throw new IllegalStateException(
          "this connection is to database '%s', but tasks are sent from the outbox in '%s'"
              .formatted(catalog, outbox.catalog()));
    }
    SqlWork.on(connection, inserts.dueIn(Duration.ZERO));
    outbox.sender().expectRows();
  }

  @Override
  public boolean isOpen() throws SQLException {
    return !connection.getAutoCommit() && !SqlWork.on(connection, Connection::isReadOnly);
  }

  @Override
  public <T> T read(SqlWork<T> select) throws SQLException {
    return SqlWork.on(connection, select);
  }

  @Override
  public boolean mayHold(UUID task) throws SQLException {
    return !connection.getAutoCommit()
        && SqlWork.apart(outbox.source(), other -> OutboxRows.of(other, task)).isEmpty();
  }
}
