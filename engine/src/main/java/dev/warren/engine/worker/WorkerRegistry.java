package dev.warren.engine.worker;

import dev.warren.collection.BoundedMaps;
import dev.warren.engine.worker.KnownWorker.Status;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.LongSupplier;
import tools.jackson.databind.node.ObjectNode;

/**
 * The workers that this producer has heard of, Warren's and Celery's. Each producer keeps its own
 * registry in memory. Thread-safe; never blocks.
 *
 * <ul>
 *   <li>R1: At most {@value #MOST} workers are known. Beyond that, the registry forgets the one
 *       that has been silent for the longest time.
 *   <li>R2: A worker that has ended is forgotten after {@link #FORGOTTEN}.
 * </ul>
 */
public final class WorkerRegistry {

  static final int MOST = 10_000;
  static final Duration FORGOTTEN = Duration.ofHours(1);
  private static final Duration LOST = Duration.ofMinutes(10);
  private static final Duration LATE = Duration.ofSeconds(4);
  private static final double NANOS = 1e9;

  private final CeleryWorkers celery;
  private final Throughput throughput;
  private final LongSupplier nanoTime;

  /** By name, in the order of their last events. Guarded by this. */
  private final Map<String, Heard> workers = BoundedMaps.fifo(MOST);

  /** An event, when it came, and the worker's rates by queue. */
  private record Heard(WorkerEvent event, long at, Map<String, ServiceRate> rates) {
    ServiceRate rate(String queue) {
      return rates.getOrDefault(queue, ServiceRate.UNKNOWN);
    }
  }

  /**
   * An empty registry.
   *
   * @param celery completes the events of Celery's workers
   * @param throughput receives what workers have finished
   * @param nanoTime a clock that behaves like {@link System#nanoTime}
   */
  public WorkerRegistry(CeleryWorkers celery, Throughput throughput, LongSupplier nanoTime) {
    this.celery = celery;
    this.throughput = throughput;
    this.nanoTime = nanoTime;
  }

  /** Records an event. */
  public synchronized void add(WorkerEvent event) {
    long now = nanoTime.getAsLong();
    Heard last = workers.remove(event.worker()); // to the end of the order
    WorkerEvent before = last == null ? null : last.event;
    double seconds = last == null ? 0 : (now - last.at) / NANOS;
    WorkerEvent complete = event.isWarren() ? event : celery.complete(event, before, seconds);
    Map<String, ServiceRate> rates = new HashMap<>();
    for (Map.Entry<String, QueueShare> share : complete.queues().entrySet()) {
      String queue = share.getKey();
      QueueShare earlier = before == null ? null : before.queues().get(queue);
      throughput.add(queue, earlier, share.getValue());
      if (last != null && earlier != null && !hasRestarted(earlier, share.getValue())) {
        ServiceRate rate = last.rate(queue);
        boolean wasSilent = status(last, now) != Status.ONLINE;
        rates.put(queue, wasSilent ? rate : rate.plus(earlier, share.getValue(), seconds));
      }
    }
    workers.put(event.worker(), new Heard(complete, now, rates));
  }

  /** Records that the worker of an event has ended, unless it has been heard of since. */
  public synchronized void end(WorkerEvent last) {
    Heard heard = workers.get(last.worker());
    if (heard != null && heard.event.equals(last)) {
      ObjectNode fields = (ObjectNode) last.fields().deepCopy();
      add(
          new WorkerEvent(
              last.worker(),
              fields.put("type", "worker-offline"),
              last.queues(),
              last.slots(),
              last.clockSkew()));
    }
  }

  private static boolean hasRestarted(QueueShare before, QueueShare now) {
    return now.finished() < before.finished();
  }

  /** How many attempts of a queue a worker ends per second while it has some; 0 if not known. */
  public synchronized double serviceRate(String worker, String queue) {
    Heard heard = workers.get(worker);
    return heard == null ? 0 : heard.rate(queue).perSecond();
  }

  /** Forgets all workers. */
  public synchronized void clear() {
    workers.clear();
  }

  /** All known workers, by name. */
  public synchronized List<KnownWorker> all() {
    long now = nanoTime.getAsLong();
    workers
        .values()
        .removeIf(
            heard -> status(heard, now) == Status.OFFLINE && now - heard.at >= FORGOTTEN.toNanos());
    return workers.values().stream()
        .map(heard -> known(heard, now))
        .sorted(Comparator.comparing(KnownWorker::name))
        .toList();
  }

  /** The workers that may still run tasks, by name. */
  public List<KnownWorker> live() {
    return all().stream().filter(KnownWorker::isLive).toList();
  }

  /** Returns the workers whose heartbeats arrive in time. */
  public List<KnownWorker> online() {
    return all().stream().filter(KnownWorker::isOnline).toList();
  }

  /** A worker by its name. */
  public synchronized Optional<KnownWorker> find(String name) {
    return Optional.ofNullable(workers.get(name)).map(heard -> known(heard, nanoTime.getAsLong()));
  }

  private static KnownWorker known(Heard heard, long now) {
    return new KnownWorker(heard.event, status(heard, now), Duration.ofNanos(now - heard.at));
  }

  private static Status status(Heard heard, long now) {
    long silence = now - heard.at;
    if (heard.event.isEnd() || silence >= LOST.toNanos()) {
      return Status.OFFLINE;
    }
    double late = 2 * heard.event.frequency() * NANOS + LATE.toNanos();
    return silence > late ? Status.SILENT : Status.ONLINE;
  }
}
