package dev.warren.worker.control;

import dev.warren.worker.job.Source;
import dev.warren.worker.job.WorkerQueues;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The queues that operators have paused. Thread-safe; changes run one after the other, and block
 * for calls to the broker.
 *
 * <ul>
 *   <li>P1: Of several changes of a queue the one with the highest version counts, in whatever
 *       order they arrive.
 *   <li>P2: A pause with an end ends by this worker's clock, also without a producer.
 * </ul>
 */
public final class WorkerPauses {

  static final String PAUSE = "pause_queue";
  static final String RESUME = "resume_queue";

  private static final Logger log = LoggerFactory.getLogger(WorkerPauses.class);

  private static final Duration LONGEST = Duration.ofDays(3_650);
  private static final long MILLIS = 1_000;

  private final Source source;
  private final WorkerQueues queues;
  private final Clock clock;
  private final ScheduledExecutorService timer;
  private final Executor background;
  private final Map<String, Change> latest = new HashMap<>(); // guarded by itself

  /**
   * A change of a queue.
   *
   * @param until when a pause ends by itself; null if it does not
   * @param version grows with each change of the queue
   */
  record Change(String queue, boolean isPause, @Nullable Instant until, long version) {

    /**
     * Reads the command {@code pause_queue} or {@code resume_queue}.
     *
     * @throws IllegalArgumentException if an argument is missing or invalid
     */
    static Change of(CommandArguments arguments) {
      String until = arguments.textOr("until", "");
      try {
        return new Change(
            arguments.text("queue"),
            arguments.command().method().equals(PAUSE),
            until.isEmpty() ? null : Instant.parse(until),
            Long.parseLong(arguments.text("version")));
      } catch (DateTimeParseException | NumberFormatException e) {
        throw new IllegalArgumentException(
            "'version' must be a whole number, and 'until' an ISO timestamp in UTC", e);
      }
    }

    boolean pausesAt(Instant now) {
      return isPause && (until == null || now.isBefore(until));
    }
  }

  /**
   * @param timer for short actions that call no broker
   * @param background runs what blocks for the broker
   */
  public WorkerPauses(
      Source source,
      WorkerQueues queues,
      Clock clock,
      ScheduledExecutorService timer,
      Executor background) {
    this.source = source;
    this.queues = queues;
    this.clock = clock;
    this.timer = timer;
    this.background = background;
  }

  /** Remembers a change until {@link #enforce}. Does not block. */
  void note(Change change) {
    synchronized (latest) {
      if (change.equals(latest.get(change.queue()))) {
        return; // producers repeat it
      }
      latest.merge(
          change.queue(), change, (old, fresh) -> fresh.version() >= old.version() ? fresh : old);
    }
    if (change.isPause() && change.until() != null) {
      Duration left = Duration.between(clock.instant(), change.until());
      long millis = Math.min(Math.max(0, left.toSeconds()), LONGEST.toSeconds()) * MILLIS + MILLIS;
      timer.schedule(this::enforceLater, millis, TimeUnit.MILLISECONDS);
    }
  }

  /** Pauses and resumes queues as the latest changes say. */
  public synchronized void enforce() {
    List<Change> changes;
    synchronized (latest) {
      changes = List.copyOf(latest.values());
    }
    Instant now = clock.instant();
    for (Change change : changes) {
      boolean isPaused = queues.isPaused(change.queue());
      if (change.pausesAt(now) && !isPaused) {
        log.info("queue '{}' is paused: no more of its tasks begin here", change.queue());
        source.pause(change.queue());
      } else if (!change.pausesAt(now) && isPaused) {
        log.info("queue '{}' is resumed", change.queue());
        source.resume(change.queue());
      }
    }
  }

  private void enforceLater() {
    try {
      background.execute(this::enforce);
    } catch (RejectedExecutionException e) {
      log.debug("the worker stops");
    }
  }
}
