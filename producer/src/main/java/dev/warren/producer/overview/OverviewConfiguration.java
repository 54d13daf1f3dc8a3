package dev.warren.producer.overview;

import dev.warren.engine.console.ProducerInstances;
import dev.warren.engine.history.TaskSeries;
import dev.warren.engine.problem.ProblemList;
import dev.warren.rabbit.Broker;
import java.time.Clock;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/** Assembles the overview. */
@Configuration(proxyBeanMethods = false)
class OverviewConfiguration {

  @Bean(initMethod = "start", destroyMethod = "close")
  Overview overview(
      ProblemList problems,
      ProducerInstances instances,
      TaskSeries series,
      Broker broker,
      Clock clock) {
    return new Overview(
        problems, new Producers(instances, clock), series, clock, broker.inProcess() != null);
  }
}
