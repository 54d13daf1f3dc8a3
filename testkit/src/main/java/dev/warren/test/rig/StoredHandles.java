package dev.warren.test.rig;

import dev.warren.AsyncResult;
import dev.warren.engine.api.QueriesApi;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The open handles of stored tasks. An engine tells a client of an end without a confirm, and may
 * do so late. So the store says which handles are about to be ready. Thread-safe.
 */
final class StoredHandles {
  private final Rig rig;
  private final Set<AsyncResult<?>> open = ConcurrentHashMap.newKeySet();

  StoredHandles(Rig rig) {
    this.rig = rig;
  }

  /** Returns a handle that runs tasks when somebody waits for it. */
  <R> AsyncResult<R> of(AsyncResult<R> handle) {
    open.add(handle);
    var _ = handle.toCompletableFuture().whenComplete((value, failure) -> open.remove(handle));
    return new ProbeResult<>(
        handle,
        rig.drain,
        () -> isEnding(handle, true),
        () -> Rig.apart(() -> isEnding(handle, false)));
  }

  private boolean isEnding(AsyncResult<?> handle, boolean ifUnknown) {
    return !rig.site.transport.isStopped
        && rig.site
            .engine
            .bean(QueriesApi.class)
            .find(UUID.fromString(handle.id()))
            .map(task -> task.state().isFinished())
            .orElse(ifUnknown);
  }

  /** Waits until the handles of finished tasks are ready. */
  void awaitFinished() {
    open.stream().filter(handle -> isEnding(handle, false)).forEach(ProbeResult::awaitEnd);
  }

  void clear() {
    open.clear();
  }
}
