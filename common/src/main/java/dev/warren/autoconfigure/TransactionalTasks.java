package dev.warren.autoconfigure;

import dev.warren.AsyncResult;
import dev.warren.Schedules;
import dev.warren.StoredTasks;
import dev.warren.StreamPage;
import dev.warren.TaskCall;
import dev.warren.TaskId;
import dev.warren.TaskStatus;
import dev.warren.TaskStream;
import dev.warren.client.stored.ForwardingTasks;
import dev.warren.client.stored.Intake;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.transaction.ReactiveTransactionManager;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.util.function.SingletonSupplier;

/**
 * The stored tasks of a Spring application. Inside a transaction, a task goes to the outbox, or is
 * refused: it never runs by accident for a transaction that rolls back. Thread-safe.
 */
public final class TransactionalTasks extends ForwardingTasks {
  private static final String CHOICES =
      "or choose: atOnce().enqueue(…) ignores the transaction, and afterCommit().enqueue(…) loses the"
          + " task if this process dies after the commit";

  /** The tasks of this thread's open transactions, also of the suspended ones. */
  private static final ThreadLocal<Set<TaskId<?>>> UNCOMMITTED =
      ThreadLocal.withInitial(HashSet::new);

  /**
   * What the application has.
   *
   * @param tasks those of the outbox, if there is one
   */
  private record Application(
      StoredTasks tasks, @Nullable TransactionOutbox outbox, boolean isReactive) {}

  private final StoredTasks direct;

  /** Found at first use, because the outbox needs these tasks. */
  private final Supplier<Application> application;

  public TransactionalTasks(StoredTasks direct, ListableBeanFactory beans) {
    this.direct = direct;
    this.application = SingletonSupplier.of(() -> describe(direct, beans))::obtain;
  }

  private static Application describe(StoredTasks direct, ListableBeanFactory beans) {
    TransactionOutbox outbox = beans.getBeanProvider(TransactionOutbox.class).getIfAvailable();
    return new Application(
        outbox == null ? direct : outbox.tasks(),
        outbox,
        beans.getBeanNamesForType(ReactiveTransactionManager.class, true, false).length > 0);
  }

  @Override
  protected StoredTasks others() {
    return application.get().tasks();
  }

  @Override
  public <R> List<TaskId<R>> enqueueAll(Iterable<? extends TaskCall<R>> calls) {
    if (!isInTransaction()) {
      return outsideTransactions(calls);
    }
    if (application.get().outbox() == null) {
      throw new IllegalStateException(
          "enqueue inside a transaction needs an outbox: add the dependency"
              + " dev.warren:warren-jdbc-spring-boot-starter, "
              + CHOICES);
    }
    if (TransactionSynchronizationManager.isCurrentTransactionReadOnly()) {
      throw new IllegalStateException(
          "enqueue writes to the outbox, but this transaction is read-only; let it write, "
              + CHOICES);
    }
    List<TaskId<R>> ids = others().enqueueAll(calls);
    return CommitListener.hasCommitted() ? ids : untilCommit(ids);
  }

  /** A read-only transaction has nothing that a rollback could undo. */
  @Override
  protected boolean hasOpenTransaction() {
    return isInTransaction()
        && !TransactionSynchronizationManager.isCurrentTransactionReadOnly()
        && !CommitListener.hasCommitted();
  }

  /** In the listeners of a transaction that has ended, only the second still holds. */
  public static boolean isInTransaction() {
    return TransactionSynchronizationManager.isSynchronizationActive()
        && TransactionSynchronizationManager.isActualTransactionActive();
  }

  private <R> List<TaskId<R>> outsideTransactions(Iterable<? extends TaskCall<R>> calls) {
    if (application.get().isReactive()) {
      throw new IllegalStateException(
          "this application has reactive transactions, which enqueue can neither see nor join; call"
              + " atOnce().enqueue(…) after the commit, on a thread that may block");
    }
    return application.get().outbox() == null
        ? direct.enqueueAll(calls)
        : Intake.of(direct).enqueueAll(calls, latecomers());
  }

  private Predicate<Intake.Entry> latecomers() {
    TransactionOutbox outbox = application.get().outbox();
    return outbox == null ? entry -> false : outbox.latecomers();
  }

  private static <R> List<TaskId<R>> untilCommit(List<TaskId<R>> ids) {
    List<TaskId<R>> added = new ArrayList<>();
    for (TaskId<R> id : ids) {
      if (UNCOMMITTED.get().add(id)) {
        added.add(id);
      }
    }
    TransactionSynchronizationManager.registerSynchronization(
        new TransactionSynchronization() {
          @Override
          public void afterCommit() {
            added.forEach(UNCOMMITTED.get()::remove);
            if (UNCOMMITTED.get().isEmpty()) {
              UNCOMMITTED.remove();
            }
          }

          @Override
          public void afterCompletion(int status) {
            afterCommit();
          }

          @Override
          public int getOrder() {
            return HIGHEST_PRECEDENCE;
          }
        });
    return ids;
  }

  private static <I extends TaskId<?>> I committed(I id) {
    if (UNCOMMITTED.get().contains(id)) {
      throw uncommitted(id);
    }
    return id;
  }

  @Override
  public <R> AsyncResult<R> result(TaskId<R> id) {
    return super.result(committed(id));
  }

  @Override
  public <R> CompletableFuture<TaskStatus<R>> watch(
      TaskId<R> id, Consumer<? super TaskStatus<R>> listener) {
    return super.watch(committed(id), listener);
  }

  @Override
  public Schedules schedules() {
    return schedules(this, direct); // a bean gets them before the outbox exists
  }

  @Override
  protected void requireStored(TaskId<?> id) {
    committed(id);
  }

  @Override
  public <T> StreamPage<T> read(TaskId<?> id, TaskStream<T> stream, long after, Duration wait) {
    return super.read(committed(id), stream, after, wait);
  }

  @Override
  public StoredTasks atOnce() {
    return direct;
  }

  @Override
  public StoredTasks afterCommit() {
    return new ForwardingTasks() {
      @Override
      protected StoredTasks others() {
        return TransactionalTasks.this;
      }

      @Override
      protected boolean hasOpenTransaction() {
        return TransactionalTasks.this.hasOpenTransaction();
      }

      @Override
      public <R> List<TaskId<R>> enqueueAll(Iterable<? extends TaskCall<R>> calls) {
        return isInTransaction()
            ? untilCommit(SendAfterCommit.register(Intake.of(direct), latecomers(), calls))
            : outsideTransactions(calls);
      }
    };
  }
}
