package dev.warren.test.rig;

import dev.warren.ResultStream;
import dev.warren.StoredMap;
import java.time.Duration;
import org.jspecify.annotations.NullMarked;

/** A stored map that runs what is due when its reader waits. Thread-safe. */
@NullMarked
final class ProbeMap<R> implements StoredMap<R> {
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
    if (!timeout.isZero() && !timeout.isNegative()) {
      rig.drain.until(() -> map.status().isFinished());
    }
    return map.status();
  }

  @Override
  public ResultStream<R> results(long from) {
    return new ProbeStream<>(map.results(from), rig.drain);
  }

  @Override
  public boolean cancel() {
    boolean wasUnfinished = map.cancel();
    rig.submitted();
    return wasUnfinished;
  }

  @Override
  public StoredMap<R> retryFailed() {
    StoredMap<R> again = new ProbeMap<>(map.retryFailed(), rig);
    rig.submitted();
    return again;
  }

  @Override
  public String toString() {
    return id();
  }
}
