package dev.warren.autoconfigure;

import org.jspecify.annotations.Nullable;
import org.springframework.boot.autoconfigure.AutoConfigurationImportFilter;
import org.springframework.boot.autoconfigure.AutoConfigurationMetadata;
import org.springframework.context.EnvironmentAware;
import org.springframework.core.env.Environment;

/**
 * Leaves Spring Boot's health indicator for RabbitMQ out of an embedded application, which it would
 * report as down. {@code management.health.rabbit.enabled=true} keeps it.
 */
final class RabbitHealthFilter implements AutoConfigurationImportFilter, EnvironmentAware {

  private boolean isWanted = true;

  @Override
  public void setEnvironment(Environment environment) {
    isWanted =
        !environment.getProperty("warren.embedded", Boolean.class, false)
            || environment.getProperty("management.health.rabbit.enabled", Boolean.class, false);
  }

  @Override
  public boolean[] match(@Nullable String[] names, AutoConfigurationMetadata metadata) {
    boolean[] wanted = new boolean[names.length];
    for (int i = 0; i < names.length; i++) {
      wanted[i] =
          isWanted
              || !String.valueOf(names[i]).endsWith(".RabbitHealthContributorAutoConfiguration");
    }
    return wanted;
  }
}
