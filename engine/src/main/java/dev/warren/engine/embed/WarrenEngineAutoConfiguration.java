package dev.warren.engine.embed;

import dev.warren.autoconfigure.WarrenAutoConfiguration;
import dev.warren.engine.flow.FlowRules;
import dev.warren.transport.Transport;
import dev.warren.wire.DeclaredTurns;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBooleanProperty;
import org.springframework.boot.autoconfigure.condition.ConditionalOnProperty;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.boot.health.contributor.HealthIndicator;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ApplicationListener;
import org.springframework.context.annotation.Bean;
import org.springframework.context.event.ContextRefreshedEvent;

/**
 * Runs an engine inside an application, but not in the child processes of its worker. The engine's
 * starter names this class; the producer does not use it.
 */
@AutoConfiguration(after = WarrenAutoConfiguration.class)
@ConditionalOnBooleanProperty(name = "warren.engine.enabled", matchIfMissing = true)
@ConditionalOnProperty(name = "warren.worker.role", havingValue = "worker", matchIfMissing = true)
@EnableConfigurationProperties(EngineSettings.class)
public class WarrenEngineAutoConfiguration {
  /** Depends on the broker, so that a start that fails stops the engine first. */
  @Bean(destroyMethod = "stop")
  EmbeddedEngine warrenEngine(
      ApplicationContext context, EngineSettings settings, Transport broker) {
    return new EmbeddedEngine(context, settings);
  }

  /** A worker registers its tasks when it starts, which is after the engine. */
  @Bean
  ApplicationListener<ContextRefreshedEvent> warrenLimitCheck(
      ApplicationContext context, EmbeddedEngine engine, ObjectProvider<DeclaredTurns> worker) {
    return event -> {
      if (event.getApplicationContext().equals(context) && engine.isRunning()) {
        worker.ifAvailable(turns ->
            MissingLimits.report(turns.rules().get(), engine.context().getBean(FlowRules.class)));
      }
    };
  }

  @Bean
  HealthIndicator warrenEngineHealthIndicator(EmbeddedEngine engine) {
    return engine::health;
  }
}
