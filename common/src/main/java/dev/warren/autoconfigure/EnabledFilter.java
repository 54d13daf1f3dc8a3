package dev.warren.autoconfigure;

import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.autoconfigure.AutoConfigurationImportFilter;
import org.springframework.boot.autoconfigure.AutoConfigurationMetadata;
import org.springframework.context.EnvironmentAware;
import org.springframework.core.env.Environment;

/**
 * Leaves out the auto-configurations of all modules if {@code warren.enabled} is false.
 *
 * <p>Also leaves Spring Boot's health indicator for RabbitMQ out of an embedded application, which
 * it would report as down. {@code management.health.rabbit.enabled=true} keeps it.
 */
@NullMarked
final class EnabledFilter implements AutoConfigurationImportFilter, EnvironmentAware {

  private boolean isEnabled = true;
  private boolean checksRabbit = true;

  @Override
  public void setEnvironment(Environment environment) {
    checksRabbit =
        !environment.getProperty("warren.embedded", Boolean.class, false)
            || environment.getProperty("management.health.rabbit.enabled", Boolean.class, false);
    isEnabled = ApplicationSettings.of(environment).enabled();
  }

  @Override
  public boolean[] match(@Nullable String[] names, AutoConfigurationMetadata metadata) {
    boolean[] wanted = new boolean[names.length];
    for (int i = 0; i < names.length; i++) {
      String name = String.valueOf(names[i]);
      wanted[i] =
          (isEnabled || !name.startsWith("dev.warren."))
              && (checksRabbit || !name.endsWith(".RabbitHealthContributorAutoConfiguration"));
    }
    return wanted;
  }
}
