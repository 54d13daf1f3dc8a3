package dev.warren.client.result;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Handles of unfinished tasks, the oldest first. Thread-safe. */
@NullMarked
final class HandleList {
  private static final int MAX_INSPECTED = 1_000;

  private record Handle(Supplier<@Nullable String> queue, long createdAt) {}

  private final Map<CompletableFuture<?>, Handle> open = new LinkedHashMap<>(); // guarded by this

  void add(CompletableFuture<?> end, Supplier<@Nullable String> queue) {
    synchronized (this) {
      open.put(end, new Handle(queue, System.nanoTime()));
    }
    var unused = end.handle((value, failure) -> remove(end));
  }

  @SuppressWarnings("CollectionUndefinedEquality") // by identity
  private synchronized boolean remove(CompletableFuture<?> end) {
    return open.remove(end) != null;
  }

  synchronized boolean hasOpen() {
    return !open.isEmpty();
  }

  /** Whether all were created after a value of {@link System#nanoTime}. */
  boolean areNewerThan(long nanoTime) {
    return oldest().stream().allMatch(handle -> handle.createdAt - nanoTime > 0);
  }

  /** The queues of the oldest tasks, as far as they are known. */
  Stream<String> queues() {
    return oldest().stream().flatMap(handle -> Stream.ofNullable(handle.queue.get()));
  }

  private synchronized List<Handle> oldest() {
    return open.values().stream().limit(MAX_INSPECTED).toList();
  }
}
