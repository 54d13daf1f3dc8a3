package dev.warren.engine.worker;

import org.jspecify.annotations.NullMarked;

/**
 * How fast one worker ends the attempts of one queue while it has some. Unlike {@link Throughput},
 * it leaves out idle time, so it predicts how fast a backlog shrinks.
 *
 * @param previous the last complete window
 * @param current the window that is still open
 */
@NullMarked
record ServiceRate(Window previous, Window current) {
  private static final Window EMPTY = new Window(0, 0);
  private static final int MIN_SECONDS = 20;
  private static final int MIN_ATTEMPTS = 10;

  static final ServiceRate UNKNOWN = new ServiceRate(EMPTY, EMPTY);

  /** The attempts that have ended in a time of work. */
  record Window(long attempts, double seconds) {
    Window plus(Window other) {
      return new Window(attempts + other.attempts, seconds + other.seconds);
    }
  }

  /** Adds the time between two heartbeats. */
  ServiceRate plus(QueueShare before, QueueShare now, double seconds) {
    if (isIdle(before) || isIdle(now)) {
      return this;
    }
    Window grown = current.plus(new Window(now.finished() - before.finished(), seconds));
    if (grown.seconds >= MIN_SECONDS && grown.attempts >= MIN_ATTEMPTS) {
      return new ServiceRate(grown, EMPTY);
    }
    boolean hasSlowedDown = grown.seconds > 2 * previous.seconds;
    return new ServiceRate(hasSlowedDown ? EMPTY : previous, grown);
  }

  private static boolean isIdle(QueueShare share) {
    return share.running() == 0 && share.held() == 0;
  }

  /** Returns 0 if the rate is not known. */
  double perSecond() {
    Window both = previous.plus(current);
    return both.seconds > 0 ? both.attempts / both.seconds : 0;
  }
}
