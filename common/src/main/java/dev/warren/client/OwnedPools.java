package dev.warren.client;

import dev.warren.rabbit.Broker;
import dev.warren.rabbit.connection.ErrorText;
import dev.warren.rabbit.connection.Topology;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The pools of a client that have their own processes, and the queues of these. Thread-safe. */
final class OwnedPools {

  private static final Logger log = LoggerFactory.getLogger(OwnedPools.class);

  /**
   * How often the queue of a pool is redeclared, which postpones its expiry. Well below {@link
   * Topology#POOL_QUEUE_EXPIRY}, because such a pool may have no process for a long time.
   */
  private static final long LEASE_MINUTES = 5;

  private static final Duration KILL_TIMEOUT = Duration.ofSeconds(5);

  private final Broker broker;
  private final ScheduledExecutorService timer;

  /** Until all processes of a pool have ended. */
  private final Set<RabbitWorkerPool> pools = ConcurrentHashMap.newKeySet();

  /** The jobs that keep the queues from expiring, by queue. */
  private final ConcurrentMap<String, ScheduledFuture<?>> leases = new ConcurrentHashMap<>();

  OwnedPools(Broker broker, ScheduledExecutorService timer) {
    this.broker = broker;
    this.timer = timer;
  }

  /** Declares the queue of a new pool, and keeps it. */
  void open(RabbitWorkerPool pool) {
    pools.add(pool);
    String queue = pool.queueName();
    broker.declare(queue);
    leases.put(
        queue,
        timer.scheduleWithFixedDelay(
            () -> broker.redeclare(queue), LEASE_MINUTES, LEASE_MINUTES, TimeUnit.MINUTES));
  }

  /** Deletes the queue of a pool after the pool's processes have ended. */
  void discard(RabbitWorkerPool pool) {
    pools.remove(pool);
    ScheduledFuture<?> lease = leases.remove(pool.queueName());
    if (lease != null) {
      lease.cancel(false);
    }
    try {
      broker.delete(pool.queueName());
    } catch (IOException | TimeoutException | RuntimeException e) {
      log.debug(
          "Failed to delete queue {}; it expires by itself: {}", pool.queueName(), ErrorText.of(e));
    }
  }

  /** Terminates all pools, and waits for the end of their processes. */
  void endAll() {
    List<RabbitWorkerPool> all = List.copyOf(pools);
    all.forEach(RabbitWorkerPool::terminate);
    try {
      for (RabbitWorkerPool pool : all) {
        pool.awaitGone(KILL_TIMEOUT);
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}
