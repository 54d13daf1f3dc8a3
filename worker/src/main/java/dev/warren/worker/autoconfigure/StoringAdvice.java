package dev.warren.worker.autoconfigure;

import dev.warren.Calls;
import dev.warren.StoredTasks;
import dev.warren.TaskCall;
import dev.warren.TaskId;
import dev.warren.TaskKey;
import dev.warren.autoconfigure.CommitListener;
import dev.warren.autoconfigure.TransactionalTasks;
import dev.warren.worker.bean.StoredMethod;
import dev.warren.worker.declare.DeclaredTask;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.aopalliance.intercept.MethodInterceptor;
import org.aopalliance.intercept.MethodInvocation;
import org.jspecify.annotations.Nullable;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/** Stores a task in place of each call of one method. Thread-safe. */
final class StoringAdvice implements MethodInterceptor {

  private final StoredMethod stored;
  private final DeclaredTask task;
  private final Function<@Nullable Object[], TaskCall<?>> calls;
  private final StoredOptions options;
  private final Supplier<StoredTasks> tasks;

  /** The supplier is asked only once the application's beans can be created. */
  StoringAdvice(StoredMethod stored, DeclaredTask task, Supplier<StoredTasks> tasks) {
    this.stored = stored;
    this.task = task;
    this.calls = Calls.ofMethod(stored.owner(), Objects.requireNonNull(task.api()));
    this.options = StoredOptions.of(stored);
    this.tasks = tasks;

    if (stored.annotation().inOrder() && !hasKey()) {
      throw stored.refused("inOrder needs a key; set key, as in key = \"#event.customer\"");
    }
  }

  private boolean hasKey() {
    return options.key() != null
        || (task.annotation() != null && !task.annotation().key().isEmpty())
        || Stream.of(Objects.requireNonNull(task.api()).method().getParameters())
            .anyMatch(parameter -> parameter.isAnnotationPresent(TaskKey.class));
  }

  StoredMethod method() {
    return stored;
  }

  List<String> names() {
    return task.names();
  }

  @Override
  public @Nullable Object invoke(MethodInvocation invocation) {
    @Nullable Object[] arguments = invocation.getArguments();

    TaskCall<?> call = options.applyTo(calls.apply(arguments), arguments);

    // A read-only transaction cannot write to the outbox, and has nothing that the task waits for.
    boolean isReading = TransactionSynchronizationManager.isCurrentTransactionReadOnly();
    TaskId<?> id = (isReading ? tasks.get().atOnce() : tasks.get()).enqueue(call);
    return stored.returnsFuture()
        ? StoredFuture.of(
            id,
            tasks.get(),
            !isReading && TransactionalTasks.isInTransaction() && !CommitListener.hasCommitted())
        : null;
  }
}
