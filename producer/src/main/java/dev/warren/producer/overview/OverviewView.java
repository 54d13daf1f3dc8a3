package dev.warren.producer.overview;

import dev.warren.engine.load.Work;
import dev.warren.engine.problem.Cause;
import dev.warren.engine.problem.FoundProblem;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The state of all queues and workers.
 *
 * @param problems those that need an operator, the worst first
 * @param turns the queues in which tasks wait behind a limit or a key
 * @param embedded whether the broker is in this process, where no other worker or client reaches it
 */
public record OverviewView(
    TilesView tiles, List<ProblemView> problems, List<TurnsView> turns, boolean embedded) {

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
   * The due tasks of a queue that wait in the store behind a limit or a key.
   *
   * @param oldestSeconds since when the oldest of them is due
   */
  public record TurnsView(String queue, long tasks, double oldestSeconds) {}

  /**
   * Something that needs an operator.
   *
   * @param code never changes: callers decide by it
   * @param level {@code fail} if some tasks do not run or succeed, else {@code warn}
   * @param kind what it is about, such as {@code broker}, {@code queue} or {@code task}
   * @param name of that queue, task, limit, key, worker or schedule; else null
   * @param detail one sentence for people
   * @param remedy one sentence for people
   * @param command the arguments of the command line that help; null if none do
   * @param since when it began, as far as this producer knows
   */
  public record ProblemView(
      String code,
      String level,
      String kind,
      @Nullable String name,
      String detail,
      String remedy,
      @Nullable String command,
      Instant since) {

    static ProblemView of(FoundProblem problem) {
      Cause cause = problem.cause();
      return new ProblemView(
          cause.code(),
          cause.level().code(),
          cause.kind(),
          problem.name(),
          problem.detail(),
          cause.remedy(),
          problem.command(),
          problem.since());
    }
  }
}
