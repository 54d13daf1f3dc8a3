package dev.warren.engine.schedule;

import dev.warren.concurrent.BackgroundLoop;
import dev.warren.engine.SchedulesProperties;
import dev.warren.engine.db.StoreUnavailableException;
import dev.warren.logging.OncePerMinute;
import jakarta.annotation.PostConstruct;
import java.time.Clock;
import java.time.Duration;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Looks for ticks that are due, on one thread with one database connection. It does so at full
 * multiples of {@code warren.producer.schedules.poll}, because ticks are full seconds.
 */
public final class ScheduleLoop implements AutoCloseable {

  private static final Duration CLOSE_LIMIT = Duration.ofSeconds(3);
  private static final Logger log = LoggerFactory.getLogger(ScheduleLoop.class);

  private final DueSchedules due;
  private final WorkerDeclarations declarations;
  private final TimeZoneData timeZones;
  private final SchedulesProperties properties;
  private final Clock clock;
  private final OncePerMinute logLimit = new OncePerMinute();
  private final BackgroundLoop loop = new BackgroundLoop("warren-schedules", this::round);
  private boolean hasTimeZones; // the thread's

  public ScheduleLoop(
      DueSchedules due,
      WorkerDeclarations declarations,
      TimeZoneData timeZones,
      SchedulesProperties properties,
      Clock clock) {
    this.due = due;
    this.declarations = declarations;
    this.timeZones = timeZones;
    this.properties = properties;
    this.clock = clock;
  }

  /** Starts the thread, unless {@code warren.producer.schedules.enabled} is false. */
  @PostConstruct
  public void start() {
    if (properties.enabled()) {
      loop.start();
    }
  }

  /** Lets a pass that has begun finish, and begins no other. */
  @Override
  public void close() {
    loop.finish(CLOSE_LIMIT);
  }

  /** Whether this engine fires schedules. */
  public boolean isEnabled() {
    return properties.enabled();
  }

  /** Handles the ticks that are due, on this thread. */
  public void fireDue() {
    while (isEnabled() && due.handleSome()) {
      // more may be due
    }
  }

  private void round() {
    try {
      if (!hasTimeZones) {
        hasTimeZones = timeZones.updateSome();
      }
      while (!loop.isStopping() && !declarations.awaitsOwnWorker() && due.handleSome()) {
        // more may be due
      }
    } catch (StoreUnavailableException e) {
      if (logLimit.tryAcquire("database")) {
        log.warn("Schedules wait for the database: {}", e.getMessage());
      }
    }
    long poll = properties.poll().toMillis();
    loop.sleepAfterRound(Duration.ofMillis(poll - Math.floorMod(clock.millis(), poll) + 1));
  }
}
