package dev.warren.worker.autoconfigure;

import dev.warren.autoconfigure.HealthReport;
import dev.warren.worker.consume.SlotCount;
import dev.warren.worker.runtime.WorkerRuntime;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.binder.MeterBinder;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Supplier;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.health.contributor.HealthIndicator;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/**
 * Reports whether a worker is alive and ready, and how many slots take tasks, if the application
 * has health indicators or metrics. This class's own methods refer to no class of either, because
 * an application may have neither.
 */
@AutoConfiguration(after = WorkerAutoConfiguration.class)
@ConditionalOnBean(WorkerRuntime.class)
public class WorkerSlotsAutoConfiguration {

  /** For applications with the health indicators of Spring Boot 4. */
  @Configuration(proxyBeanMethods = false)
  @ConditionalOnClass(HealthIndicator.class)
  static class SlotsHealth {

    @Bean
    HealthIndicator warrenSlotsHealthIndicator(WorkerRuntime worker) {
      return HealthReport.Boot4.indicator(() -> Reports.slots(worker.slotCount()));
    }

    @Bean
    HealthIndicator warrenWorkerAliveHealthIndicator(WorkerRuntime worker) {
      return HealthReport.Boot4.indicator(() -> Reports.alive(worker));
    }

    @Bean
    HealthIndicator warrenWorkerReadyHealthIndicator(WorkerRuntime worker) {
      return HealthReport.Boot4.indicator(() -> Reports.ready(worker));
    }
  }

  /** For applications with the health indicators of Spring Boot 3. */
  @Configuration(proxyBeanMethods = false)
  @ConditionalOnClass(name = HealthReport.BOOT_3)
  static class SlotsHealthOfBoot3 {

    @Bean
    static HealthReport.Boot3 warrenSlotsHealthIndicator(ObjectProvider<WorkerRuntime> worker) {
      return new HealthReport.Boot3(() -> Reports.slots(worker.getObject().slotCount()));
    }

    @Bean
    static HealthReport.Boot3 warrenWorkerAliveHealthIndicator(
        ObjectProvider<WorkerRuntime> worker) {
      return new HealthReport.Boot3(() -> Reports.alive(worker.getObject()));
    }

    @Bean
    static HealthReport.Boot3 warrenWorkerReadyHealthIndicator(
        ObjectProvider<WorkerRuntime> worker) {
      return new HealthReport.Boot3(() -> Reports.ready(worker.getObject()));
    }
  }

  /** What the health indicators answer. */
  static final class Reports {

    private Reports() {}

    /** For the group of liveness checks: down if only a restart helps. */
    static HealthReport alive(WorkerRuntime worker) {
      return HealthReport.of(worker.health().isAlive(), Map.of());
    }

    /** For the group of readiness checks: down while tasks do not reach every slot. */
    static HealthReport ready(WorkerRuntime worker) {
      String reason = worker.health().reasonNotReady();
      return reason == null
          ? HealthReport.of(true, Map.of())
          : new HealthReport("OUT_OF_SERVICE", Map.of("reason", reason));
    }

    /**
     * Always up: a worker with fewer slots than configured still works, and a restart would not
     * help.
     */
    static HealthReport slots(SlotCount slots) {
      return HealthReport.of(
          true, new TreeMap<>(Map.of("slots", slots.all(), "slotsWithChannels", slots.usable())));
    }
  }

  /** For applications with Micrometer. */
  @Configuration(proxyBeanMethods = false)
  @ConditionalOnClass(MeterBinder.class)
  static class SlotsMeter {

    @Bean
    MeterBinder warrenSlotsMeter(WorkerRuntime worker) {
      return registry -> {
        register(registry, worker::slotCount);
        Gauge.builder("warren.slots", worker, WorkerRuntime::runningTasks)
            .description("slots, by whether a task runs in them")
            .tags("component", "worker", "state", "busy")
            .register(registry);
        Gauge.builder("warren.slots", worker, w -> w.slotCount().all() - w.runningTasks())
            .description("slots, by whether a task runs in them")
            .tags("component", "worker", "state", "idle")
            .register(registry);
      };
    }

    static void register(MeterRegistry registry, Supplier<SlotCount> slots) {
      Gauge.builder("warren.slots.without.channel", () -> slots.get().withoutChannel())
          .description(
              "slots that take no tasks, because the broker's channel_max leaves them no channel")
          .register(registry);
    }
  }
}
