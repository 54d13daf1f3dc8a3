package dev.warren.autoconfigure;

import org.jspecify.annotations.NullMarked;
import org.springframework.transaction.TransactionExecution;
import org.springframework.transaction.TransactionExecutionListener;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/**
 * Tells a callback in {@code afterCommit} that its transaction has committed. Spring still reports
 * that transaction as active. Spring Boot adds this bean to the transaction managers that it
 * configures. Internal and thread-safe.
 */
@NullMarked
public final class CommitListener implements TransactionExecutionListener {

  /** Spring suspends it with its transaction, so a new one inside the callback does not see it. */
  private static final class Marker implements TransactionSynchronization {
    private boolean isCommitted;

    @Override
    public void afterCommit() {
      isCommitted = true;
    }

    @Override
    public int getOrder() {
      return HIGHEST_PRECEDENCE;
    }
  }

  /** Returns whether this thread runs the {@code afterCommit} callbacks of its transaction. */
  public static boolean hasCommitted() {
    return TransactionSynchronizationManager.isSynchronizationActive()
        && TransactionSynchronizationManager.getSynchronizations().stream()
            .anyMatch(one -> one instanceof Marker marker && marker.isCommitted);
  }

  @Override
  public void beforeCommit(TransactionExecution transaction) {
    if (!transaction.isNested() && TransactionSynchronizationManager.isSynchronizationActive()) {
      TransactionSynchronizationManager.registerSynchronization(new Marker());
    }
  }
}
