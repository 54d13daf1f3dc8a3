package dev.warren.client.stored;

import dev.warren.ResultStream;
import dev.warren.StoredMap;
import java.time.Duration;
import java.util.function.Consumer;
import org.jspecify.annotations.NullMarked;

/** A map that asks a guard before each change of the store, and passes it the call's name. */
@NullMarked
record GuardedMap<R>(StoredMap<R> map, Consumer<String> guard) implements StoredMap<R> {
  @Override
  public String id() {
    return map.id();
  }

  @Override
  public StoredMap.Status status() {
    return map.status();
  }

  @Override
  public StoredMap.Status await(Duration timeout) throws InterruptedException {
    return map.await(timeout);
  }

  @Override
  public ResultStream<R> results(long from) {
    return map.results(from);
  }

  @Override
  public boolean cancel() {
    guard.accept("findMap(…).get().cancel");
    return map.cancel();
  }

  @Override
  public StoredMap<R> retryFailed() {
    guard.accept("findMap(…).get().retryFailed");
    return new GuardedMap<>(map.retryFailed(), guard);
  }

  @Override
  public String toString() {
    return map.toString();
  }
}
