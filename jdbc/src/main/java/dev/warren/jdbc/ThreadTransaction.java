package dev.warren.jdbc;

import dev.warren.autoconfigure.CommitListener;
import dev.warren.jdbc.OutboxRows.RowKey;
import dev.warren.logging.ErrorText;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/** Spring's transaction of the calling thread. Thread-safe. */
record ThreadTransaction(SpringTransactions transactions, Outbox outbox, Duration lease)
    implements CallersTransaction {

  private static final Logger log = LoggerFactory.getLogger(ThreadTransaction.class);

  @Override
  public void write(Inserts inserts) throws SQLException {
    if (!transactions.isActive()) {
      throw new IllegalStateException(
          "this transaction is not one of the data source that has the outbox; choose the data"
              + " source with warren.jdbc.data-source, or use atOnce() or afterCommit()");
    }
    requireSender();
    Written written = new Written(transactions.use(inserts.dueIn(lease)));
    if (CommitListener.hasCommitted()) { // the callback may go on to wait for the task
      written.afterCompletion(TransactionSynchronization.STATUS_COMMITTED);
    } else {
      TransactionSynchronizationManager.registerSynchronization(written);
    }
  }

  /** Refuses a row in a database whose outbox nobody reads, such as that of a tenant. */
  private void requireSender() throws SQLException {
    String catalog = transactions.use(connection -> String.valueOf(connection.getCatalog()));
    if ((transactions.isRoutedAway() || !catalog.equals(outbox.catalog()))
        && !Outbox.isStartedFor(
            catalog, transactions.use(connection -> connection.getMetaData().getURL()))) {
      throw new IllegalStateException(
          "the data source routes this transaction to database '%s', whose outbox nobody sends; call Outbox.start with that database's own data source, or enqueue with afterCommit()"
              .formatted(catalog));
    }
  }

  @Override
  public void onRollback(Runnable action) {
    TransactionSynchronizationManager.registerSynchronization(
        new TransactionSynchronization() {
          @Override
          public void afterCompletion(int status) {
            if (status == STATUS_ROLLED_BACK) {
              action.run();
            }
          }
        });
  }

  @Override
  public boolean isOpen() {
    return false;
  }

  @Override
  public <T> T read(SqlWork<T> select) throws SQLException {
    return transactions.isActive()
            || transactions
                .isEnding() // a second connection could wait for the callers of all others
        ? transactions.use(select)
        : outbox.statements().run(select);
  }

  /** The bean in front of the outbox refuses such calls itself. */
  @Override
  public boolean mayHold(UUID task) {
    return false;
  }

  private final class Written implements TransactionSynchronization {
    private final List<RowKey> rows;
    private boolean isCommitted;

    Written(List<RowKey> rows) {
      this.rows = rows;
    }

    @Override
    public void afterCommit() {
      isCommitted = true;
      outbox.sender().announce(rows);
    }

    /** Before the application's callbacks: an exception of one skips those that follow. */
    @Override
    public int getOrder() {
      return HIGHEST_PRECEDENCE;
    }

    @Override
    public void afterCompletion(int status) {
      if (status == STATUS_COMMITTED && !isCommitted) {
        commitLate();
        outbox.sender().announce(rows);
      }
    }

    /** The rows were written in a callback after the commit, so no other commit follows them. */
    private void commitLate() {
      try {
        transactions.use(connection -> {
          if (!connection.getAutoCommit()) {
            connection.commit();
          }
          return rows;
        });
      } catch (SQLException e) {
        log.error(
            "Tasks {} may be lost: they were enqueued after their transaction's commit, and {}",
            rows.stream().map(RowKey::task).toList(),
            ErrorText.of(e));
      }
    }
  }
}
