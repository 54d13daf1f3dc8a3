package dev.warren.worker.step;

import org.springframework.transaction.support.TransactionSynchronizationManager;

/** Tells whether this thread is in a transaction of Spring. A worker may have no Spring. */
public final class OpenTransaction {
  private static final boolean HAS_SPRING =
      OpenTransaction.class.getResource(
              "/org/springframework/transaction/support/TransactionSynchronizationManager.class")
          != null;

  private OpenTransaction() {}

  public static boolean exists() {
    return HAS_SPRING && TransactionSynchronizationManager.isActualTransactionActive();
  }
}
