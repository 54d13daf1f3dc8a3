package dev.warren.engine.history;

import java.time.Clock;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/** Writes what this producer counts. */
@Configuration(proxyBeanMethods = false)
class SeriesConfiguration {

  @Bean(initMethod = "start", destroyMethod = "close")
  SeriesWriter seriesWriter(TaskCounts counts, TaskSeries series, Clock clock) {
    return new SeriesWriter(counts, series, clock);
  }
}
