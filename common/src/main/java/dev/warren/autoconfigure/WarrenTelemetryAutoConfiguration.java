package dev.warren.autoconfigure;

import dev.warren.telemetry.DefaultProcessObservationConvention;
import dev.warren.telemetry.DefaultSendObservationConvention;
import dev.warren.telemetry.ObservationTelemetry;
import dev.warren.telemetry.ProcessObservationConvention;
import dev.warren.telemetry.SendObservationConvention;
import dev.warren.telemetry.TaskObservationHandler;
import dev.warren.telemetry.WarrenTelemetry;
import io.micrometer.core.instrument.config.MeterFilter;
import io.micrometer.observation.ObservationRegistry;
import io.micrometer.tracing.Tracer;
import io.micrometer.tracing.propagation.Propagator;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBooleanProperty;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.core.Ordered;
import org.springframework.core.annotation.Order;

/** Records the spans of tasks if the application traces. */
@AutoConfiguration(
    before = WarrenAutoConfiguration.class,
    afterName =
        "org.springframework.boot.micrometer.tracing.autoconfigure.MicrometerTracingAutoConfiguration")
@ConditionalOnClass({ObservationRegistry.class, Tracer.class})
@ConditionalOnBooleanProperty(name = "management.opentelemetry.enabled", matchIfMissing = true)
@ConditionalOnBean({ObservationRegistry.class, Tracer.class, Propagator.class})
public class WarrenTelemetryAutoConfiguration {

  @Bean
  @Order(Ordered.HIGHEST_PRECEDENCE)
  @ConditionalOnMissingBean
  TaskObservationHandler warrenObservationHandler(Tracer tracer) {
    return new TaskObservationHandler(tracer);
  }

  @Bean
  @ConditionalOnMissingBean
  WarrenTelemetry warrenTelemetry(
      ObservationRegistry registry,
      Tracer tracer,
      Propagator propagator,
      ObjectProvider<SendObservationConvention> send,
      ObjectProvider<ProcessObservationConvention> process) {
    return ObservationTelemetry.of(
        registry,
        tracer,
        propagator,
        send.getIfAvailable(DefaultSendObservationConvention::new),
        process.getIfAvailable(DefaultProcessObservationConvention::new));
  }

  @Configuration(proxyBeanMethods = false)
  @ConditionalOnClass(MeterFilter.class)
  static class Meters {

    /** Warren measures tasks itself, with and without traces. */
    @Bean
    MeterFilter warrenObservationsHaveNoMeters() {
      return MeterFilter.deny(id ->
          id.getName().startsWith("warren.send") || id.getName().startsWith("warren.process"));
    }
  }
}
