package dev.warren.jdbc;

import dev.warren.jdbc.OnceMarkers.Marker;
import dev.warren.sql.DatabaseErrors;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.SQLTransactionRollbackException;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.TransactionStatus;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/**
 * One transaction of a task with {@code once}. Used by the task's thread only.
 *
 * <ol>
 *   <li>The begin, the marker's statements, the commit and the rollback have a {@link
 *       NetworkTimeout}. The task's own statements, flush and callbacks before the commit have
 *       none.
 *   <li>The connection returns to its pool as it came, unless it is {@linkplain StaleConnections
 *       stale}.
 * </ol>
 */
final class OnceTransaction implements TransactionSynchronization, AutoCloseable {
  private static final Logger log = LoggerFactory.getLogger(OnceTransaction.class);

  private final SpringTransactions transactions;
  private final PlatformTransactionManager manager;
  private final Marker marker;
  private final @Nullable ReservedConnection reserved;
  private @Nullable TransactionStatus status;
  private @Nullable Connection connection;
  private @Nullable NetworkTimeout endTimeout;
  private boolean hasLabel;
  private boolean isStale;

  /** Blocks for a connection. */
  OnceTransaction(
      SpringTransactions transactions, PlatformTransactionManager manager, Marker marker)
      throws SQLException {
    this.transactions = transactions;
    this.manager = manager;
    this.marker = marker;
    this.reserved = ReservedConnection.of(manager, transactions.source());
  }

  /** Begins the transaction, and inserts the marker. */
  void begin(TransactionDefinition definition, long expiresAt) throws SQLException {
    try (var _ = reserved == null ? null : NetworkTimeout.on(reserved.connection())) {
      status = manager.getTransaction(definition);
    }
    boolean hasCallbacks = TransactionSynchronizationManager.isSynchronizationActive();
    if (hasCallbacks) {
      TransactionSynchronizationManager.registerSynchronization(this);
    }
    transactions.use(own -> {
      connection = own;
      hasLabel = hasCallbacks && MarkerHolders.label(own, marker);
      OnceMarkers.insert(own, marker, expiresAt);
      return marker;
    });
  }

  /** Stores the result, and commits. */
  void commit(byte[] result, long expiresAt) throws SQLException {
    TransactionStatus open = Objects.requireNonNull(status);
    if (!transactions.use(own -> OnceMarkers.complete(own, marker, result, expiresAt))) {
      throw new SQLTransactionRollbackException(
          "the transaction of task '%s' was rolled back while it ran".formatted(marker.name()),
          "40001");
    }
    if (!open.isRollbackOnly()) {
      open.flush(); // JPA would otherwise flush within the commit, under its timeout
    }
    manager.commit(open);
  }

  /**
   * Returns whether this transaction can no longer write. An error of the task's code may also be
   * that of another database, or of a read-only transaction that the code has begun.
   */
  boolean isDatabaseAway() {
    try {
      transactions.use(own -> OnceMarkers.touch(own, marker));
      return false;
    } catch (SQLException e) {
      return DatabaseErrors.isAway(e);
    }
  }

  /**
   * Rolls back, unless the transaction has not begun or has ended.
   *
   * @param isOutage whether the failure is one of this transaction's database
   */
  void rollBack(Throwable failure, boolean isOutage) {
    isStale = isOutage && StaleConnections.areCauseOf(failure);
    try {
      if (status != null && !status.isCompleted()) {
        manager.rollback(status);
      }
    } catch (RuntimeException broken) {
      failure.addSuppressed(broken);
    }
  }

  @Override
  public void beforeCompletion() {
    try {
      endTimeout = connection == null ? null : NetworkTimeout.on(connection);
    } catch (SQLException e) {
      log.debug(
          "The connection of task {} is broken, so its transaction ends at once", marker.id(), e);
    }
  }

  @Override
  public void afterCompletion(int outcome) {
    if (hasLabel && connection != null) {
      MarkerHolders.removeLabel(connection, marker);
    }
    if (reserved == null && endTimeout != null) {
      endTimeout.close(); // the manager is about to return its connection
    }
  }

  @Override
  public void close() {
    if (reserved == null) {
      if (isStale) {
        StaleConnections.evictAll(transactions.source());
      }
      return;
    }
    try (reserved) {
      if (endTimeout != null) {
        endTimeout.close();
      }
      if (isStale) {
        StaleConnections.evict(transactions.source(), reserved.connection());
      }
    }
  }
}
