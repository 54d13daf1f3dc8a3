package dev.warren.producer.runtime;

import dev.warren.control.RemoteControl;
import dev.warren.producer.SchedulesProperties;
import dev.warren.producer.capacity.TaskCapacity;
import dev.warren.producer.outbox.OutboxRelay;
import dev.warren.producer.result.StoredCancellations;
import dev.warren.producer.schedule.CodeDeclarations;
import dev.warren.producer.schedule.DueSchedules;
import dev.warren.producer.schedule.ScheduleForecast;
import dev.warren.producer.schedule.ScheduleLoop;
import dev.warren.producer.schedule.ScheduleMeters;
import dev.warren.producer.schedule.ScheduleReader;
import dev.warren.producer.schedule.ScheduleRuns;
import dev.warren.producer.schedule.Schedules;
import dev.warren.producer.schedule.TickTasks;
import dev.warren.producer.schedule.TimeZoneData;
import dev.warren.producer.schedule.WorkerDeclarations;
import dev.warren.producer.store.ScheduleStore;
import dev.warren.producer.store.jdbc.OldRows;
import dev.warren.producer.worker.WorkerRegistry;
import dev.warren.wire.WireFormat;
import io.micrometer.core.instrument.MeterRegistry;
import java.time.Clock;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/** Wires what changes and fires schedules. */
@Configuration(proxyBeanMethods = false)
@EnableConfigurationProperties(SchedulesProperties.class)
class ScheduleConfiguration {

  @Bean
  Schedules schedules(ScheduleStore store, ScheduleReader reader, Clock clock) {
    return new Schedules(store, reader, clock);
  }

  @Bean
  ScheduleForecast scheduleForecast(ScheduleStore store, ScheduleReader reader) {
    return new ScheduleForecast(store, reader);
  }

  @Bean
  TickTasks tickTasks(WireFormat wire) {
    return new TickTasks(wire.mapper());
  }

  @Bean
  ScheduleRuns scheduleRuns(
      ScheduleStore store,
      Schedules schedules,
      ScheduleReader reader,
      TickTasks tasks,
      TaskCapacity capacity,
      OutboxRelay relay,
      Clock clock) {
    return new ScheduleRuns(store, schedules, reader, tasks, capacity, relay::wake, clock);
  }

  @Bean
  DueSchedules dueSchedules(
      ScheduleStore store,
      ScheduleReader reader,
      TickTasks tasks,
      TaskCapacity capacity,
      StoredCancellations cancellations,
      OutboxRelay relay,
      MeterRegistry metrics,
      Clock clock) {
    return new DueSchedules(
        store,
        reader,
        tasks,
        capacity,
        cancellations::announce,
        relay::wake,
        new ScheduleMeters(metrics),
        clock);
  }

  @Bean(initMethod = "start", destroyMethod = "close")
  WorkerDeclarations workerDeclarations(
      WorkerRegistry workers,
      RemoteControl commands,
      ScheduleStore store,
      Schedules schedules,
      ScheduleReader reader,
      SchedulesProperties properties,
      Clock clock) {
    return new WorkerDeclarations(
        workers, commands, new CodeDeclarations(store, schedules, reader, clock), properties);
  }

  @Bean(initMethod = "start", destroyMethod = "close")
  ScheduleLoop scheduleLoop(
      DueSchedules due,
      ScheduleStore store,
      ScheduleReader reader,
      SchedulesProperties properties,
      Clock clock) {
    return new ScheduleLoop(due, new TimeZoneData(store, reader, clock), properties, clock);
  }

  @Bean
  OldRows oldRuns(ScheduleStore store, SchedulesProperties properties) {
    int atOnce = 1000;
    return now -> store.pruneRuns(now.minus(properties.runRetention()), atOnce) == atOnce;
  }
}
