package dev.warren.it.kit;

import dev.warren.producer.ProducerApplication;
import java.util.Map;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;

/** A REST service in the JVM of the tests; {@link ProducerProcess.Spec} starts it. */
public final class EmbeddedProducer extends EmbeddedApp implements TestProducer {

  private static final Map<String, String> DEFAULTS =
      Map.of(
          "warren.worker.enabled", "false",
          "warren.jdbc.enabled", "false",
          "server.shutdown", "immediate",
          "management.metrics.use-global-registry", "false");

  private final Endpoints endpoints;

  EmbeddedProducer(Endpoints endpoints, Map<String, String> settings) {
    super("producer", () -> start(settings));
    this.endpoints = endpoints;
  }

  /** One at a time, because Tomcat sets system properties while it starts. */
  private static synchronized ConfigurableApplicationContext start(Map<String, String> settings) {
    return new SpringApplicationBuilder(ProducerApplication.class)
        .environment(environment(DEFAULTS, settings))
        .registerShutdownHook(false)
        .run();
  }

  @Override
  public Endpoints endpoints() {
    return endpoints;
  }

  @Override
  public boolean isReady() {
    return TestProducer.super.isReady();
  }
}
