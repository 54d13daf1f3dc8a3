package dev.warren.engine.flow;

import dev.warren.engine.dispatch.OutboxRelay;
import dev.warren.engine.dispatch.StoreKeeps;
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
      StoreKeeps keeps,
      WorkerRegistry workers,
      AfterCommit after,
      Clock clock) {
    Admission admission =
        new Admission(
            rounds,
            limits,
            relay,
            queue -> keeps.brokerState() == Broker.State.UP && !keeps.paused().isPaused(queue),
            workers,
            clock);
    after.onTurns(admission::wake);
    return admission;
  }
}
