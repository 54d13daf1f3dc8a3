package dev.warren.client;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** The pools of a client that have their own processes. Thread-safe. */
final class OwnedPools {
  private static final Duration KILL_TIMEOUT = Duration.ofSeconds(5);

  /** Until all processes of a pool have ended, with what follows that. */
  private final Map<QueuePool, Runnable> pools = new ConcurrentHashMap<>();

  void add(QueuePool pool, Runnable whenGone) {
    pools.put(pool, whenGone);
  }

  /** Forgets a pool whose processes have ended. */
  void discard(QueuePool pool) {
    Runnable whenGone = pools.remove(pool);
    if (whenGone != null) {
      whenGone.run();
    }
  }

  /** Terminates all pools, and waits for the end of their processes. */
  void endAll() {
    List<QueuePool> all = List.copyOf(pools.keySet());
    all.forEach(QueuePool::terminate);
    try {
      for (QueuePool pool : all) {
        pool.awaitGone(KILL_TIMEOUT);
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}
