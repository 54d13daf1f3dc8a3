package dev.warren.engine.load;

import dev.warren.control.RemoteControl;
import dev.warren.engine.queue.PausedQueues;
import dev.warren.engine.flow.FlowReads;
import dev.warren.engine.worker.CeleryWorkers;
import dev.warren.engine.worker.Throughput;
import dev.warren.engine.worker.WorkerRegistry;
import dev.warren.rabbit.Broker;
import io.micrometer.core.instrument.MeterRegistry;
import java.time.Clock;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/** Measures the queues. */
@Configuration(proxyBeanMethods = false)
class LoadConfiguration {

  @Bean(destroyMethod = "close")
  QueueLoads queueLoads(
      Broker broker,
      Backlogs backlogs,
      WorkerRegistry workers,
      CeleryWorkers celery,
      RemoteControl commands,
      Throughput throughput,
      PausedQueues paused,
      Clock clock) {
    return new QueueLoads(broker, backlogs, workers, celery, commands, throughput, paused, clock);
  }

  @Bean(initMethod = "start", destroyMethod = "close")
  FlowMeters flowMeters(MeterRegistry registry, FlowReads reads, Clock clock) {
    return new FlowMeters(registry, reads, clock);
  }

  @Bean(initMethod = "start", destroyMethod = "close")
  LoadMeters loadMeters(Broker broker, MeterRegistry registry, QueueLoads loads, Clock clock) {
    return new LoadMeters(registry, loads, broker.knownQueues().names(), clock);
  }
}
