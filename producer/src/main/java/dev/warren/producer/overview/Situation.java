package dev.warren.producer.overview;

import dev.warren.QueueStatus;
import dev.warren.engine.console.ProducerInstance;
import dev.warren.engine.load.Backlog;
import dev.warren.engine.queue.QueuePause;
import dev.warren.engine.worker.KnownWorker;
import dev.warren.rabbit.Broker;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What a producer knows without asking.
 *
 * @param knowsWorkers whether the producer listens to workers
 * @param outbox of all queues that are not paused; null if the database does not answer
 * @param producers those that use the same database, the oldest first
 * @param databaseRefusal why the database accepts no writes; null if it does
 */
record Situation(
    Instant now,
    Broker.State broker,
    List<QueueSituation> queues,
    boolean knowsWorkers,
    List<KnownWorker> workers,
    @Nullable Backlog outbox,
    List<ProducerInstance> producers,
    @Nullable String databaseRefusal) {

  /**
   * A configured queue.
   *
   * @param status null if the broker does not answer
   * @param oldestSeconds since when its oldest waiting task is due; null if none waits
   * @param pause null if it is not paused
   */
  record QueueSituation(
      String name,
      @Nullable QueueStatus status,
      @Nullable Double oldestSeconds,
      @Nullable QueuePause pause) {}

  /**
   * Whether certainly no worker serves a queue. The consumer count does not show that, because a
   * worker closes its consumers while it is busy.
   */
  boolean lacksWorker(String queue) {
    return knowsWorkers
        && workers.stream()
            .noneMatch(
                one ->
                    one.status() == KnownWorker.Status.ONLINE
                        && one.event().queues().containsKey(queue));
  }
}
