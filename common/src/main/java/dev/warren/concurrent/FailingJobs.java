package dev.warren.concurrent;

import dev.warren.logging.ErrorText;
import dev.warren.logging.OncePerMinute;
import dev.warren.time.Deadline;
import dev.warren.wire.codec.ShortText;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Tells which repeated jobs have done nothing but fail for a while. Thread-safe; never blocks. */
@NullMarked
public final class FailingJobs {
  /** The member of a worker's heartbeat that has {@link #stalled}. */
  public static final String ANNOUNCED = "stalledJobs";

  private static final Logger log = LoggerFactory.getLogger(FailingJobs.class);
  private static final Duration REMEMBERED = Duration.ofHours(1);
  private static final Duration PATIENCE = Duration.ofMinutes(1);
  private static final int MAX_JOBS = 20;
  private static final int MAX_TEXT = 200;

  private record Failure(Deadline patience, Deadline forgotten, String why) {}

  private final Map<String, Failure> failures = new ConcurrentHashMap<>();
  private final OncePerMinute warnings = new OncePerMinute();
  private final LongSupplier nanoTime;

  public FailingJobs(LongSupplier nanoTime) {
    this.nanoTime = nanoTime;
  }

  /** Returns a periodic job that records its failures here, and warns while it is stalled. */
  public BooleanSupplier watching(String name, BooleanSupplier job) {
    return () -> {
      try {
        boolean hasMore = job.getAsBoolean();
        advanced(name);
        return hasMore;
      } catch (RuntimeException e) {
        failed(
            name,
            e instanceof Outage ? String.valueOf(e.getMessage()) : e.getClass().getName(),
            REMEMBERED);
        if (stalled().containsKey(name) && warnings.tryAcquire(name)) {
          log.warn("The job '{}' keeps failing; trying again: {}", name, ErrorText.of(e));
        }
        throw e;
      }
    };
  }

  public void advanced(String job) {
    failures.remove(job);
  }

  /**
   * Records a failure.
   *
   * @param nextTry if the job does not fail again within this time, its work has gone elsewhere
   */
  public void failed(String job, String why, Duration nextTry) {
    forgetOld();
    Failure latest =
        new Failure(
            Deadline.in(PATIENCE, nanoTime),
            Deadline.in(nextTry, nanoTime),
            ShortText.of(why, MAX_TEXT));
    failures.merge(
        job, latest, (first, next) -> new Failure(first.patience, next.forgotten, next.why));
  }

  /**
   * Records a failure that has done harm, so that the job counts as stalled at once, for a time.
   */
  public void report(String job, String why, Duration time) {
    Deadline now = Deadline.in(Duration.ZERO, nanoTime);
    failures.put(job, new Failure(now, Deadline.in(time, nanoTime), ShortText.of(why, MAX_TEXT)));
  }

  /** The latest reason of each job that has not advanced for a minute since it failed. */
  public Map<String, String> stalled() {
    forgetOld();
    return failures.entrySet().stream()
        .filter(job -> job.getValue().patience.hasPassed())
        .limit(MAX_JOBS)
        .collect(Collectors.toMap(Map.Entry::getKey, job -> job.getValue().why));
  }

  private void forgetOld() {
    failures.values().removeIf(failure -> failure.forgotten.hasPassed());
  }
}
