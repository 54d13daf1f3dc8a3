package dev.warren.worker.job;

import dev.warren.worker.ConsumedQueue;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/**
 * The task queues of a worker, their weights, and which are paused. Only its {@link Source} changes
 * them. Thread-safe; never blocks.
 */
public final class WorkerQueues {

  private static final int MOST_AHEAD = 9;

  /** One running task, plus Celery's default {@code worker_prefetch_multiplier}. */
  private static final int CELERYS_PREFETCH = 1 + 4;

  private final Map<String, ConsumedQueue> queues = new LinkedHashMap<>(); // guarded by this
  private final Set<String> paused = new LinkedHashSet<>(); // guarded by this; of any name

  public WorkerQueues(List<ConsumedQueue> queues) {
    queues.forEach(this::add);
  }

  /** The queues with their weights, including paused ones. */
  public synchronized List<ConsumedQueue> all() {
    return List.copyOf(queues.values());
  }

  /** The queues that this worker would consume if they were not paused. */
  public synchronized List<String> paused() {
    return queues.keySet().stream().filter(paused::contains).toList();
  }

  /** Returns the names of the queues that are not paused. */
  public synchronized List<String> served() {
    return queues.keySet().stream().filter(this::isServed).toList();
  }

  /** Returns whether the worker has a queue, and it is not paused. */
  public synchronized boolean isServed(String queue) {
    return queues.containsKey(queue) && !paused.contains(queue);
  }

  public synchronized boolean contains(String queue) {
    return queues.containsKey(queue);
  }

  public synchronized void add(ConsumedQueue queue) {
    queues.put(queue.name(), queue);
  }

  /** Returns false if the worker does not have the queue. */
  public synchronized boolean remove(String queue) {
    return queues.remove(queue) != null;
  }

  public synchronized boolean isPaused(String queue) {
    return paused.contains(queue);
  }

  public synchronized void pause(String queue) {
    paused.add(queue);
  }

  public synchronized void resume(String queue) {
    paused.remove(queue);
  }

  /**
   * The prefetch for each slot. With a single queue, a slot never gets a second new task. With
   * several queues, the next tasks must be there when a slot becomes free, although earlier ones
   * are not settled yet. Queues with a higher weight get a higher prefetch.
   *
   * <p>For a queue that Celery declared, the prefetch is Celery's. The broker silently drops a task
   * that expires there, so the caller gets a reply only if a worker holds the task.
   */
  public synchronized int prefetch(String queue, boolean isShared) {
    if (isShared) {
      return CELERYS_PREFETCH;
    }
    int weight = Objects.requireNonNull(queues.get(queue)).weight();
    int lowest = queues.values().stream().mapToInt(ConsumedQueue::weight).min().orElse(1);
    return queues.size() == 1 ? 1 : 1 + Math.min(weight / lowest, MOST_AHEAD);
  }
}
