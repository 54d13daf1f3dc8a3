package dev.warren.autoconfigure;

import dev.warren.WarrenException.ConfigurationException;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.SpringBootVersion;
import org.springframework.context.ApplicationContextInitializer;
import org.springframework.context.ConfigurableApplicationContext;

/**
 * Stops an application on an unsupported Spring Boot before it creates a bean. On Boot 3, the
 * engine's Flyway on the class path would make Boot migrate the application's own database.
 */
final class BootVersionCheck
    implements ApplicationContextInitializer<ConfigurableApplicationContext> {

  @Override
  public void initialize(ConfigurableApplicationContext context) {
    require(SpringBootVersion.getVersion());
  }

  static void require(@Nullable String version) {
    if (version != null && version.matches("([0-3]|4\\.0)\\..*")) {
      throw new ConfigurationException(
          "Warren needs Spring Boot 4.1 or later, and this is %s; upgrade Spring Boot"
              .formatted(version),
          null);
    }
  }
}
