package dev.warren.worker.autoconfigure;

import dev.warren.worker.telemetry.MicrometerTelemetry;
import dev.warren.worker.telemetry.WorkerTelemetry;
import io.micrometer.core.instrument.MeterRegistry;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.context.annotation.Bean;

/** Records the worker's meters if the application has a meter registry. */
@AutoConfiguration(
    before = WorkerAutoConfiguration.class,
    afterName =
        "org.springframework.boot.micrometer.metrics.autoconfigure.CompositeMeterRegistryAutoConfiguration")
@ConditionalOnClass(MeterRegistry.class)
@ConditionalOnBean(type = "io.micrometer.core.instrument.MeterRegistry")
public class WorkerTelemetryAutoConfiguration {

  @Bean
  @ConditionalOnMissingBean
  WorkerTelemetry warrenWorkerTelemetry(MeterRegistry registry) {
    return new MicrometerTelemetry(registry);
  }
}
