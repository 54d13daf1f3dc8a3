package dev.warren.worker.execute;

import org.springframework.transaction.support.TransactionSynchronizationManager;

/** Tells whether this thread is in a transaction of Spring. A worker may have no Spring. */
final class OpenTransaction {
  private static final boolean HAS_SPRING =
      OpenTransaction.class.getResource(
              "/org/springframework/transaction/support/TransactionSynchronizationManager.class")
          != null;

  private OpenTransaction() {}

  static boolean exists() {
    return HAS_SPRING && TransactionSynchronizationManager.isActualTransactionActive();
  }
}
