package dev.warren.producer.runtime;

import java.io.IOException;
import java.io.UncheckedIOException;
import org.springframework.boot.EnvironmentPostProcessor;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.env.PropertiesPropertySourceLoader;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.Environment;
import org.springframework.core.io.ClassPathResource;

/**
 * Adds the producer's default settings, below all others. As {@code application.properties} they
 * would also reach each application that embeds the console.
 */
final class ProducerDefaults implements EnvironmentPostProcessor {
  private static final String MAIN = "dev.warren.producer.ProducerApplication";
  private static final String FILE = "warren-producer.properties";

  /** Whether these are the settings of a producer, and not those of another application. */
  static boolean areIn(Environment environment) {
    return environment instanceof ConfigurableEnvironment sources
        && sources.getPropertySources().contains(FILE);
  }

  @Override
  public void postProcessEnvironment(
      ConfigurableEnvironment environment, SpringApplication application) {
    if (application.getAllSources().stream()
        .anyMatch(source -> source instanceof Class<?> type && type.getName().equals(MAIN))) {
      try {
        new PropertiesPropertySourceLoader()
            .load(FILE, new ClassPathResource(FILE, ProducerDefaults.class.getClassLoader()))
            .forEach(environment.getPropertySources()::addLast);
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }
  }
}
