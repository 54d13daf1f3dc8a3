package dev.warren.worker.settle;

import java.time.Duration;
import java.util.function.LongSupplier;

/**
 * Notices that this process has stood still, as in a freeze. Other workers may have run its tasks
 * meanwhile. Thread-safe; never blocks.
 */
public final class PauseDetector {
  /** How often to call {@link #tick}. */
  public static final Duration PERIOD = Duration.ofMillis(500);

  private static final long MIN_PAUSE = Duration.ofSeconds(3).toNanos();

  /** What the broker has sent during a pause leaves the socket's buffers within this time. */
  private static final long AFTERMATH = Duration.ofSeconds(5).toNanos();

  private final LongSupplier nanoTime;

  // The timer writes doubtUntil first, and readers read lastTick first, so none misses a pause.
  private volatile long lastTick;
  private volatile long doubtUntil;

  public PauseDetector(LongSupplier nanoTime) {
    this.nanoTime = nanoTime;
    this.lastTick = nanoTime.getAsLong();
    this.doubtUntil = lastTick;
  }

  public void tick() {
    long now = now();
    if (now - lastTick > MIN_PAUSE) {
      doubtUntil = now + AFTERMATH;
    }
    lastTick = now;
  }

  /** Returns whether a pause has just ended. */
  public boolean isRecent() {
    return affects(now());
  }

  long now() {
    return nanoTime.getAsLong();
  }

  /** Returns whether the process has stood still since a time. */
  boolean hasPausedSince(long time) {
    return now() - lastTick > MIN_PAUSE || time - (doubtUntil - AFTERMATH) < 0;
  }

  /** Returns whether a message of this time has arrived before a pause, or soon after one. */
  boolean affects(long arrival) {
    return now() - lastTick > MIN_PAUSE || arrival - doubtUntil < 0;
  }
}
