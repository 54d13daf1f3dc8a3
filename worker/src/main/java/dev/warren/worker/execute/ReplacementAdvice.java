package dev.warren.worker.execute;

import dev.warren.worker.DoNotRetry;
import dev.warren.worker.Snooze;
import org.aopalliance.intercept.MethodInterceptor;
import org.aopalliance.intercept.MethodInvocation;
import org.jspecify.annotations.Nullable;
import org.springframework.aop.ProxyMethodInvocation;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/**
 * Carries the exception of {@code replaceWith} past one piece of Spring's advice, which then sees a
 * normal return: a transaction commits, and a retry does not repeat the task. All other advice sees
 * the exception, so that a cache stores no value.
 */
public final class ReplacementAdvice {
  /** Goes directly before that advice. */
  public static final MethodInterceptor OUTSIDE = ReplacementAdvice::throwAgain;

  /** Goes directly after that advice. */
  public static final MethodInterceptor INSIDE = call -> holdBack(call, false);

  /**
   * Goes directly after a retry, and also carries {@link DoNotRetry} and {@link Snooze} past it.
   */
  public static final MethodInterceptor INSIDE_RETRY = call -> holdBack(call, true);

  private static final String HELD = ReplacementAdvice.class.getName();

  /** Shared with the copies of the invocation that a retry makes. */
  private static final class Held {
    @Nullable Throwable thrown;
  }

  private ReplacementAdvice() {}

  private static @Nullable Object throwAgain(MethodInvocation call) throws Throwable {
    Held held = new Held();
    ((ProxyMethodInvocation) call).setUserAttribute(HELD, held);
    Object value = call.proceed();
    if (held.thrown != null) {
      throw held.thrown;
    }
    return value;
  }

  private static @Nullable Object holdBack(MethodInvocation call, boolean isRetry)
      throws Throwable {
    Object held = ((ProxyMethodInvocation) call).getUserAttribute(HELD);
    try {
      return call.proceed();
    } catch (ReplacedException | DoNotRetry | Snooze e) {
      if (!(held instanceof Held place) || !(isRetry || e instanceof ReplacedException)) {
        throw e;
      }
      place.thrown = e;
      return null;
    }
  }

  /** Marks a replacement if the transaction in which it is asked for does not commit. */
  static void watchTransaction(ReplacedException replacement) {
    if (TransactionSynchronizationManager.isSynchronizationActive()
        && !TransactionSynchronizationManager.isCurrentTransactionReadOnly()) {
      TransactionSynchronizationManager.registerSynchronization(
          new TransactionSynchronization() {
            @Override
            public void afterCompletion(int status) {
              if (status != STATUS_COMMITTED) {
                replacement.rolledBack();
              }
            }
          });
    }
  }
}
