package dev.warren.worker.autoconfigure;

import dev.warren.autoconfigure.TransactionalTasks;
import dev.warren.logging.OncePerMinute;
import dev.warren.worker.bean.StoredMethod;
import java.lang.reflect.Method;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.aop.support.AopUtils;
import org.springframework.context.ApplicationEvent;
import org.springframework.context.ApplicationListener;
import org.springframework.context.event.ApplicationListenerMethodAdapter;
import org.springframework.context.event.EventListenerFactory;
import org.springframework.core.Ordered;
import org.springframework.core.ResolvableType;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.transaction.event.TransactionalEventListener;
import org.springframework.transaction.reactive.TransactionContext;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.util.ClassUtils;

/**
 * Calls stored listeners while their event is published, so that their tasks are part of the
 * publisher's transaction. Spring still matches types and conditions, and the bean's proxy stores
 * the task.
 */
final class StoredListeners implements EventListenerFactory, Ordered {

  private static final Logger log = LoggerFactory.getLogger(StoredListeners.class);

  @Override
  public int getOrder() {
    return HIGHEST_PRECEDENCE;
  }

  @Override
  public boolean supportsMethod(Method method) {
    return StoredMethod.isMarked(method);
  }

  @Override
  public ApplicationListener<?> createApplicationListener(
      String bean, Class<?> type, Method method) {
    return new Listener(bean, type, method);
  }

  private static final class Listener extends ApplicationListenerMethodAdapter {
    private final boolean isTransactional;
    private final boolean needsTransaction;
    private final Class<?> eventClass;
    private final OncePerMinute logLimit = new OncePerMinute();

    Listener(String bean, Class<?> type, Method method) {
      super(bean, type, method);
      TransactionalEventListener annotation =
          AnnotatedElementUtils.findMergedAnnotation(
              AopUtils.getMostSpecificMethod(method, type), TransactionalEventListener.class);
      this.isTransactional = annotation != null;
      this.needsTransaction = annotation != null && !annotation.fallbackExecution();
      this.eventClass =
          method.getParameterCount() == 0
              ? Object.class
              : ResolvableType.forMethodParameter(method, 0, type).toClass();
    }

    /**
     * Spring matches an inherited type variable by its bound. JSON would then turn one event into
     * another.
     */
    @Override
    protected @Nullable Object @Nullable [] resolveArguments(ApplicationEvent event) {
      @Nullable Object[] arguments = super.resolveArguments(event);
      return arguments == null
              || arguments.length == 0
              || ClassUtils.isAssignableValue(eventClass, arguments[0])
          ? arguments
          : null;
    }

    private void afterCommit(ApplicationEvent event) {
      TransactionSynchronizationManager.registerSynchronization(
          new TransactionSynchronization() {
            @Override
            public void afterCommit() {
              processEvent(event);
            }
          });
    }

    /** A multicaster's executor would take the call out of the publisher's transaction. */
    @Override
    public boolean supportsAsyncExecution() {
      return false;
    }

    @Override
    public void onApplicationEvent(ApplicationEvent event) {
      // The event of a reactive transaction goes on, so that its publisher learns of the refusal.
      if (isTransactional
          && TransactionalTasks.isInTransaction()
          && TransactionSynchronizationManager.isCurrentTransactionReadOnly()) {
        afterCommit(event); // it has no outbox row that would roll back
      } else if (!needsTransaction
          || TransactionalTasks.isInTransaction()
          || event.getSource() instanceof TransactionContext) {
        processEvent(event);
      } else if (shouldHandle(event) && logLimit.tryAcquire("")) {
        log.warn(
            "{} gets no task for an event that was published outside a transaction. Publish in one,"
                + " or set fallbackExecution = true",
            getListenerId());
      }
    }
  }
}
