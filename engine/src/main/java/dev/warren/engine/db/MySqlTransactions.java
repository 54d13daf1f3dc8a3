package dev.warren.engine.db;

import com.zaxxer.hikari.HikariDataSource;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Objects;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.datasource.ConnectionHolder;
import org.springframework.jdbc.datasource.DataSourceUtils;
import org.springframework.jdbc.support.SQLExceptionSubclassTranslator;
import org.springframework.transaction.CannotCreateTransactionException;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.TransactionSystemException;
import org.springframework.transaction.support.AbstractPlatformTransactionManager;
import org.springframework.transaction.support.DefaultTransactionStatus;
import org.springframework.transaction.support.SmartTransactionObject;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/**
 * Begins and ends the store's transactions on MySQL. Thread-safe.
 *
 * <ol>
 *   <li><b>I1</b> The server ends a transaction that stands still for {@link #STANDSTILL_SECONDS}.
 *       MySQL can only limit the idle time of a session, so each transaction lowers that limit.
 *       Spring's own manager would need two more round trips for that.
 *   <li><b>I2</b> After a deadlock, a transaction can only roll back. The server has undone it, and
 *       would commit its remaining statements as a new one.
 *   <li><b>I3</b> A connection returns to the pool in auto-commit, or not at all.
 * </ol>
 */
@SuppressWarnings("serial") // Spring's base class is serializable, but no manager is serialized
final class MySqlTransactions extends AbstractPlatformTransactionManager {
  static final int STANDSTILL_SECONDS = 8;

  /** Makes the server end the session, and so its locks, if the engine freezes. */
  static final String BEGIN = "set wait_timeout = " + STANDSTILL_SECONDS + ", autocommit = 0";

  private final DataSource source;
  private final HikariDataSource pool;
  private final MySqlConnections connections;

  /** This thread's transaction, if it has one. */
  private final class Current implements SmartTransactionObject {
    private boolean hasEnded;

    @Override
    public boolean isRollbackOnly() {
      ConnectionHolder holder = holder();
      return holder != null && holder.isRollbackOnly();
    }
  }

  /**
   * @param source the pool, or a wrapper of it
   */
  MySqlTransactions(DataSource source, HikariDataSource pool, MySqlConnections connections) {
    this.source = source;
    this.pool = pool;
    this.connections = connections;
  }

  /** Notes the failure of a statement of this thread (I2), and returns what to throw for it. */
  SQLException failed(SQLException e) {
    ConnectionHolder holder = holder();
    if (holder != null && e.getErrorCode() == MySqlErrors.DEADLOCK) {
      holder.setRollbackOnly();
    }
    return MySqlErrors.withStandardState(e);
  }

  private @Nullable ConnectionHolder holder() {
    return (ConnectionHolder) TransactionSynchronizationManager.getResource(source);
  }

  @Override
  protected Object doGetTransaction() {
    return new Current();
  }

  @Override
  protected boolean isExistingTransaction(Object transaction) {
    return holder() instanceof Holder;
  }

  @Override
  protected void doBegin(Object transaction, TransactionDefinition definition) {
    Connection connection = null;
    try {
      connection = source.getConnection();
      execute(connection, BEGIN);
    } catch (SQLException e) {
      if (connection != null) {
        discard(connection);
      }
      throw new CannotCreateTransactionException("failed to begin a transaction", e);
    }
    TransactionSynchronizationManager.bindResource(source, new Holder(connection));
  }

  @Override
  protected void doCommit(DefaultTransactionStatus status) {
    end(status, "commit");
  }

  @Override
  protected void doRollback(DefaultTransactionStatus status) {
    end(status, "rollback");
  }

  private void end(DefaultTransactionStatus status, String sql) {
    try {
      execute(Objects.requireNonNull(holder()).getConnection(), sql);
      ((Current) status.getTransaction()).hasEnded = true;
    } catch (SQLException e) {
      SQLException failure = MySqlErrors.withStandardState(e);
      RuntimeException translated =
          new SQLExceptionSubclassTranslator().translate(sql, null, failure);
      throw translated != null ? translated : new TransactionSystemException(sql, failure);
    }
  }

  @Override
  protected void doSetRollbackOnly(DefaultTransactionStatus status) {
    Objects.requireNonNull(holder()).setRollbackOnly();
  }

  @Override
  protected void doCleanupAfterCompletion(Object transaction) {
    Holder holder = (Holder) TransactionSynchronizationManager.unbindResource(source);
    Connection connection = holder.getConnection();
    try {
      if (((Current) transaction).hasEnded) { // otherwise auto-commit would commit it
        execute(connection, "set wait_timeout = " + connections.idleSeconds() + ", autocommit = 1");
        connection.close();
        return;
      }
    } catch (SQLException e) {
      logger.debug("Failed to reset a session after its transaction; closing it", e);
    }
    discard(connection);
  }

  private void discard(Connection connection) {
    pool.evictConnection(connection);
    DataSourceUtils.releaseConnection(connection, null);
  }

  private static void execute(Connection connection, String sql) throws SQLException {
    try (Statement statement = connection.createStatement()) {
      statement.execute(sql);
    }
  }

  /** The connection of a transaction. Spring also binds others, during one of the application. */
  private static final class Holder extends ConnectionHolder {
    Holder(Connection connection) {
      super(connection, true);
    }
  }
}
