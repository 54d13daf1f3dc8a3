package dev.warren.client.stored;

import dev.warren.Limit;
import dev.warren.Limits;
import dev.warren.ResultStream;
import dev.warren.StoredMap;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.NullMarked;

/** Views that ask a guard before each change of the store, and pass it the call's name. */
@NullMarked
final class GuardedChanges {
  private GuardedChanges() {}

  record OfLimits(Limits limits, Consumer<String> guard) implements Limits {
    @Override
    public void put(String name, Limit total, Limit perKey) {
      guard.accept("limits().put");
      limits.put(name, total, perKey);
    }

    @Override
    public void put(String name, String key, Limit own) {
      guard.accept("limits().put");
      limits.put(name, key, own);
    }

    @Override
    public boolean delete(String name) {
      guard.accept("limits().delete");
      return limits.delete(name);
    }

    @Override
    public boolean delete(String name, String key) {
      guard.accept("limits().delete");
      return limits.delete(name, key);
    }

    @Override
    public List<Limits.Status> list() {
      return limits.list();
    }

    @Override
    public Optional<Limit> find(String name, String key) {
      return limits.find(name, key);
    }
  }

  record OfMap<R>(StoredMap<R> map, Consumer<String> guard) implements StoredMap<R> {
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
      return new OfMap<>(map.retryFailed(), guard);
    }

    @Override
    public String toString() {
      return map.toString();
    }
  }
}
