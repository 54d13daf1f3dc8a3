package dev.warren.engine.db;

import dev.warren.rabbit.connection.ErrorText;
import dev.warren.rabbit.connection.FailingJobs;
import dev.warren.rabbit.connection.OncePerMinute;
import dev.warren.rabbit.connection.Threads;
import java.time.Duration;
import java.util.concurrent.ScheduledExecutorService;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Repeats jobs on one thread. A job that fails takes its next turn as usual. Thread-safe. */
public final class Periodic implements AutoCloseable {
  private static final Logger log = LoggerFactory.getLogger(Periodic.class);

  private static final Duration REMEMBERED = Duration.ofHours(1);

  private final OncePerMinute warnings = new OncePerMinute();
  private final String name;
  private final ScheduledExecutorService thread;

  public Periodic(String name) {
    this.name = name;
    this.thread = Threads.scheduler(name);
  }

  /** Runs a job once, as soon as the thread is free. */
  public Periodic now(Runnable job) {
    Threads.later(thread, 0, () -> guarded(once(job)));
    return this;
  }

  /** A job that never has more to do. */
  public static BooleanSupplier once(Runnable job) {
    return () -> {
      job.run();
      return false;
    };
  }

  /** Adds a job, which first runs after one period. */
  public Periodic every(Duration period, Runnable job) {
    return whileBusy(period, once(job));
  }

  /** Adds a job, which first runs as soon as the thread is free. */
  public Periodic nowAndEvery(Duration period, Runnable job) {
    Threads.later(thread, 0, () -> turn(period, once(job)));
    return this;
  }

  /**
   * Adds a job that returns whether it has more to do. It then takes its next turn without a pause.
   */
  public Periodic whileBusy(Duration period, BooleanSupplier job) {
    Threads.later(thread, period.toMillis(), () -> turn(period, job));
    return this;
  }

  /** As {@link #whileBusy}, for a job that is listed as a problem while it keeps failing. */
  public Periodic watched(FailingJobs jobs, String what, Duration period, BooleanSupplier job) {
    return whileBusy(
        period,
        () -> {
          try {
            boolean hasMore = job.getAsBoolean();
            jobs.advanced(what);
            return hasMore;
          } catch (RuntimeException e) {
            jobs.failed(
                what,
                e instanceof StoreUnavailableException
                    ? String.valueOf(e.getMessage())
                    : e.getClass().getName(),
                REMEMBERED);
            if (jobs.stalled().containsKey(what) && warnings.tryAcquire(what)) {
              log.warn("The job '{}' keeps failing; trying again: {}", what, ErrorText.of(e));
            }
            throw e;
          }
        });
  }

  private void turn(Duration period, BooleanSupplier job) {
    if (!thread.isShutdown()) {
      Threads.later(thread, guarded(job) ? 0 : period.toMillis(), () -> turn(period, job));
    }
  }

  private boolean guarded(BooleanSupplier job) {
    try {
      return job.getAsBoolean();
    } catch (StoreUnavailableException e) {
      log.debug("Database unavailable; {} continues later", name, e);
    } catch (Throwable e) {
      log.error("A job of {} failed; retrying later", name, e);
    }
    return false;
  }

  @Override
  public void close() {
    thread.shutdown(); // an interrupt in the middle of a write would close H2's file
  }
}
