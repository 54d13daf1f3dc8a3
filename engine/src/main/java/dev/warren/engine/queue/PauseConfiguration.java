package dev.warren.engine.queue;

import dev.warren.control.ControlSender;
import dev.warren.control.PauseLog;
import dev.warren.control.RemoteControl;
import dev.warren.engine.ReviewProperties;
import dev.warren.engine.db.StoreUnavailableException;
import dev.warren.engine.worker.WorkerRegistry;
import dev.warren.rabbit.Broker;
import dev.warren.wire.WireFormat;
import java.time.Clock;
import java.util.Set;
import java.util.TreeSet;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.InitializingBean;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/** Assembles what pauses queues. */
@Configuration(proxyBeanMethods = false)
@EnableConfigurationProperties(ReviewProperties.class)
class PauseConfiguration {

  private static final Logger log = LoggerFactory.getLogger(PauseConfiguration.class);

  /** Read once before anything is published. */
  @Bean
  PausedQueues pausedQueues(
      Pauses store, QueueNames names, Broker broker, ReviewProperties review, Clock clock) {
    PausedQueues paused = new PausedQueues(clock);
    if (review.holdForReview()) { // without the database, the start fails
      Set<String> queues = new TreeSet<>(names.all());
      queues.addAll(broker.settings().queues().keySet());
      store.holdForReview(queues, clock.instant());
      paused.set(store.all());
      log.warn("Queues {} are held for review; no task begins until its queue is resumed", queues);
      return paused;
    }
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

  /** The worker of the engine's own application starts later, and so finds the hold. */
  @Bean
  InitializingBean reviewAnnouncement(QueuePauses pauses, ReviewProperties review) {
    return review.holdForReview() ? pauses::announceMissing : () -> {};
  }

  @Bean(initMethod = "start", destroyMethod = "close")
  QueueDiscovery queueDiscovery(
      Broker broker, QueueNames names, WorkerRegistry workers, Clock clock) {
    return new QueueDiscovery(broker, names, workers, clock);
  }
}
