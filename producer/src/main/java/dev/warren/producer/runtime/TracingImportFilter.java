package dev.warren.producer.runtime;

import java.util.List;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.autoconfigure.AutoConfigurationImportFilter;
import org.springframework.boot.autoconfigure.AutoConfigurationMetadata;
import org.springframework.context.EnvironmentAware;
import org.springframework.core.env.Environment;

/**
 * Leaves out Spring Boot's tracing unless it is enabled. If only disabled, it would still take 10
 * MB and a tenth of the start.
 */
final class TracingImportFilter implements AutoConfigurationImportFilter, EnvironmentAware {

  private static final List<String> TRACING =
      List.of(
          "org.springframework.boot.micrometer.tracing.",
          "org.springframework.boot.opentelemetry.");

  private boolean isEnabled;

  @Override
  public void setEnvironment(Environment environment) {
    isEnabled =
        !ProducerDefaults.areIn(environment)
            || environment.getProperty("management.opentelemetry.enabled", Boolean.class, false);
  }

  @Override
  public boolean[] match(
      @Nullable String[] autoConfigurations, AutoConfigurationMetadata autoConfigurationMetadata) {
    boolean[] matches = new boolean[autoConfigurations.length];
    for (int i = 0; i < matches.length; i++) {
      String name = String.valueOf(autoConfigurations[i]);
      matches[i] = isEnabled || TRACING.stream().noneMatch(name::startsWith);
    }
    return matches;
  }
}
