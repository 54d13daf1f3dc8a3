package dev.warren.client;

import dev.warren.logging.ErrorText;
import dev.warren.rabbit.Broker;
import java.io.IOException;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The queue on the broker that belongs to a pool with its own processes. Thread-safe. */
final class PoolQueue {
  private static final Logger log = LoggerFactory.getLogger(PoolQueue.class);

  /**
   * How often the queue is redeclared, which postpones its expiry. Well below {@link
   * Topology#POOL_QUEUE_EXPIRY}, because such a pool may have no process for a long time.
   */
  private static final long LEASE_MINUTES = 5;

  private final Broker broker;
  private final String name;
  private volatile @Nullable Future<?> lease;

  PoolQueue(Broker broker, String name) {
    this.broker = broker;
    this.name = name;
  }

  /** Declares the queue, and keeps it. */
  void open(ScheduledExecutorService timer) {
    broker.declare(name);
    lease =
        timer.scheduleWithFixedDelay(
            () -> {
              var _ = broker.redeclare(name);
            },
            LEASE_MINUTES,
            LEASE_MINUTES,
            TimeUnit.MINUTES);
  }

  void delete() {
    Future<?> held = lease;
    if (held != null) {
      held.cancel(false);
    }
    try {
      broker.delete(name);
    } catch (IOException | TimeoutException | RuntimeException e) {
      log.debug("Failed to delete queue {}; it expires by itself: {}", name, ErrorText.of(e));
    }
  }
}
