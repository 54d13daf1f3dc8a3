package dev.warren.producer.why;

import dev.warren.control.RemoteControl;
import dev.warren.engine.load.Backlogs;
import dev.warren.engine.queue.PausedQueues;
import dev.warren.engine.worker.Throughput;
import dev.warren.engine.worker.WorkerRegistry;
import dev.warren.rabbit.Broker;
import java.time.Clock;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/** Assembles what finds out why a task waits. */
@Configuration(proxyBeanMethods = false)
class WhyConfiguration {

  @Bean(initMethod = "start", destroyMethod = "close")
  BrokerWatch brokerWatch(Broker broker, Clock clock) {
    return new BrokerWatch(broker::state, clock);
  }

  @Bean
  FactFinder factFinder(
      Broker broker,
      BrokerWatch watch,
      Backlogs backlogs,
      PausedQueues paused,
      WorkerRegistry workers,
      RemoteControl commands,
      Throughput throughput,
      Clock clock) {
    return new FactFinder(broker, watch, backlogs, paused, workers, commands, throughput, clock);
  }
}
