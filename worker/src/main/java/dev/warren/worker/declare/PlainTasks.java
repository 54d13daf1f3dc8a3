package dev.warren.worker.declare;

import dev.warren.WarrenException.ConfigurationException;
import dev.warren.worker.Batch;
import dev.warren.worker.Durable;
import dev.warren.worker.Stored;
import dev.warren.worker.Task;
import dev.warren.worker.execute.TaskRegistry;
import dev.warren.worker.reflect.BeanMethod;
import java.lang.annotation.Annotation;
import java.lang.reflect.Method;
import java.util.Arrays;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;

/** Finds and registers the tasks of objects, without Spring. */
public final class PlainTasks {

  private PlainTasks() {}

  /**
   * Registers the tasks of an object, and returns them.
   *
   * @throws ConfigurationException if it has none, or one that needs Spring
   */
  public static List<DeclaredTask> register(Object object, TaskRegistry registry) {
    Class<?> type = object.getClass();
    if (!annotated(type, Stored.class).isEmpty()) {
      throw new ConfigurationException(
          "%s has a method with @Stored, which needs a Spring application; in a test, use @WarrenTest"
              .formatted(type.getName()),
          null);
    }
    List<DeclaredTask> tasks = of(type);
    if (tasks.isEmpty()) {
      throw new ConfigurationException(
          "%s has no task: annotate a public method with @Task, or implement an interface with @TaskApi"
              .formatted(type.getName()),
          null);
    }
    tasks.forEach(task -> task.register(registry, BeanMethod.of(object, task.method())));
    return tasks;
  }

  /** Returns the tasks of a class. */
  public static List<DeclaredTask> of(Class<?> type) {
    List<DeclaredTask> tasks =
        DeclaredTask.of(type, annotated(type, Task.class), annotated(type, Durable.class));
    DeclaredTask.requireTasks(annotated(type, Batch.class).keySet(), tasks);
    return tasks.stream().map(task -> task.named(type)).toList();
  }

  /** Returns the methods of a class and of its superclasses. */
  public static Stream<Method> methods(Class<?> type) {
    return Stream.<Class<?>>iterate(type, Objects::nonNull, Class::getSuperclass)
        .flatMap(owner -> Arrays.stream(owner.getDeclaredMethods()));
  }

  /** A method that overrides a task is that task. */
  private static <A extends Annotation> Map<Method, A> annotated(
      Class<?> type, Class<A> annotation) {
    Map<Method, A> found = new LinkedHashMap<>();
    Set<List<Object>> signatures = new HashSet<>();
    Stream.concat(methods(type), interfaceMethods(type))
        .filter(method -> !method.isBridge() && method.isAnnotationPresent(annotation))
        .filter(method ->
            signatures.add(List.of(method.getName(), List.of(method.getParameterTypes()))))
        .forEach(method -> found.put(method, method.getAnnotation(annotation)));
    return found;
  }

  private static Stream<Method> interfaceMethods(Class<?> type) {
    return Stream.<Class<?>>iterate(type, Objects::nonNull, Class::getSuperclass)
        .flatMap(owner -> Arrays.stream(owner.getInterfaces()))
        .flatMap(api -> Arrays.stream(api.getMethods()));
  }
}
