package dev.warren.autoconfigure;

import dev.warren.rabbit.Broker;
import java.util.Map;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.health.contributor.HealthIndicator;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/** Adds a health indicator that shows whether tasks can be published and replies received. */
@AutoConfiguration(after = WarrenAutoConfiguration.class)
@ConditionalOnBean(Broker.class)
public class WarrenHealthAutoConfiguration {

  private static HealthReport report(Broker broker) {
    Broker.State state = broker.state();
    return HealthReport.of(state == Broker.State.UP, Map.of("broker", state));
  }

  @Configuration(proxyBeanMethods = false)
  @ConditionalOnClass(HealthIndicator.class)
  static class Boot4 {

    @Bean
    HealthIndicator warrenHealthIndicator(Broker broker) {
      return HealthReport.Boot4.indicator(() -> report(broker));
    }
  }

  @Configuration(proxyBeanMethods = false)
  @ConditionalOnClass(name = HealthReport.BOOT_3)
  static class Boot3 {

    @Bean
    static HealthReport.Boot3 warrenHealthIndicator(ObjectProvider<Broker> broker) {
      return new HealthReport.Boot3(() -> report(broker.getObject()));
    }
  }
}
