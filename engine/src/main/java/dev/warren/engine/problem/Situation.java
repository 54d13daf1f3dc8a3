package dev.warren.engine.problem;

import dev.warren.QueueStatus;
import dev.warren.engine.console.ProducerInstance;
import dev.warren.engine.load.Backlog;
import dev.warren.engine.queue.QueuePause;
import dev.warren.engine.worker.KnownWorker;
import dev.warren.transport.QueueCounts;
import dev.warren.transport.Queues;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * What an engine knows without asking.
 *
 * @param intake null if the broker does not answer
 * @param producers those that use the same database, the oldest first
 */
public record Situation(
    Instant now,
    Queues.State broker,
    @Nullable QueueCounts intake,
    List<QueueSituation> queues,
    Workers workers,
    Store store,
    List<ProducerInstance> producers) {

  /**
   * A configured queue.
   *
   * @param status null if the broker does not answer
   * @param oldestSeconds since when its oldest waiting task is due; null if none waits
   * @param pause null if it is not paused
   */
  public record QueueSituation(
      String name,
      @Nullable QueueStatus status,
      @Nullable Double oldestSeconds,
      @Nullable QueuePause pause) {}

  /**
   * The workers.
   *
   * @param areHeard whether the engine listens to workers
   * @param tasks the names of the tasks of each worker that has told them
   */
  public record Workers(boolean areHeard, List<KnownWorker> all, Map<String, Set<String>> tasks) {

    /** Those that report. */
    public List<KnownWorker> online() {
      return all.stream().filter(KnownWorker::isOnline).toList();
    }

    /**
     * Those that serve a queue. The consumer count does not show that, because a worker closes its
     * consumers while it is busy.
     */
    public List<KnownWorker> of(String queue) {
      return online().stream().filter(one -> one.consumes(queue)).toList();
    }
  }

  /**
   * The latest readings of the database.
   *
   * @param outbox of all queues that are not paused; null if the database does not answer
   * @param refusal why the database accepts no writes; null if it does
   * @param census null until the first one is complete
   * @param problems those that need no further judgement
   */
  public record Store(
      @Nullable Backlog outbox,
      @Nullable String refusal,
      @Nullable Census census,
      List<FoundProblem> problems) {}
}
