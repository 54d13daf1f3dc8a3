package dev.warren.engine.admit;

import dev.warren.engine.outbox.OutboxRelay;
import dev.warren.engine.pause.PausedQueues;
import dev.warren.engine.request.RequestBinder;
import dev.warren.engine.store.jdbc.AdmissionRound;
import dev.warren.engine.store.jdbc.LimitRows;
import dev.warren.engine.store.series.TaskCounts;
import dev.warren.engine.worker.WorkerRegistry;
import dev.warren.rabbit.Broker;
import java.time.Clock;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.core.env.Environment;

/** Assembles flow control. */
@Configuration(proxyBeanMethods = false)
class AdmitConfiguration {

  /** A wrong limit in the settings stops the start. */
  @Bean
  Limits limits(
      LimitRows rows, WorkerRegistry workers, RequestBinder binder, Environment settings) {
    return new Limits(rows, workers, LimitSettings.read(settings, () -> binder));
  }

  @Bean(initMethod = "start", destroyMethod = "close")
  Admission admission(
      AdmissionRound rounds,
      Limits limits,
      OutboxRelay relay,
      Broker broker,
      PausedQueues paused,
      WorkerRegistry workers,
      TaskCounts counts,
      Clock clock) {
    Admission admission =
        new Admission(
            rounds,
            limits,
            relay,
            queue -> broker.state() == Broker.State.UP && !paused.isPaused(queue),
            workers,
            clock);
    counts.onTurns(admission::wake);
    return admission;
  }
}
