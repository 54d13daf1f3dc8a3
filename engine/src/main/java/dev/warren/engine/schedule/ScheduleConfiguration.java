package dev.warren.engine.schedule;

import dev.warren.engine.SchedulesProperties;
import dev.warren.engine.db.OldRows;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;

/** Wires what changes and fires schedules. */
@Configuration(proxyBeanMethods = false)
@EnableConfigurationProperties(SchedulesProperties.class)
@Import({
  Schedules.class,
  ScheduleForecast.class,
  ScheduleRuns.class,
  ScheduleMeters.class,
  TickTasks.class,
  CodeDeclarations.class,
  TimeZoneData.class,
  DueSchedules.class,
  WorkerDeclarations.class,
  ScheduleLoop.class
})
class ScheduleConfiguration {

  @Bean
  OldRows oldRuns(ScheduleStore store, SchedulesProperties properties) {
    int atOnce = 1000;
    return now -> store.pruneRuns(now.minus(properties.runRetention()), atOnce) == atOnce;
  }
}
