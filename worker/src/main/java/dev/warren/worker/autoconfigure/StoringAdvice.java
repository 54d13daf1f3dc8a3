package dev.warren.worker.autoconfigure;

import dev.warren.Calls;
import dev.warren.StoredTasks;
import dev.warren.TaskCall;
import dev.warren.TaskId;
import dev.warren.TaskKey;
import dev.warren.WarrenException.EncodingException;
import dev.warren.autoconfigure.CommitListener;
import dev.warren.autoconfigure.TransactionalTasks;
import dev.warren.worker.TaskContext;
import dev.warren.worker.execute.DeclaredTask;
import dev.warren.worker.execute.JsonFaults;
import dev.warren.worker.execute.RoundTrip;
import java.lang.reflect.Parameter;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.aopalliance.intercept.MethodInterceptor;
import org.aopalliance.intercept.MethodInvocation;
import org.jspecify.annotations.Nullable;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import tools.jackson.databind.JavaType;
import tools.jackson.databind.json.JsonMapper;

/** Stores a task in place of each call of one method. Thread-safe. */
final class StoringAdvice implements MethodInterceptor {

  private final StoredMethod stored;
  private final DeclaredTask task;
  private final Function<@Nullable Object[], TaskCall<?>> calls;
  private final StoredOptions options;
  private final Supplier<StoredTasks> tasks;
  private final Supplier<JsonMapper> json;
  private final Supplier<RoundTrip> roundTrip;

  /** The suppliers are asked only once the application's beans can be created. */
  StoringAdvice(
      StoredMethod stored,
      DeclaredTask task,
      Supplier<StoredTasks> tasks,
      Supplier<JsonMapper> json,
      Supplier<RoundTrip> roundTrip) {
    this.stored = stored;
    this.task = task;
    this.calls = Calls.ofMethod(Objects.requireNonNull(task.api()));
    this.options = StoredOptions.of(stored);
    this.tasks = tasks;
    this.json = json;
    this.roundTrip = roundTrip;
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

  /**
   * Checks that arguments and result can travel.
   *
   * @throws dev.warren.WarrenException.ConfigurationException that names the type
   */
  void requireJson() {
    for (Parameter parameter : stored.method().getParameters()) {
      String fault =
          parameter.getType() == TaskContext.class
              ? null
              : JsonFaults.ofArgument(type(parameter), json.get());
      if (fault != null) {
        throw stored.refused(
            "its argument '%s' cannot travel as JSON: %s".formatted(parameter.getName(), fault));
      }
    }
    String fault =
        JsonFaults.of(Objects.requireNonNull(task.api()).task().resultType(), json.get());
    if (fault != null) {
      throw stored.refused("its result cannot travel as JSON: " + fault);
    }
  }

  /** Returns what the arguments and the result may lose in JSON, each loss with its remedy. */
  List<String> losses() {
    List<String> losses = new ArrayList<>();
    for (Parameter parameter : stored.method().getParameters()) {
      if (parameter.getType() != TaskContext.class) {
        for (String loss : roundTrip.get().losses(type(parameter))) {
          losses.add("argument '%s': %s".formatted(parameter.getName(), loss));
        }
      }
    }
    JavaType result = Objects.requireNonNull(task.api()).task().resultType();
    if (!result.isJavaLangObject()) { // the caller of a CompletableFuture<?> expects no class
      roundTrip.get().losses(result).forEach(loss -> losses.add("result: " + loss));
    }
    return losses;
  }

  private JavaType type(Parameter parameter) {
    return json.get().constructType(stored.resolved(parameter.getParameterizedType()));
  }

  @Override
  public @Nullable Object invoke(MethodInvocation invocation) {
    @Nullable Object[] arguments = invocation.getArguments();
    requireSameOnArrival(arguments);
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

  private void requireSameOnArrival(@Nullable Object[] arguments) {
    Parameter[] parameters = stored.method().getParameters();
    for (int i = 0; i < arguments.length; i++) {
      String fault = roundTrip.get().mismatch(arguments[i], type(parameters[i]));
      if (fault != null) {
        throw new EncodingException(
            "the call of %s is not stored: %s".formatted(stored, fault), null);
      }
    }
  }
}
