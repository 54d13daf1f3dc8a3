package dev.warren.client.stored;

import dev.warren.AsyncResult;
import dev.warren.Limit;
import dev.warren.Limits;
import dev.warren.Progress;
import dev.warren.ResultStream;
import dev.warren.StoredMap;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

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

  record OfResult<R>(AsyncResult<R> result, Consumer<String> guard) implements AsyncResult<R> {
    @Override
    public String id() {
      return result.id();
    }

    @Override
    public @Nullable R get() throws InterruptedException {
      return result.get();
    }

    @Override
    public @Nullable R get(Duration timeout) throws InterruptedException, TimeoutException {
      return result.get(timeout);
    }

    @Override
    public boolean await(Duration timeout) throws InterruptedException {
      return result.await(timeout);
    }

    @Override
    public boolean isReady() {
      return result.isReady();
    }

    @Override
    public boolean isSuccessful() {
      return result.isSuccessful();
    }

    @Override
    public Progress progress() {
      return result.progress();
    }

    @Override
    public boolean cancel() {
      guard.accept("cancel");
      return result.cancel();
    }

    @Override
    public CompletableFuture<Void> acceptance() {
      return result.acceptance();
    }

    @Override
    public CompletableFuture<R> toCompletableFuture() {
      return result.toCompletableFuture();
    }

    @Override
    public String toString() {
      return result.toString();
    }
  }
}
