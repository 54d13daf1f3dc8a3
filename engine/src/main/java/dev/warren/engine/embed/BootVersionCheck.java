package dev.warren.engine.embed;

import dev.warren.WarrenException.ConfigurationException;
import org.springframework.boot.SpringBootVersion;
import org.springframework.context.ApplicationContextInitializer;
import org.springframework.context.ConfigurableApplicationContext;

/**
 * Stops an application on Spring Boot 3 before it creates a bean. There, the engine's Flyway on the
 * class path would make Spring Boot migrate the application's own database.
 */
final class BootVersionCheck
    implements ApplicationContextInitializer<ConfigurableApplicationContext> {
  @Override
  public void initialize(ConfigurableApplicationContext context) {
    String version = String.valueOf(SpringBootVersion.getVersion());
    if (version.matches("[0-3]\\..*")) {
      throw new ConfigurationException(
          ("the starters for engine and console need Spring Boot 4.0 or later, and this is %s;"
                  + " remove them and run the producer beside the application, or upgrade")
              .formatted(version),
          null);
    }
  }
}
