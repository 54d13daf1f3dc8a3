package dev.warren.producer.overview;

import dev.warren.engine.load.Work;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The state of all queues and workers.
 *
 * @param problems those that need an operator, the worst first
 * @param embedded whether the broker is in this process, where no other worker or client reaches it
 */
public record OverviewView(TilesView tiles, List<ProblemView> problems, boolean embedded) {

  /**
   * Numbers over all queues. Null while the broker or the database does not answer.
   *
   * @param running tasks that run, on Warren's and Celery's workers
   * @param slots the slots of all workers that report
   * @param waiting tasks that could begin now
   * @param oldestSeconds since when the oldest waiting REST task is due; null if none waits
   * @param scheduled REST tasks that are due later
   * @param failedLastHour tasks that have failed for good, also observed ones
   * @param deadLetters messages in all dead-letter queues
   */
  public record TilesView(
      int running,
      Work.Slots slots,
      @Nullable Long waiting,
      @Nullable Double oldestSeconds,
      @Nullable Long scheduled,
      long failedLastHour,
      @Nullable Long deadLetters) {}

  /**
   * Something that needs an operator.
   *
   * @param code never changes: callers decide by it
   * @param kind {@code broker}, {@code database}, {@code outbox}, {@code queue}, {@code worker},
   *     {@code producer} or {@code schedule}
   * @param name of the queue, worker or schedule; else null
   * @param detail one sentence for people
   * @param since when it began, as far as this producer knows
   */
  public record ProblemView(
      String code, String kind, @Nullable String name, String detail, Instant since) {}
}
