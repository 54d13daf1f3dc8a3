package dev.warren.engine.flow;

import dev.warren.engine.dispatch.OutboxRelay;
import dev.warren.engine.queue.PausedQueues;
import dev.warren.engine.request.RequestBinder;
import dev.warren.engine.task.AfterCommit;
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
      AfterCommit after,
      Clock clock) {
    Admission admission =
        new Admission(
            rounds,
            limits,
            relay,
            queue -> broker.state() == Broker.State.UP && !paused.isPaused(queue),
            workers,
            clock);
    after.onTurns(admission::wake);
    return admission;
  }
}
