package dev.warren.autoconfigure;

import dev.warren.OutboxBacklog;
import dev.warren.transport.Transport;
import java.util.LinkedHashMap;
import java.util.Map;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBooleanProperty;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.health.contributor.Health;
import org.springframework.boot.health.contributor.HealthIndicator;
import org.springframework.context.annotation.Bean;

/** Adds health indicators: whether the broker can be used, and whether tasks leave the outbox. */
@AutoConfiguration(after = WarrenAutoConfiguration.class)
@ConditionalOnClass(HealthIndicator.class)
@ConditionalOnBean(Transport.class)
public class WarrenHealthAutoConfiguration {

  private static final String OUTBOX = "management.health.warren-outbox.enabled";

  @Bean
  HealthIndicator warrenHealthIndicator(Transport broker) {
    return () -> {
      Transport.State state = broker.state();
      return (state == Transport.State.UP ? Health.up() : Health.down())
          .withDetail("broker", state)
          .build();
    };
  }

  @Bean
  @ConditionalOnBean(TransactionOutbox.class)
  @ConditionalOnBooleanProperty(name = OUTBOX, matchIfMissing = true)
  HealthIndicator warrenOutboxHealthIndicator(ObjectProvider<TransactionOutbox> outbox) {
    return () -> health(outbox.getObject().backlog());
  }

  private static Health health(OutboxBacklog outbox) {
    Map<String, Object> details = new LinkedHashMap<>();
    details.put("rows", outbox.rows());
    details.put("oldest", outbox.oldest().stream().map(row -> row(row)).toList());
    if (outbox.lastError() != null) {
      details.put("lastError", outbox.lastError());
    }
    return (outbox.isStuck() ? Health.down() : Health.up()).withDetails(details).build();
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
}
