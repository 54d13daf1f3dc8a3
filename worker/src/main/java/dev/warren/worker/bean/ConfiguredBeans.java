package dev.warren.worker.bean;

import dev.warren.worker.Durable;
import dev.warren.worker.Task;
import dev.warren.worker.declare.DeclaredTask;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;
import org.springframework.context.annotation.ConfigurationClassPostProcessor;

/** Reads Spring components and configurations, without creating a bean. */
public final class ConfiguredBeans {

  private ConfiguredBeans() {}

  /**
   * Returns the tasks of the beans that these classes define, import or scan, by the bean's class.
   */
  public static Map<Class<?>, List<DeclaredTask>> tasksOf(List<Class<?>> sources) {
    try (AnnotationConfigApplicationContext context = new AnnotationConfigApplicationContext()) {
      context.register(sources.toArray(Class<?>[]::new));
      ConfigurationClassPostProcessor reader = new ConfigurationClassPostProcessor();
      reader.setEnvironment(context.getEnvironment());
      reader.postProcessBeanDefinitionRegistry(context.getDefaultListableBeanFactory());
      Map<Class<?>, List<DeclaredTask>> tasks = new LinkedHashMap<>();
      AnnotatedMethods.forEachClass(
          context.getBeanFactory(),
          (name, type) ->
              tasks.put(
                  type,
                  DeclaredTask.of(
                          type,
                          AnnotatedMethods.of(type, Task.class),
                          AnnotatedMethods.of(type, Durable.class))
                      .stream()
                      .map(task -> task.named(type))
                      .toList()));
      return tasks;
    }
  }
}
