package dev.warren.engine.schedule;

import dev.warren.control.RemoteControl;
import dev.warren.engine.SchedulesProperties;
import dev.warren.engine.db.OldRows;
import dev.warren.engine.task.TaskCapacity;
import dev.warren.engine.worker.WorkerRegistry;
import dev.warren.wire.WireFormat;
import io.micrometer.core.instrument.MeterRegistry;
import java.time.Clock;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;

/** Wires what changes and fires schedules. */
@Configuration(proxyBeanMethods = false)
@EnableConfigurationProperties(SchedulesProperties.class)
@Import({Schedules.class, ScheduleForecast.class, ScheduleRuns.class})
class ScheduleConfiguration {

  @Bean
  TickTasks tickTasks(WireFormat wire) {
    return new TickTasks(wire.mapper());
  }

  @Bean
  DueSchedules dueSchedules(
      ScheduleStore store,
      ScheduleReader reader,
      TickTasks tasks,
      TaskCapacity capacity,
      MeterRegistry metrics,
      Clock clock) {
    return new DueSchedules(store, reader, tasks, capacity, new ScheduleMeters(metrics), clock);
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
