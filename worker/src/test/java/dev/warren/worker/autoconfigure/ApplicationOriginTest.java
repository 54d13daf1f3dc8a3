package dev.warren.worker.autoconfigure;

import static org.assertj.core.api.Assertions.assertThat;

import dev.warren.process.ProcessOrders;
import dev.warren.worker.WorkerProperties;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.springframework.boot.SpringApplication;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.MapPropertySource;
import org.springframework.core.env.StandardEnvironment;

/** Whatever configures the application reaches a child, but for a producer's secrets. */
class ApplicationOriginTest {

  private final SpringApplication application = new SpringApplication(Object.class);
  private final ConfigurableEnvironment environment = new StandardEnvironment();

  @Test
  void aChildInheritsAllVariablesButThoseOfTheBrokerAndOfAProducer() {
    Set<String> variables =
        Set.of(
            "PATH",
            "SPRING_DATASOURCE_URL",
            "SPRING_DATASOURCE_PASSWORD",
            "SHOP_URL",
            "SPRING_RABBITMQ_PASSWORD",
            "spring.rabbitmq.addresses",
            "WARREN_PRODUCER_API_KEYS_CI_HASH",
            "JAVA_TOOL_OPTIONS");

    assertThat(origin().inherited(variables))
        .containsExactlyInAnyOrder(
            "PATH", "SPRING_DATASOURCE_URL", "SPRING_DATASOURCE_PASSWORD", "SHOP_URL");
  }

  @Test
  void aVariableThatOnlyTheBrokersSettingsReferToStaysBehind() {
    add(
        "application.properties",
        Map.of(
            "spring.rabbitmq.password", "${RABBIT_PASSWORD}",
            "spring.rabbitmq.host", "${HOST:localhost}",
            "shop.host", "${HOST}"));

    assertThat(origin().inherited(Set.of("RABBIT_PASSWORD", "HOST"))).containsExactly("HOST");
  }

  @Test
  void argumentsGoBeforeJsonAndBothReachIt() {
    add("spring.application.json", Map.of("a", 1, "b", 2, "spring.rabbitmq.password", "secret"));

    ProcessOrders orders =
        orders("--b=3", "--spring.datasource.url=jdbc:x", "--warren.producer.api-keys.ci.hash=h");

    assertThat(orders.properties())
        .containsEntry("a", "1")
        .containsEntry("b", "3")
        .containsEntry("spring.datasource.url", "jdbc:x")
        .containsEntry("spring.rabbitmq.password", "secret")
        .doesNotContainKey("warren.producer.api-keys.ci.hash");
    assertThat(origin().inherited(Set.of("SPRING_APPLICATION_JSON"))).isEmpty();
  }

  @Test
  void whatTheApplicationsOwnCodeHasSetReachesIt() {
    add("defaultProperties", Map.of("shop.currency", "EUR"));
    application.setAdditionalProfiles("blue");
    environment.setActiveProfiles("blue", "green");

    ProcessOrders orders = orders();

    assertThat(orders.defaults()).containsEntry("shop.currency", "EUR");
    assertThat(orders.properties()).containsEntry("spring.profiles.active", "blue,green");
  }

  private void add(String name, Map<String, Object> properties) {
    environment.getPropertySources().addLast(new MapPropertySource(name, properties));
  }

  private ApplicationOrigin origin(String... args) {
    return ApplicationOrigin.of(application, args, environment);
  }

  private ProcessOrders orders(String... args) {
    WorkerProperties properties = WorkerProperties.defaults();
    return origin(args).orders(properties, 1024);
  }
}
