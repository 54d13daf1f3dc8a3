package dev.warren.client.submit;

import dev.warren.concurrent.Threads;
import dev.warren.logging.OncePerMinute;
import dev.warren.rabbit.inprocess.InProcessBroker;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ScheduledExecutorService;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Warns of tasks that wait in a broker in this process while no worker consumes their queue. On
 * RabbitMQ a worker may come from elsewhere; here none can. Thread-safe; never blocks.
 */
public final class UnservedQueues {

  private static final Logger log = LoggerFactory.getLogger(UnservedQueues.class);

  /** A worker of this process may still be starting. */
  private static final long PATIENCE_MILLIS = 3_000;

  private final @Nullable InProcessBroker broker;
  private final ScheduledExecutorService timer;
  private final Set<String> watched = ConcurrentHashMap.newKeySet();
  private final OncePerMinute warnings = new OncePerMinute();

  /**
   * @param broker null for RabbitMQ
   */
  public UnservedQueues(@Nullable InProcessBroker broker, ScheduledExecutorService timer) {
    this.broker = broker;
    this.timer = timer;
  }

  /** Looks at a queue some seconds after a task was sent to it. */
  public void watch(String queue) {
    if (broker != null && watched.add(queue)) {
      Threads.later(timer, PATIENCE_MILLIS, () -> check(broker, queue));
    }
  }

  private void check(InProcessBroker in, String queue) {
    watched.remove(queue);
    boolean isUnserved =
        in.queues(queue::equals).stream()
            .anyMatch(it -> it.ready() > 0 && it.consumers() == 0 && it.unacknowledged() == 0);
    if (isUnserved && warnings.tryAcquire(queue)) {
      log.warn(
          "Tasks wait in queue '{}', which no worker of this process consumes, and no other process can reach it. Give this process a worker for the queue (Warren.local(tasks), or warren.worker.queues in Spring), resume the queue if it is paused, or use RabbitMQ",
          queue);
    }
  }
}
