package dev.warren.engine.load;

import dev.warren.engine.db.Database;
import dev.warren.engine.flow.FlowReads;
import dev.warren.rabbit.Broker;
import io.micrometer.core.instrument.MeterRegistry;
import java.time.Clock;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;

/** Measures the queues. */
@Configuration(proxyBeanMethods = false)
@Import(QueueLoads.class)
class LoadConfiguration {

  @Bean(initMethod = "start", destroyMethod = "close")
  FlowMeters flowMeters(MeterRegistry registry, FlowReads reads, Database database, Clock clock) {
    return new FlowMeters(registry, reads, database, clock);
  }

  @Bean(initMethod = "start", destroyMethod = "close")
  LoadMeters loadMeters(Broker broker, MeterRegistry registry, QueueLoads loads, Clock clock) {
    return new LoadMeters(registry, loads, broker.knownQueues().names(), clock);
  }
}
