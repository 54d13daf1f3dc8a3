package dev.warren.engine.flow;

import static java.util.concurrent.TimeUnit.MICROSECONDS;

import dev.warren.schedule.RateText;
import dev.warren.schedule.SlidingWindow;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Keeps a gate without a burst within its rate, during one round of the admission. Not thread-safe.
 *
 * <ol>
 *   <li><b>I1</b> No window of the rate's period holds more cost than the rate's count.
 *   <li><b>I2</b> Under a longer period, no task starts in a second that has had its share. So
 *       600/min allows ten starts in a second.
 *   <li><b>I3</b> An admitted task may start at any time, so it counts in every window until a
 *       round sees that it has started. That round's time goes into the log.
 * </ol>
 */
@NullMarked
final class RateWindows {

  private static final Duration SECOND = Duration.ofSeconds(1);

  /** The recent starts, in microseconds since 1970. The store keeps this record as JSON. */
  record Log(List<SlidingWindow.Entry> period, List<SlidingWindow.Entry> second) {
    static final Log EMPTY = new Log(List.of(), List.of());
  }

  private final SlidingWindow period;
  private final @Nullable SlidingWindow second;
  private final long now;

  RateWindows(RateText rate, Log log, Instant now) {
    this.period = SlidingWindow.of(rate, MICROSECONDS, log.period);
    this.second =
        rate.time().compareTo(SECOND) > 0 && rate.perSecond() > 1
            ? new SlidingWindow(
                MICROSECONDS.convert(SECOND), (long) Math.ceil(rate.perSecond()), log.second)
            : null;
    this.now = MICROSECONDS.convert(Duration.between(Instant.EPOCH, now));
  }

  /** Logs the cost of tasks that have started since the last round. */
  void started(long cost) {
    period.add(now, cost);
    if (second != null) {
      second.add(now, cost);
    }
  }

  /** Returns whether a cost cannot fit before some of the unstarted tasks have started. */
  boolean awaitsStarts(long unstarted, int cost) {
    return unstarted > 0
        && (unstarted + cost > period.capacity()
            || (second != null && unstarted >= second.capacity()));
  }

  /** Returns when a cost fits beside the unstarted tasks; {@link Instant#EPOCH} if it does now. */
  Instant openAt(long unstarted, int cost) {
    long wait =
        Math.max(
            period.waitFor(now, unstarted + cost),
            second == null ? 0 : second.waitFor(now, unstarted + 1));
    return wait == 0 ? Instant.EPOCH : Instant.EPOCH.plus(now + wait, ChronoUnit.MICROS);
  }

  /** Returns from when on the log holds back no task. */
  Instant emptyAt() {
    return Instant.EPOCH.plus(now + period.waitFor(now, period.capacity()), ChronoUnit.MICROS);
  }

  Log log() {
    return new Log(period.entries(now), second == null ? List.of() : second.entries(now));
  }
}
