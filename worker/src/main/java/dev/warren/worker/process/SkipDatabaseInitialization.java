package dev.warren.worker.process;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;
import org.springframework.context.ApplicationContextInitializer;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.MapPropertySource;

/**
 * Keeps a child from running its application's init scripts and from creating its schema again,
 * which could delete all rows. A database in memory is the child's own, and is initialized as
 * usual.
 */
@NullMarked
final class SkipDatabaseInitialization
    implements ApplicationContextInitializer<ConfigurableApplicationContext> {
  private static final Pattern IN_MEMORY =
      Pattern.compile("jdbc:(h2:mem|hsqldb:mem|derby:memory|sqlite::memory|tc):.*");
  private static final List<String> SCHEMA_ACTIONS =
      List.of(
          "spring.jpa.hibernate.ddl-auto",
          "spring.jpa.properties.hibernate.hbm2ddl.auto",
          "spring.jpa.properties.jakarta.persistence.schema-generation.database.action");

  @Override
  public void initialize(ConfigurableApplicationContext context) {
    ConfigurableEnvironment environment = context.getEnvironment();
    String url = environment.getProperty("spring.datasource.url", "");
    if (IN_MEMORY.matcher(url).matches()) {
      return;
    }
    Map<String, Object> overrides = new HashMap<>();
    if ("always".equalsIgnoreCase(environment.getProperty("spring.sql.init.mode"))) {
      overrides.put("spring.sql.init.mode", "embedded");
    }
    if (!url.isEmpty()) { // without one, Spring Boot may create a database in memory
      SCHEMA_ACTIONS.stream()
          .filter(environment::containsProperty)
          .forEach(name -> overrides.put(name, "none"));
      overrides.put("spring.liquibase.drop-first", "false");
    }
    environment.getPropertySources().addFirst(new MapPropertySource("warrenChild", overrides));
  }
}
