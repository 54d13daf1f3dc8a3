package dev.warren.worker.autoconfigure;

import dev.warren.Calls;
import dev.warren.Calls.Declared;
import dev.warren.TaskCall;
import dev.warren.TaskRef;
import dev.warren.WarrenException.ConfigurationException;
import dev.warren.worker.Batch;
import dev.warren.worker.bean.StoredMethod;
import dev.warren.worker.declare.DeclaredTask;
import java.lang.invoke.MethodType;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.Type;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.aopalliance.intercept.MethodInterceptor;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.springframework.aop.framework.ProxyFactory;
import org.springframework.aop.support.AopUtils;
import org.springframework.core.GenericTypeResolver;

/**
 * Gives {@link Calls} the tasks of a bean's class, as its worker registers them. Needs no
 * application context, and runs no constructor of the class. Internal and thread-safe.
 */
@NullMarked
public final class BeanCalls implements Calls.BeanClass {
  private final Class<?> type;
  private final Map<Method, Declared> tasks = new LinkedHashMap<>();
  private final Map<Method, StoredOptions> options = new HashMap<>(); // by the declared method
  private final Set<Method> futures = new HashSet<>();

  /** {@link Calls} calls this by reflection. */
  public BeanCalls(Class<?> type) {
    this.type = type;
    if (Modifier.isFinal(type.getModifiers()) || Modifier.isAbstract(type.getModifiers())) {
      throw refused("it is final or abstract; name the bean's own class, and remove final");
    }
    for (DeclaredTask task : TaskBeans.of(type, this::requireLiteral).values()) {
      if ((task.method().getModifiers() & (Modifier.FINAL | Modifier.STATIC)) != 0) {
        throw refused(task.method().getName() + " would run in its caller; remove final or static");
      }
      if (!task.method().isAnnotationPresent(Batch.class)) { // it takes the lists of many calls
        tasks.put(task.method(), declared(task));
      }
    }
    if (tasks.isEmpty()) {
      throw refused("it has no task for a single call; add @Stored or @Task to a method");
    }
    for (StoredMethod stored : StoredMethod.of(type)) {
      options.put(task(stored.method()).method(), StoredOptions.of(stored));
      if (stored.returnsFuture()) {
        futures.add(stored.method());
      }
    }
  }

  private String requireLiteral(String queue) {
    if (queue.contains("${") || queue.contains("#{")) {
      throw refused(
          "only an application can resolve the queue %s; name the queue itself".formatted(queue));
    }
    return queue;
  }

  private Declared declared(DeclaredTask task) {
    Declared known = task.api();
    if (known != null) {
      return known;
    }
    Method method = task.method();
    if (task.name().isBlank()) {
      throw refused(
          "the task of %s has no name; give it one, as in @Task(\"mail.send\")"
              .formatted(method.getName()));
    }
    Type result =
        method.getReturnType().isPrimitive()
            ? MethodType.methodType(method.getReturnType()).wrap().returnType()
            : GenericTypeResolver.resolveType(method.getGenericReturnType(), type);
    return new Declared(
        method, TaskRef.of(task.name(), StoredMethod.reference(result)), List.of(), null);
  }

  private ConfigurationException refused(String why) {
    return new ConfigurationException(type.getName() + " can have no typed calls: " + why, null);
  }

  private Declared task(Method method) {
    Declared task = tasks.get(method);
    if (task == null) {
      throw new IllegalArgumentException(
          "%s.%s is no task for a single call; call a method with @Stored, @Task or @Durable"
              .formatted(type.getSimpleName(), method.getName()));
    }
    return task;
  }

  @Override
  public List<Declared> declared() {
    return List.copyOf(tasks.values());
  }

  @Override
  public Object proxy(InvocationHandler handler) {
    ProxyFactory factory = new ProxyFactory();
    factory.setTargetClass(type);
    factory.setProxyTargetClass(true);
    MethodInterceptor recorder =
        call -> {
          if (AopUtils.isToStringMethod(call.getMethod())) {
            return "calls of " + type.getName();
          }
          Method method = AopUtils.getMostSpecificMethod(call.getMethod(), type);
          Object result = handler.invoke(this, task(method).method(), call.getArguments());
          return futures.contains(method) ? CompletableFuture.completedFuture(result) : result;
        };
    factory.addAdvice(recorder);
    return factory.getProxy(type.getClassLoader());
  }

  @Override
  public <R> TaskCall<R> withOptions(
      Declared task, TaskCall<R> call, @Nullable Object[] arguments) {
    StoredOptions its = options.get(task.method());
    return its == null ? call : its.applyTo(call, arguments);
  }
}
