package dev.warren.engine.history;

import dev.warren.concurrent.BackgroundLoop;
import dev.warren.engine.db.StoreUnavailableException;
import dev.warren.engine.history.TaskCounts.Count;
import dev.warren.logging.OncePerMinute;
import jakarta.annotation.PostConstruct;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.stereotype.Component;

/**
 * Writes what this producer has counted, every {@value TaskSeries#STEP} s and at its end. Counts
 * that the database does not accept are lost: without a database, no task is accepted or recorded.
 */
@Component
final class SeriesWriter implements AutoCloseable {

  private static final Duration CLOSE_LIMIT = Duration.ofSeconds(3);
  private static final long STEP_MILLIS = TimeUnit.SECONDS.toMillis(TaskSeries.STEP);
  private static final Logger log = LoggerFactory.getLogger(SeriesWriter.class);

  private final TaskCounts counts;
  private final TaskSeries series;
  private final Clock clock;
  private final OncePerMinute logLimit = new OncePerMinute();
  private final BackgroundLoop loop =
      new BackgroundLoop("warren-task-series", this::round, this::write);
  private Instant begin; // of the current counts; the thread's

  SeriesWriter(TaskCounts counts, TaskSeries series, Clock clock) {
    this.counts = counts;
    this.series = series;
    this.clock = clock;
    this.begin = clock.instant();
  }

  @PostConstruct
  void start() {
    loop.start();
  }

  /** Writes the last counts. */
  @Override
  public void close() {
    loop.finish(CLOSE_LIMIT);
  }

  private void round() {
    long next = (begin.toEpochMilli() / STEP_MILLIS + 1) * STEP_MILLIS;
    long left = next - clock.millis();
    if (left > 0) {
      loop.sleepAfterRound(Duration.ofMillis(Math.min(left, STEP_MILLIS)));
    } else {
      write();
    }
  }

  private void write() {
    Instant from = begin;
    begin = clock.instant();
    List<Count> taken = counts.take();
    try {
      if (!taken.isEmpty()) {
        series.add(from, taken);
      }
    } catch (StoreUnavailableException e) {
      if (logLimit.tryAcquire("database")) {
        log.warn(
            "Charts lack {} s, because the database is unavailable: {}",
            TaskSeries.STEP,
            e.getMessage());
      }
    }
  }
}
