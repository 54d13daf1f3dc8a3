package dev.warren.engine.queue;

import dev.warren.WarrenSettings;
import dev.warren.engine.ReviewProperties;
import dev.warren.engine.db.StoreUnavailableException;
import dev.warren.engine.worker.WorkerRegistry;
import dev.warren.transport.Queues;
import java.time.Clock;
import java.time.Instant;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.InitializingBean;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;

/** Assembles what pauses queues. */
@Configuration(proxyBeanMethods = false)
@EnableConfigurationProperties(ReviewProperties.class)
@Import({QueuePauses.class})
class PauseConfiguration {

  private static final Logger log = LoggerFactory.getLogger(PauseConfiguration.class);

  /** Read once before anything is published. An epoch begins if older messages may be stale. */
  @Bean
  PausedQueues pausedQueues(
      Pauses store,
      QueueNames names,
      WarrenSettings settings,
      Predicate<Pauses> beginsEpoch,
      ReviewProperties review,
      Clock clock) {
    PausedQueues paused = new PausedQueues(clock);
    Instant restoredAt = review.restoredAt();
    // With either setting, the start fails without the database.
    if (review.holdForReview() || (restoredAt != null && !store.hasEpochSince(restoredAt))) {
      Set<String> queues = new TreeSet<>(names.all());
      queues.addAll(settings.queues().keySet());
      store.holdForReview(queues, clock.instant());
      store.beginEpoch(clock.instant()); // last, because it records that the queues are held
      paused.set(store.all());
      log.warn("Queues {} are held for review; no task begins until its queue is resumed", queues);
      if (review.holdForReview()) {
        log.warn(
            "Each start with warren.producer.hold-for-review holds them again; set warren.producer.restored-at instead");
      }
      return paused;
    }
    try {
      if (beginsEpoch.test(store)) {
        store.beginEpoch(clock.instant());
      }
      paused.set(store.all());
    } catch (StoreUnavailableException e) {
      log.debug("Database unavailable; reading paused queues later", e);
    }
    return paused;
  }

  /**
   * The worker of the engine's own application starts later, and so finds the hold and the epoch.
   */
  @Bean
  InitializingBean reviewAnnouncement(QueuePauses pauses, PausedQueues paused) {
    return () -> {
      if (paused.hasUnannounced()) {
        pauses.announceMissing();
      }
      // An engine in one process may have announced it, but only to its own broker.
      paused.epoch().ifPresent(pauses::write);
    };
  }

  @Bean(initMethod = "start", destroyMethod = "close")
  QueueDiscovery queueDiscovery(
      Queues broker, QueueNames names, WorkerRegistry workers, Clock clock) {
    return new QueueDiscovery(broker, names, workers, clock);
  }
}
