package dev.warren.worker.autoconfigure;

import dev.warren.WarrenException.ConfigurationException;
import dev.warren.wire.WireFormat;
import dev.warren.worker.PoolInitializer;
import dev.warren.worker.Task;
import dev.warren.worker.TaskInterceptor;
import dev.warren.worker.execute.OnceTransactions;
import dev.warren.worker.execute.RetryPolicy;
import dev.warren.worker.execute.TaskRateLimit;
import dev.warren.worker.execute.TaskRegistry;
import dev.warren.worker.execute.TaskRules;
import java.lang.reflect.Method;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.springframework.aop.support.AopUtils;
import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.boot.convert.DurationStyle;

/**
 * Finds and registers the {@link Task} methods of Spring beans. Creates only beans that have such a
 * method.
 */
final class TaskBeans {

  /** The property in which a child gets its worker's {@link #names}. */
  static final String NAMES = "warren-task-beans";

  private final ListableBeanFactory beans;
  private final TaskRegistry registry;

  TaskBeans(ListableBeanFactory beans, TaskRegistry registry) {
    this.beans = beans;
    this.registry = registry;
  }

  /**
   * Registers every task.
   *
   * @throws ConfigurationException if there is no task: such a worker would take tasks that it
   *     cannot run
   */
  void register() {
    new BeanClasses(beans).revealLazy();
    registerKnown();
  }

  /**
   * Registers the tasks in a child, whose beans are all lazy.
   *
   * @param names what {@link #names} returns in the worker
   */
  void register(String names) {
    new BeanClasses(beans).reveal(names.lines().toList());
    registerKnown();
  }

  /** The beans with tasks or initializers, one in a line. */
  String names() {
    Set<String> names = new LinkedHashSet<>();
    AnnotatedMethods.forEach(beans, Task.class, (name, method, task) -> names.add(name));
    AnnotatedMethods.forEach(beans, PoolInitializer.class, (name, method, its) -> names.add(name));
    return String.join("\n", names);
  }

  private void registerKnown() {
    AnnotatedMethods.forEach(beans, Task.class, this::register);
    if (registry.names().isEmpty()) {
      throw new ConfigurationException(
          "this worker knows no task: annotate a public method of a Spring bean with"
              + " @Task(\"name\"), or set warren.worker.enabled=false",
          null);
    }
    registry.intercept(beans.getBeanProvider(TaskInterceptor.class).orderedStream().toList());
  }

  private void register(String beanName, Method method, Task task) {
    Object bean = beans.getBean(beanName);
    Type declared = new BeanClasses(beans).declared(beanName).getType();
    registry.register(
        task.value(),
        ProxiedMethods.of(
            bean, method, declared instanceof ParameterizedType ? declared : Object.class),
        new TaskRules(
            task.isolation(),
            duration(task, "softTimeLimit", task.softTimeLimit()),
            duration(task, "timeLimit", task.timeLimit()),
            retries(task),
            quota(task)));
    if (task.once()) {
      runOnce(task.value(), AopUtils.getTargetClass(bean), method);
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

  private static @Nullable TaskRateLimit quota(Task task) {
    try {
      return TaskRateLimit.of(task.maxConcurrent(), task.rateLimit());
    } catch (IllegalArgumentException e) {
      throw new ConfigurationException(
          "@Task(\"%s\"): %s".formatted(task.value(), e.getMessage()), e);
    }
  }

  private static RetryPolicy retries(Task task) {

    Duration backoff = duration(task, "backoff", task.backoff());
    Duration maxBackoff = duration(task, "maxBackoff", task.maxBackoff());
    boolean isFit = task.maxRetries() >= 0 && task.jitter() >= 0 && task.jitter() <= 1;
    if (!isFit || backoff == null || maxBackoff == null) {
      if (task.maxRetries() == 0) {
        return RetryPolicy.NONE;
      }
      throw new ConfigurationException(
          "@Task(\"%s\"): maxRetries must not be negative, jitter be 0 to 1, and backoff and"
                  .formatted(task.value())
              + " maxBackoff be there",
          null);
    }
    return new RetryPolicy(
        task.maxRetries(),
        backoff,
        maxBackoff,
        task.jitter(),
        List.of(task.retryOn()),
        List.of(task.dontRetryOn()));
  }

  private static @Nullable Duration duration(Task task, String name, String text) {
    if (text.isEmpty()) {
      return null;
    }
    try {
      Duration duration = DurationStyle.detectAndParse(text);
      if (!duration.isNegative() && !duration.isZero()) {
        return duration;
      }
    } catch (IllegalArgumentException e) { // reported below
    }
    throw new ConfigurationException(
        "@Task(\"%s\", %s = \"%s\"): that is not a duration, such as 30s or 500ms"
            .formatted(task.value(), name, text),
        null);
  }
}
