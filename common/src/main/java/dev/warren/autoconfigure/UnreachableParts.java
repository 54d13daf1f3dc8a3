package dev.warren.autoconfigure;

import dev.warren.Warren;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.core.env.Environment;

/** Warns if an embedded application is only one half of what a task needs. */
record UnreachableParts(ConfigurableListableBeanFactory beans, Environment environment)
    implements SmartInitializingSingleton {

  private static final Logger log = LoggerFactory.getLogger(UnreachableParts.class);

  @Override
  public void afterSingletonsInstantiated() {
    if (environment.containsProperty("warren.worker.role")) {
      return; // a child process
    }
    boolean hasEngine =
        Stream.of(beans.getBeanDefinitionNames())
            .map(name -> beans.getType(name, false))
            .anyMatch(type -> type != null && type.getName().startsWith("dev.warren.engine."));
    boolean hasClient =
        Stream.of(beans.getBeanNamesForType(Warren.class, false, false))
            .anyMatch(beans::containsSingleton);
    if (!beans.containsBean("warrenWorkerRuntime")) {
      log.warn(
          "warren.embedded is true, but this application has no worker, and no other process can reach its queues. Only pools with their own processes run tasks. Add warren-worker-spring-boot-starter and a @Task method, or remove warren.embedded to use RabbitMQ");
    } else if (!hasEngine && !hasClient) {
      log.warn(
          "warren.embedded is true, but no bean of this application calls tasks, and no other process can reach its worker. Inject Warren where you call them, or remove warren.embedded to use RabbitMQ");
    }
  }
}
