package dev.warren.engine.worker;

import java.time.Duration;
import java.util.Locale;

/**
 * A worker that this producer has heard of.
 *
 * @param event its last event
 * @param silence the time since then
 */
public record KnownWorker(WorkerEvent event, Status status, Duration silence) {

  /** After this silence, a worker's tasks no longer count as running. */
  public static final Duration PRESUMED_LOST = Duration.ofSeconds(15);

  /** Whether a worker still reports. */
  public enum Status {
    /** It reports. */
    ONLINE,
    /** It has missed its last heartbeats. */
    SILENT,
    /** It has ended, or has been silent for 10 minutes. */
    OFFLINE;

    @Override
    public String toString() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  /** The worker's name. */
  public String name() {
    return event.worker();
  }

  /** Whether it is one of Warren's workers; else it is one of Celery's. */
  public boolean isWarren() {
    return event.isWarren();
  }

  public boolean isOnline() {
    return status == Status.ONLINE;
  }

  public boolean isPresumedLost() {
    return !isOnline() && silence.compareTo(PRESUMED_LOST) >= 0;
  }

  public boolean consumes(String queue) {
    return event.queues().containsKey(queue);
  }

  /** Whether the worker may still run tasks. */
  public boolean isLive() {
    return status != Status.OFFLINE;
  }
}
