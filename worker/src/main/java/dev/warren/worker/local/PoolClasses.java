package dev.warren.worker.local;

import dev.warren.WarrenException.ConfigurationException;
import dev.warren.process.ProcessOrders;
import dev.warren.worker.WorkerProperties;
import dev.warren.worker.autoconfigure.ConfiguredBeans;
import dev.warren.worker.execute.BeanMethod;
import dev.warren.worker.execute.DeclaredTask;
import dev.warren.worker.execute.PlainTasks;
import dev.warren.worker.execute.TaskRegistry;
import dev.warren.worker.process.PlainChild;
import java.lang.reflect.AnnotatedElement;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The task classes of a local pool. Only its children create objects of them. A child starts Spring
 * if the pool belongs to a Spring application, or if a class needs it.
 */
final class PoolClasses {

  private static final String POOL_WORKER = "dev.warren.worker.pool.PoolWorker";

  /** The annotations that have no effect without Spring. */
  private static final Pattern SPRINGS =
      Pattern.compile(
          "org\\.springframework\\..*|jakarta\\.(inject|transaction)\\..*|jakarta\\.annotation\\.(PostConstruct|PreDestroy|Resource)");

  private final List<Class<?>> classes;
  private final boolean usesSpring;

  PoolClasses(List<Class<?>> given, boolean isInSpring) {
    this.classes = given.stream().distinct().toList();
    this.usesSpring =
        (isInSpring || classes.stream().anyMatch(PoolClasses::needsSpring)) && hasSpring();
  }

  private static boolean hasSpring() {
    return PoolClasses.class.getResource("/org/springframework/boot/SpringApplication.class")
        != null;
  }

  private static boolean needsSpring(Class<?> type) {
    return !PlainChild.canCreate(type)
        || PlainTasks.of(type).stream().anyMatch(DeclaredTask::isOnce)
        || Stream.<Class<?>>iterate(type, Objects::nonNull, Class::getSuperclass)
            .flatMap(PoolClasses::withMembers)
            .flatMap(element -> Arrays.stream(element.getAnnotations()))
            .anyMatch(
                annotation -> SPRINGS.matcher(annotation.annotationType().getName()).matches());
  }

  private static Stream<AnnotatedElement> withMembers(Class<?> type) {
    List<AnnotatedElement> all = new ArrayList<>(List.of(type));
    all.addAll(List.of(type.getDeclaredConstructors()));
    all.addAll(List.of(type.getDeclaredFields()));
    all.addAll(List.of(type.getDeclaredMethods()));
    return all.stream();
  }

  /**
   * Tells the worker the names and rules of the tasks.
   *
   * @throws ConfigurationException if there is no task, or a wrong one
   */
  void register(TaskRegistry registry) {
    Map<Class<?>, List<DeclaredTask>> found = new LinkedHashMap<>();
    if (usesSpring) {
      found.putAll(ConfiguredBeans.tasksOf(classes));
    } else {
      classes.forEach(type -> found.put(type, PlainTasks.of(type)));
    }
    found.forEach((type, tasks) -> tasks.forEach(task -> register(type, task, registry)));
    if (registry.names().isEmpty()) {
      throw new ConfigurationException(
          "the pool's classes %s have no task: annotate a public method with @Task, or implement an interface with @TaskApi"
              .formatted(classes.stream().map(Class::getName).toList()),
          null);
    }
  }

  private void register(Class<?> type, DeclaredTask task, TaskRegistry registry) {
    if (task.isOnce() && !usesSpring) {
      throw new ConfigurationException(
          "task %s needs Spring on the class path, for once".formatted(task.name()), null);
    }
    task.register(registry, BeanMethod.inChild(type, task.method()));
  }

  /**
   * Returns the orders for a child.
   *
   * @throws ConfigurationException if a child could not create a class
   */
  ProcessOrders orders(ProcessOrders given, WorkerProperties worker, int maxBytes) {
    Map<String, String> system = new HashMap<>(given.systemProperties());
    system.put(ProcessOrders.STARTING, "true");
    if (!usesSpring) {
      PlainChild.inheritedProperties().forEach(system::putIfAbsent);
      return new PlainChild(classes, List.of(), List.of(), List.of())
          .orders(worker, maxBytes, system);
    }
    List<String> sources = new ArrayList<>(List.of(POOL_WORKER));
    sources.addAll(given.sources());
    return new ProcessOrders(given.properties(), system, sources);
  }
}
