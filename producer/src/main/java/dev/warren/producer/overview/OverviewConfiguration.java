package dev.warren.producer.overview;

import dev.warren.engine.ObserveProperties;
import dev.warren.engine.ObserveProperties.Observe;
import dev.warren.engine.console.ProducerInstances;
import dev.warren.engine.db.StoreHealth;
import dev.warren.engine.durable.Repairs;
import dev.warren.engine.flow.FlowReads;
import dev.warren.engine.history.TaskSeries;
import dev.warren.engine.load.QueueLoads;
import dev.warren.engine.queue.PausedQueues;
import dev.warren.engine.schedule.ScheduleStore;
import dev.warren.engine.schedule.WorkerDeclarations;
import dev.warren.engine.worker.WorkerRegistry;
import dev.warren.rabbit.Broker;
import java.time.Clock;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/** Assembles the overview. */
@Configuration(proxyBeanMethods = false)
class OverviewConfiguration {

  @Bean
  Producers producers(ProducerInstances instances, Clock clock) {
    return new Producers(instances, clock);
  }

  @Bean
  SituationReader situationReader(
      Broker broker,
      QueueLoads loads,
      PausedQueues paused,
      ObserveProperties observe,
      WorkerRegistry workers,
      Producers producers,
      StoreHealth database,
      Clock clock) {
    boolean knowsWorkers = observe.observe() != Observe.OFF;
    return new SituationReader(
        broker, loads, paused, knowsWorkers, workers, producers, database, clock);
  }

  @Bean(initMethod = "start", destroyMethod = "close")
  Overview overview(
      SituationReader situations,
      Producers producers,
      TaskSeries series,
      ScheduleStore schedules,
      WorkerDeclarations declarations,
      FlowReads flow,
      Repairs repairs,
      Broker broker) {
    return new Overview(
        situations,
        producers,
        series,
        schedules,
        declarations,
        flow,
        repairs,
        broker.inProcess() != null);
  }
}
