package dev.warren.engine.queue;

import dev.warren.control.ControlSender;
import dev.warren.control.PauseLog;
import dev.warren.control.RemoteControl;
import dev.warren.engine.db.StoreUnavailableException;
import dev.warren.engine.worker.WorkerRegistry;
import dev.warren.rabbit.Broker;
import dev.warren.wire.WireFormat;
import java.time.Clock;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/** Assembles what pauses queues. */
@Configuration(proxyBeanMethods = false)
class PauseConfiguration {

  private static final Logger log = LoggerFactory.getLogger(PauseConfiguration.class);

  /** Read once before anything is published. */
  @Bean
  PausedQueues pausedQueues(Pauses store, Clock clock) {
    PausedQueues paused = new PausedQueues(clock);
    try {
      paused.set(store.all());
    } catch (StoreUnavailableException e) {
      log.debug("Database unavailable; reading paused queues later", e);
    }
    return paused;
  }

  @Bean(initMethod = "start", destroyMethod = "close")
  QueuePauses queuePauses(
      Broker broker,
      WireFormat wire,
      Pauses store,
      PausedQueues paused,
      WorkerRegistry workers,
      RemoteControl commands,
      ControlSender control,
      Clock clock) {
    return new QueuePauses(
        store, paused, new PauseLog(broker, wire), workers, commands, control, clock);
  }

  @Bean(initMethod = "start", destroyMethod = "close")
  QueueDiscovery queueDiscovery(
      Broker broker, QueueNames names, WorkerRegistry workers, Clock clock) {
    return new QueueDiscovery(broker, names, workers, clock);
  }
}
