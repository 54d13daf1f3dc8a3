package dev.warren.engine.flow;

import dev.warren.WarrenException;
import dev.warren.WarrenException.NoSuchQueueException;
import dev.warren.engine.dispatch.StoreKeeps;
import dev.warren.engine.worker.KnownWorker;
import dev.warren.transport.Queues;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Knows the queues whose tasks cannot start, because they are paused or have no worker. A busy
 * worker closes its consumers, and a Celery worker may send no heartbeats, so either sign of a
 * worker is enough. Not thread-safe.
 */
final class StoppedQueues {
  private final StoreKeeps keeps;
  private final boolean hearsWorkers;
  private final Set<String> reporting = new HashSet<>();
  private final Set<String> consumed = new HashSet<>();
  private final Set<String> inDoubt = new HashSet<>(); // asked about since the last refresh
  private final Map<String, Boolean> onlyWarren = new HashMap<>();

  StoppedQueues(StoreKeeps keeps, boolean hearsWorkers) {
    this.keeps = keeps;
    this.hearsWorkers = hearsWorkers;
  }

  /** Blocks for the broker if a queue has no reporting worker, so call it outside of a round. */
  void refresh(List<KnownWorker> workers) {
    reporting.clear();
    for (KnownWorker worker : workers) {
      for (String queue : worker.event().queues().keySet()) {
        onlyWarren.merge(queue, worker.isWarren(), Boolean::logicalAnd);
        if (!worker.isPresumedLost()) {
          reporting.add(queue);
        }
      }
    }
    consumed.clear();
    inDoubt.removeAll(reporting);
    inDoubt.stream().filter(this::mayHaveConsumers).forEach(consumed::add);
    inDoubt.clear();
  }

  private boolean mayHaveConsumers(String queue) {
    try {
      return keeps.broker().state() != Queues.State.UP
          || keeps.broker().queueStatus(queue).consumers() > 0;
    } catch (WarrenException e) {
      return !(e instanceof NoSuchQueueException);
    }
  }

  /** Never blocks. A queue without a reporting worker counts as stopped until the next refresh. */
  boolean contains(String queue) {
    if (keeps.paused().isPaused(queue)) {
      return true;
    }
    if (!hearsWorkers || reporting.contains(queue)) {
      return false;
    }
    inDoubt.add(queue);
    return !consumed.contains(queue);
  }

  /**
   * Returns whether the messages in a queue can be made void. Only Warren's workers ask the store
   * before a run; Celery's would run both the old message and the new one.
   */
  boolean canRecall(String queue) {
    return onlyWarren.getOrDefault(queue, false);
  }
}
