package dev.warren.worker.autoconfigure;

import dev.warren.worker.runtime.WorkerRuntime;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.binder.MeterBinder;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.health.contributor.Health;
import org.springframework.boot.health.contributor.HealthIndicator;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/**
 * Reports whether a worker is alive and ready, and how many slots it has, if the application has
 * health indicators or metrics. This class's own methods refer to no class of either, because an
 * application may have neither.
 */
@AutoConfiguration(after = WorkerAutoConfiguration.class)
@ConditionalOnBean(WorkerRuntime.class)
public class WorkerSlotsAutoConfiguration {

  /** For applications with health indicators. */
  @Configuration(proxyBeanMethods = false)
  @ConditionalOnClass(HealthIndicator.class)
  static class SlotsHealth {

    @Bean
    HealthIndicator warrenSlotsHealthIndicator(WorkerRuntime worker) {
      return () -> Health.up().withDetail("slots", worker.slotCount()).build();
    }

    /** For the group of liveness checks: down if only a restart helps. */
    @Bean
    HealthIndicator warrenWorkerAliveHealthIndicator(WorkerRuntime worker) {
      return () -> (worker.health().isAlive() ? Health.up() : Health.down()).build();
    }

    /** For the group of readiness checks: down while tasks do not reach every slot. */
    @Bean
    HealthIndicator warrenWorkerReadyHealthIndicator(WorkerRuntime worker) {
      return () -> {
        String reason = worker.health().reasonNotReady();
        return (reason == null ? Health.up() : Health.outOfService().withDetail("reason", reason))
            .build();
      };
    }
  }

  /** For applications with Micrometer. */
  @Configuration(proxyBeanMethods = false)
  @ConditionalOnClass(MeterBinder.class)
  static class SlotsMeter {

    @Bean
    MeterBinder warrenSlotsMeter(WorkerRuntime worker) {
      return registry -> {
        Gauge.builder("warren.slots", worker, WorkerRuntime::runningTasks)
            .description("slots, by whether a task runs in them")
            .tags("component", "worker", "state", "busy")
            .register(registry);
        Gauge.builder("warren.slots", worker, w -> w.slotCount() - w.runningTasks())
            .description("slots, by whether a task runs in them")
            .tags("component", "worker", "state", "idle")
            .register(registry);
      };
    }
  }
}
