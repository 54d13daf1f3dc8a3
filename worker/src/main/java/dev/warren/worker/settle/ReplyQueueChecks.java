package dev.warren.worker.settle;

import dev.warren.collection.BoundedMaps;
import dev.warren.concurrent.Threads;
import dev.warren.rabbit.connection.QueueState;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Checks the state of a reply queue after a reply was unroutable: either the queue and its caller
 * are gone, or its node is down. RabbitMQ before 4.0 returns a message in both cases. Thread-safe;
 * never blocks its callers. A separate thread asks the broker, with one request at a time per
 * queue. The answer that a queue is gone is cached for {@link #BELIEVED}.
 */
final class ReplyQueueChecks implements AutoCloseable {

  /** Asks the broker, and waits for the answer. */
  interface Check {
    QueueState at(String queue) throws Exception;
  }

  static final Duration BELIEVED = Duration.ofSeconds(5);

  private static final int MOST_BELIEVED = 1_000;
  private static final Logger log = LoggerFactory.getLogger(ReplyQueueChecks.class);

  private final Check check;
  private final LongSupplier nanos;
  private final ExecutorService thread =
      Executors.newSingleThreadExecutor(Threads.named("warren-reply-checks"));
  private final ConcurrentMap<String, CompletableFuture<QueueState>> underWay =
      new ConcurrentHashMap<>();
  private final Map<String, Long> goneAt = // guarded by itself
      BoundedMaps.fifo(MOST_BELIEVED);

  /**
   * @param nanos as {@link System#nanoTime}
   */
  ReplyQueueChecks(Check check, LongSupplier nanos) {
    this.check = check;
    this.nanos = nanos;
  }

  /** Returns the state of a queue; completes exceptionally if the broker does not answer. */
  CompletableFuture<QueueState> check(String queue) {
    if (isKnownGone(queue)) {
      return CompletableFuture.completedFuture(QueueState.GONE);
    }
    CompletableFuture<QueueState> fresh = new CompletableFuture<>();
    CompletableFuture<QueueState> other = underWay.putIfAbsent(queue, fresh);
    if (other != null) {
      return other;
    }
    try {
      thread.execute(() -> ask(queue, fresh));
    } catch (RejectedExecutionException e) {
      underWay.remove(queue);
      fresh.completeExceptionally(e);
    }
    return fresh;
  }

  private boolean isKnownGone(String queue) {
    synchronized (goneAt) {
      Long at = goneAt.get(queue);
      return at != null && nanos.getAsLong() - at < BELIEVED.toNanos();
    }
  }

  private void ask(String queue, CompletableFuture<QueueState> answer) {
    try {
      QueueState found = check.at(queue);
      // A broker that hides queues returns a message only if its queue is gone.
      QueueState state = found == QueueState.HIDDEN ? QueueState.GONE : found;
      if (state == QueueState.GONE) {
        log.info("reply queue '{}' is gone, and so is its client; dropping its replies", queue);
        synchronized (goneAt) {
          goneAt.remove(queue); // the newest entry is dropped last
          goneAt.put(queue, nanos.getAsLong());
        }
      }
      underWay.remove(queue);
      answer.complete(state);
    } catch (Throwable e) {
      log.debug("Failed to check reply queue '{}'", queue, e);
      underWay.remove(queue);
      answer.completeExceptionally(e);
    }
  }

  @Override
  public void close() {
    thread.shutdownNow();
  }
}
