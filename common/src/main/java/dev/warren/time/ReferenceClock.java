package dev.warren.time;

import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The time of a server, which several machines share. Thread-safe; {@link #instant} never blocks.
 *
 * <p>A subclass asks the server from time to time. In between, the clock adds the monotonic time
 * since the last answer, so that a change of the machine's clock has no effect. Until the first
 * answer the clock shows the machine's own time.
 */
public abstract class ReferenceClock extends Clock {

  /** A difference of this size or more is logged, for the operator. */
  private static final Duration REPORTED = Duration.ofSeconds(5);

  private static final Logger log = LoggerFactory.getLogger(ReferenceClock.class);

  private final String server;
  private final Clock machine;
  private final LongSupplier nanos;
  private volatile Reading reading;
  private boolean reported; // guarded by this

  /** The time at a value of the monotonic clock. */
  private record Reading(Instant time, long atNanos) {}

  /**
   * @param server the name of the server, for the log
   * @param nanos a monotonic clock, as {@link System#nanoTime}
   */
  protected ReferenceClock(String server, Clock machine, LongSupplier nanos) {
    this.server = server;
    this.machine = machine;
    this.nanos = nanos;
    this.reading = new Reading(machine.instant(), nanos.getAsLong());
  }

  /** The time of this machine. */
  protected final Instant machineTime() {
    return machine.instant();
  }

  /** The monotonic time of this machine, as {@link System#nanoTime}. */
  protected final long nanoTime() {
    return nanos.getAsLong();
  }

  /** The monotonic time since the last answer. */
  protected final Duration age() {
    return Duration.ofNanos(nanos.getAsLong() - reading.atNanos);
  }

  /** Takes an answer: the server's time at a value of the monotonic clock. */
  protected final synchronized void set(Instant time, long atNanos) {
    reading = new Reading(time, atNanos);
    Duration ahead = Duration.between(machine.instant(), instant());
    boolean differs = ahead.abs().compareTo(REPORTED) >= 0;
    if (differs && !reported) {
      log.warn(
          "The clock of the {} is {} s ahead of this machine's; Warren uses the {}'s",
          server,
          ahead.toSeconds(),
          server);
    }
    reported = differs;
  }

  @Override
  public Instant instant() {
    Reading last = reading;
    return last.time.plusNanos(nanos.getAsLong() - last.atNanos);
  }

  @Override
  public final ZoneId getZone() {
    return ZoneOffset.UTC;
  }

  /** Not supported: callers need instants only. */
  @Override
  public final Clock withZone(ZoneId zone) {
    throw new UnsupportedOperationException("only instants are needed");
  }
}
