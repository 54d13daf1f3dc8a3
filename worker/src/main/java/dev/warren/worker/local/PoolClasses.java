package dev.warren.worker.local;

import dev.warren.WarrenException.ConfigurationException;
import dev.warren.process.ProcessOrders;
import dev.warren.worker.WorkerProperties;
import dev.warren.worker.bean.ConfiguredBeans;
import dev.warren.worker.declare.DeclaredTask;
import dev.warren.worker.declare.PlainTasks;
import dev.warren.worker.execute.TaskRegistry;
import dev.warren.worker.process.PlainChild;
import dev.warren.worker.process.SpringNeed;
import dev.warren.worker.reflect.BeanMethod;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * The task classes of a local pool. Only its children create objects of them. A child starts Spring
 * if the pool belongs to a Spring application, or if a class needs it.
 */
final class PoolClasses {

  private static final String POOL_WORKER = "dev.warren.worker.pool.PoolWorker";

  private final List<Class<?>> classes;
  private final boolean usesSpring;

  PoolClasses(List<Class<?>> given, boolean isInSpring) {
    this.classes = given.stream().distinct().toList();
    this.usesSpring = SpringNeed.of(classes, isInSpring);
  }

  /**
   * Tells the worker the names and rules of the tasks.
   *
   * @throws ConfigurationException if there is no task, or a wrong one
   */
  void register(TaskRegistry registry) {
    Map<Class<?>, List<DeclaredTask>> found = new LinkedHashMap<>();
    if (classes.isEmpty()) {
      return;
    }
    if (usesSpring) {
      found.putAll(ConfiguredBeans.tasksOf(classes));
    } else {
      classes.forEach(type -> found.put(type, PlainTasks.of(type)));
    }
    found.forEach((type, tasks) ->
        tasks.forEach(task -> task.register(registry, BeanMethod.inChild(type, task.method()))));
    if (registry.names().isEmpty()) {
      throw new ConfigurationException(
          "the pool's classes %s have no task: annotate a public method with @Task, or implement an interface with @TaskApi. A pool for method references needs no class: warren.pool(4)"
              .formatted(classes.stream().map(Class::getName).toList()),
          null);
    }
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
      return new PlainChild(classes, List.of(), List.of(), List.of(), Map.of())
          .orders(worker, maxBytes, system);
    }
    List<String> sources = new ArrayList<>(List.of(POOL_WORKER));
    sources.addAll(given.sources());
    Map<String, String> settings = new HashMap<>(given.properties());
    settings.put("spring.main.web-application-type", "none");
    return new ProcessOrders(settings, system, sources, given.defaults());
  }
}
