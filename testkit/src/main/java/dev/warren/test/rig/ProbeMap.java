package dev.warren.test.rig;

import dev.warren.ResultStream;
import dev.warren.StoredMap;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.NullMarked;

/** A stored map that runs what is due when its reader waits. Thread-safe. */
@NullMarked
final class ProbeMap<R> implements StoredMap<R> {
  /** Ends a loop that waits until the map has finished, as that of a progress bar. */
  private static final int MOST_WAITS_IN_VAIN = 100;

  private final AtomicInteger waitsInVain = new AtomicInteger();
  private final StoredMap<R> map;
  private final Rig rig;

  ProbeMap(StoredMap<R> map, Rig rig) {
    this.map = map;
    this.rig = rig;
  }

  @Override
  public String id() {
    return map.id();
  }

  @Override
  public Status status() {
    return map.status();
  }

  @Override
  public Status await(Duration timeout) {
    Status before = map.status();
    if (before.isFinished() || timeout.isZero() || timeout.isNegative()) {
      return before;
    }
    rig.drain.until(() -> map.status().isFinished());
    Status after = map.status();
    if (waitsInVain.updateAndGet(n -> after.equals(before) ? n + 1 : 0) > MOST_WAITS_IN_VAIN) {
      throw new AssertionError(
          "map %s has not finished, and nothing is due: its tasks wait for a later time (advance the probe)"
              .formatted(id()));
    }
    return after;
  }

  @Override
  public ResultStream<R> results(long from) {
    return new ProbeStream<>(map.results(from), rig.drain);
  }

  @Override
  public boolean cancel() {
    return rig.changed(map.cancel());
  }

  @Override
  public StoredMap<R> retryFailed() {
    return rig.changed(new ProbeMap<>(map.retryFailed(), rig));
  }

  @Override
  public String toString() {
    return id();
  }
}
