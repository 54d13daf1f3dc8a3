package dev.warren.test.rig;

import dev.warren.autoconfigure.CommitListener;
import java.util.function.Consumer;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/** The transaction of the calling thread. */
public final class Transactions {

  private Transactions() {}

  /** Tells whether it has committed, once it is over; at once if there is none. */
  public static void whenOver(Consumer<Boolean> action) {
    if (!TransactionSynchronizationManager.isSynchronizationActive()
        || !TransactionSynchronizationManager.isActualTransactionActive()
        || CommitListener.hasCommitted()) {
      action.accept(true);
      return;
    }
    TransactionSynchronizationManager.registerSynchronization(
        new TransactionSynchronization() {
          @Override
          public void afterCompletion(int status) {
            action.accept(status == STATUS_COMMITTED);
          }
        });
  }
}
