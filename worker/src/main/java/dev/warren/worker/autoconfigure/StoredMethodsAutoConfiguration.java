package dev.warren.worker.autoconfigure;

import org.springframework.beans.factory.config.BeanFactoryPostProcessor;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.context.annotation.Bean;
import org.springframework.core.env.Environment;

/**
 * Lets the calls, events and schedules of {@link dev.warren.worker.Stored} methods become tasks. It
 * also applies with {@code warren.worker.enabled=false}: other instances then run them.
 */
@AutoConfiguration
public final class StoredMethodsAutoConfiguration {

  StoredMethodsAutoConfiguration() {}

  @Bean
  static StoringProxies warrenStoringProxies(
      ConfigurableListableBeanFactory beans, Environment environment) {
    return new StoringProxies(beans, environment);
  }

  @Bean
  static StoredListeners warrenStoredListeners() {
    return new StoredListeners();
  }

  @Bean
  static BeanFactoryPostProcessor warrenLocalScheduling() {
    return LocalScheduling::install;
  }
}
