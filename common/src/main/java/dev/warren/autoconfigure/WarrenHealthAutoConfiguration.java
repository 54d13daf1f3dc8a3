package dev.warren.autoconfigure;

import dev.warren.OutboxBacklog;
import dev.warren.rabbit.Broker;
import java.util.LinkedHashMap;
import java.util.Map;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBooleanProperty;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.health.contributor.HealthIndicator;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/** Adds health indicators: whether the broker can be used, and whether tasks leave the outbox. */
@AutoConfiguration(after = WarrenAutoConfiguration.class)
@ConditionalOnBean(Broker.class)
public class WarrenHealthAutoConfiguration {

  private static final String OUTBOX = "management.health.warren-outbox.enabled";

  private static HealthReport report(Broker broker) {
    Broker.State state = broker.state();
    return HealthReport.of(state == Broker.State.UP, Map.of("broker", state));
  }

  private static HealthReport report(OutboxBacklog outbox) {
    Map<String, Object> details = new LinkedHashMap<>();
    details.put("rows", outbox.rows());
    details.put("oldest", outbox.oldest().stream().map(row -> row(row)).toList());
    if (outbox.lastError() != null) {
      details.put("lastError", outbox.lastError());
    }
    return HealthReport.of(!outbox.isStuck(), details);
  }

  private static Map<String, Object> row(OutboxBacklog.Row row) {
    Map<String, Object> details = new LinkedHashMap<>();
    details.put("id", row.id().toString());
    details.put("task", row.task());
    details.put("ageSeconds", row.age().toSeconds());
    if (row.lastError() != null) {
      details.put("lastError", row.lastError());
    }
    return details;
  }

  @Configuration(proxyBeanMethods = false)
  @ConditionalOnClass(HealthIndicator.class)
  static class Boot4 {

    @Bean
    HealthIndicator warrenHealthIndicator(Broker broker) {
      return HealthReport.Boot4.indicator(() -> report(broker));
    }

    @Bean
    @ConditionalOnBean(TransactionOutbox.class)
    @ConditionalOnBooleanProperty(name = OUTBOX, matchIfMissing = true)
    HealthIndicator warrenOutboxHealthIndicator(ObjectProvider<TransactionOutbox> outbox) {
      return HealthReport.Boot4.indicator(() -> report(outbox.getObject().backlog()));
    }
  }

  @Configuration(proxyBeanMethods = false)
  @ConditionalOnClass(name = HealthReport.BOOT_3)
  static class Boot3 {

    @Bean
    static HealthReport.Boot3 warrenHealthIndicator(ObjectProvider<Broker> broker) {
      return new HealthReport.Boot3(() -> report(broker.getObject()));
    }

    @Bean
    @ConditionalOnBean(TransactionOutbox.class)
    @ConditionalOnBooleanProperty(name = OUTBOX, matchIfMissing = true)
    static HealthReport.Boot3 warrenOutboxHealthIndicator(
        ObjectProvider<TransactionOutbox> outbox) {
      return new HealthReport.Boot3(() -> report(outbox.getObject().backlog()));
    }
  }
}
