package dev.warren.worker.declare;

import dev.warren.Calls;
import dev.warren.WarrenException.ConfigurationException;
import dev.warren.worker.Batch;
import dev.warren.worker.Task;
import dev.warren.worker.TaskContext;
import dev.warren.worker.batch.BatchRules;
import dev.warren.worker.execute.TaskRegistry;
import java.lang.invoke.MethodType;
import java.lang.reflect.Method;
import java.lang.reflect.Type;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JavaType;
import tools.jackson.databind.type.TypeFactory;

/** Reads and checks the annotation {@link Batch}. */
@NullMarked
final class DeclaredBatch {
  private DeclaredBatch() {}

  /** The single call that an interface declares for a method; null if it names no interface. */
  static Calls.@Nullable Declared api(Method method) {
    Batch batch = method.getAnnotation(Batch.class);
    if (batch == null || batch.api() == void.class) {
      return null;
    }
    List<Calls.Declared> named =
        Calls.of(batch.api()).declared().stream()
            .filter(declared -> declared.method().getName().equals(method.getName()))
            .toList();
    if (named.size() != 1) {
      throw wrong(method, "%s must have one method of that name".formatted(batch.api().getName()));
    }
    return named.get(0);
  }

  /** Lets a registered task run in batches, if its method has the annotation. */
  static void register(DeclaredTask task, TaskRegistry registry) {
    Method method = task.method();
    Batch batch = method.getAnnotation(Batch.class);
    if (batch == null) {
      return;
    }
    Duration wait =
        Objects.requireNonNullElse(task.duration("maxWait", batch.maxWait()), Duration.ZERO);
    if (batch.size() < 1
        || batch.size() > BatchRules.LARGEST
        || batch.maxBytes() < 1
        || wait.compareTo(BatchRules.LONGEST_WAIT) > 0) {
      throw wrong(
          method,
          "size must be 1 to %d, maxBytes positive, and maxWait at most a minute"
              .formatted(BatchRules.LARGEST));
    }
    if (task.isDurable() || task.isOnce()) {
      throw wrong(method, "it cannot be durable or have once, which belong to a single call");
    }
    Task rules = task.annotation();
    if (rules != null && rules.maxConcurrent() > 0 && rules.maxConcurrent() < batch.size()) {
      throw wrong(
          method,
          "maxConcurrent counts calls, so no batch could fill; make it a multiple of the size");
    }
    if (task.api() != null) {
      requireFit(method, task.api().method(), registry.argumentTypes(task.name()));
    }
    task.names()
        .forEach(name ->
            registry.makeBatch(name, batch.size(), wait, batch.maxBytes(), batch.halveOnFailure()));
  }

  private static void requireFit(Method method, Method single, List<JavaType> arguments) {
    JavaType results = type(method.getGenericReturnType());
    List<JavaType> taken =
        Stream.concat(
                arguments.stream(),
                Stream.of(results.isContainerType() ? results.getContentType() : results))
            .map(DeclaredBatch::boxed)
            .toList();
    List<JavaType> sent =
        Stream.concat(
                Arrays.stream(single.getGenericParameterTypes())
                    .filter(type -> !type.equals(TaskContext.class)),
                Stream.of(single.getGenericReturnType()))
            .map(type -> boxed(type(type)))
            .toList();
    if (!taken.equals(sent)) {
      throw wrong(
          method,
          "it must have the parameters and the result of %s, each as it is or in a List; that method declares the single call, as in @Batch(api = Embedder.class)"
              .formatted(single.toGenericString()));
    }
  }

  private static JavaType type(Type type) {
    return TypeFactory.createDefaultInstance().constructType(type);
  }

  private static JavaType boxed(JavaType type) {
    return type.isPrimitive()
        ? type(MethodType.methodType(type.getRawClass()).wrap().returnType())
        : type;
  }

  static ConfigurationException wrong(Method method, String why) {
    return new ConfigurationException(
        "@Batch on %s.%s: %s"
            .formatted(method.getDeclaringClass().getName(), method.getName(), why),
        null);
  }
}
