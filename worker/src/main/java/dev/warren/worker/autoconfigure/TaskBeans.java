package dev.warren.worker.autoconfigure;

import dev.warren.ContextCarrier;
import dev.warren.WarrenException.ConfigurationException;
import dev.warren.wire.WireFormat;
import dev.warren.worker.Batch;
import dev.warren.worker.Durable;
import dev.warren.worker.PoolInitializer;
import dev.warren.worker.Task;
import dev.warren.worker.TaskInterceptor;
import dev.warren.worker.WorkerProperties;
import dev.warren.worker.bean.AnnotatedMethods;
import dev.warren.worker.bean.BeanClasses;
import dev.warren.worker.bean.StoredMethod;
import dev.warren.worker.declare.DeclaredTask;
import dev.warren.worker.declare.Initializer;
import dev.warren.worker.execute.TaskRegistry;
import dev.warren.worker.step.OnceTransactions;
import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Method;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BiConsumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.aop.support.AopUtils;
import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.core.annotation.MergedAnnotations;
import org.springframework.util.ClassUtils;
import org.springframework.util.StringValueResolver;

/**
 * Finds and registers the {@link Task} methods of Spring beans. Creates only beans that have such a
 * method.
 */
record TaskBeans(ListableBeanFactory beans, TaskRegistry registry) {

  /** The property in which a child gets its worker's {@link #names}. */
  static final String NAMES = "warren-task-beans";

  /** Registers every task. */
  void register() {
    new BeanClasses(beans).revealLazy();
    new BeanClasses(beans).revealApis();
    registerKnown();
  }

  /**
   * Registers the tasks in a child, whose beans may be lazy.
   *
   * @param names what {@link #names} returns in the worker
   */
  void register(String names) {
    new BeanClasses(beans).reveal(names.lines().toList());
    registerKnown();
  }

  /** Returns whether a bean shows a task. One that does not exist yet may hide its class. */
  boolean hasAny() {
    AtomicBoolean isFound = new AtomicBoolean();
    AnnotatedMethods.forEachClass(
        beans,
        (name, type) ->
            isFound.set(
                isFound.get() || !of(type, new BeanClasses(beans).placeholders()).isEmpty()));
    return isFound.get();
  }

  /** The beans with tasks or initializers, one in a line. */
  String names() {
    Set<String> names = new LinkedHashSet<>();
    forEach(beans, (name, task) -> names.add(name));
    AnnotatedMethods.forEach(beans, PoolInitializer.class, (name, method) -> names.add(name));
    return String.join("\n", names);
  }

  /**
   * Runs the {@link PoolInitializer} methods one after the other on the calling thread.
   *
   * @throws ConfigurationException if a method has parameters, is not public, or throws
   */
  static void initialize(ListableBeanFactory beans) {
    AnnotatedMethods.forEach(
        beans,
        PoolInitializer.class,
        (name, method) ->
            Initializer.call(
                method, () -> ProxiedMethods.of(beans.getBean(name), method, Object.class)));
  }

  private void registerKnown() {
    forEach(beans, this::register);
    registry.eraseIn(() -> beans.getBeanProvider(OnceTransactions.class).getIfAvailable());
    registry.intercept(
        beans.getBeanProvider(ContextCarrier.class).orderedStream().toList(),
        beans.getBeanProvider(TaskInterceptor.class).orderedStream().toList());
  }

  /** Finds the tasks in the order of the beans. */
  static void forEach(ListableBeanFactory beans, BiConsumer<String, DeclaredTask> found) {
    AnnotatedMethods.forEachClass(
        beans,
        (name, type) ->
            of(type, new BeanClasses(beans).placeholders())
                .values()
                .forEach(task -> found.accept(name, task)));
  }

  /** The tasks of a bean's class, by their methods. */
  static Map<Method, DeclaredTask> of(Class<?> type, StringValueResolver placeholders) {
    Map<Method, DeclaredTask> tasks = new LinkedHashMap<>();
    DeclaredTask.of(
            type, AnnotatedMethods.of(type, Task.class), AnnotatedMethods.of(type, Durable.class))
        .forEach(task -> tasks.put(task.method(), task));
    StoredMethod.of(type)
        .forEach(stored ->
            tasks.compute(stored.method(), (method, known) -> stored.task(known, placeholders)));
    DeclaredTask.requireTasks(AnnotatedMethods.of(type, Batch.class).keySet(), tasks.values());
    tasks.replaceAll((method, task) -> task.named(type));
    return tasks;
  }

  /**
   * The settings of a worker, with the queues that the interfaces of its tasks name if they name
   * none.
   */
  static WorkerProperties withQueues(
      WorkerProperties properties, ListableBeanFactory beans, String defaultQueue) {
    new BeanClasses(beans).revealApis();
    List<DeclaredTask> tasks = new ArrayList<>();
    forEach(beans, (name, task) -> tasks.add(task));
    return properties.queue() == null && properties.queues().isEmpty()
        ? properties.withQueues(DeclaredTask.queues(tasks, defaultQueue))
        : properties;
  }

  private void register(String beanName, DeclaredTask task) {
    Object bean = beans.getBean(beanName);
    Type declared = new BeanClasses(beans).declared(beanName).getType();
    task.register(
        registry,
        ProxiedMethods.of(
            bean, task.method(), declared instanceof ParameterizedType ? declared : Object.class),
        () -> onceForSteps(bean, task));
    if (!StoredMethod.isMarked(
        task.method())) { // StoringProxies checks those, also without a worker
      SecuredMethods.requirePrincipal(
          beans, ClassUtils.getUserClass(AopUtils.getTargetClass(bean)), task.method());
    }
    if (task.isDurable()) {
      requireNoTransaction(task, AopUtils.getTargetClass(bean));
    }
    if (task.isOnce()) {
      task.names().forEach(name -> runOnce(name, AopUtils.getTargetClass(bean), task.method()));
    }
  }

  private OnceTransactions.@Nullable OfTask onceForSteps(Object bean, DeclaredTask task) {
    OnceTransactions transactions = beans.getBeanProvider(OnceTransactions.class).getIfAvailable();
    return transactions == null
        ? null
        : transactions.of(task.name(), AopUtils.getTargetClass(bean), task.method());
  }

  /** A wait would roll back the writes of steps that are recorded as done. */
  private static void requireNoTransaction(DeclaredTask task, Class<?> type) {
    boolean isTransactional =
        Stream.<AnnotatedElement>of(task.method(), type)
            .map(where ->
                MergedAnnotations.from(where, MergedAnnotations.SearchStrategy.TYPE_HIERARCHY))
            .anyMatch(found ->
                found.isPresent("org.springframework.transaction.annotation.Transactional")
                    || found.isPresent("jakarta.transaction.Transactional"));
    if (isTransactional) {
      throw new ConfigurationException(
          "%s.%s cannot be a task: it is durable and @Transactional, and a wait would roll back its steps; open a transaction inside each step, or use stepOnce"
              .formatted(type.getName(), task.method().getName()),
          null);
    }
  }

  private void runOnce(String name, Class<?> type, Method method) {
    OnceTransactions transactions = beans.getBeanProvider(OnceTransactions.class).getIfAvailable();
    if (transactions == null) {
      throw new ConfigurationException(
          "@Task(\"%s\", once = true) needs a database: add the dependency".formatted(name)
              + " dev.warren:warren-jdbc-spring-boot-starter, and configure a data source",
          null);
    }
    registry.runOnce(name, transactions.of(name, type, method), beans.getBean(WireFormat.class));
  }
}
