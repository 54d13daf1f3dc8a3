package dev.warren.rabbit.publish;

import dev.warren.QueueSettings;
import dev.warren.concurrent.Threads;
import dev.warren.logging.ErrorText;
import java.time.Duration;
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
 * Finds out what a negative acknowledgement by a task queue means. The broker sends one if the
 * queue is full, and also if the queue's process or node ended with the message. In the second case
 * the message may be in the queue.
 *
 * <p>So this class counts the waiting messages. The queue is full if they are at least half of its
 * bound, because workers may have taken some since. If the bound is unknown here, one waiting
 * message is enough. A queue that is configured without a bound is never full.
 *
 * <p>All callers share a result for {@link #BELIEVED}. So the messages of a full queue under load
 * are counted once a second. Thread-safe; never blocks its callers.
 */
public final class QueueFullCheck implements AutoCloseable {

  /** Counts the messages that wait in a queue; -1 if the number is unknown. Blocks. */
  public interface Counter {
    int ready(String queue) throws Exception;
  }

  static final Duration BELIEVED = Duration.ofSeconds(1);

  private static final Logger log = LoggerFactory.getLogger(QueueFullCheck.class);

  private final Counter counter;
  private final LongSupplier nanos;
  private final ExecutorService thread =
      Executors.newSingleThreadExecutor(Threads.named("warren-fullness"));

  /** The last verdict on each queue, for as long as it is valid. */
  private final ConcurrentMap<String, Verdict> verdicts = new ConcurrentHashMap<>();

  private record Verdict(long since, CompletableFuture<PublishOutcome> outcome) {
    boolean isBelieved(long now) {
      return !outcome.isDone() || now - since < BELIEVED.toNanos();
    }
  }

  /**
   * @param nanos as {@link System#nanoTime}
   */
  public QueueFullCheck(Counter counter, LongSupplier nanos) {
    this.counter = counter;
    this.nanos = nanos;
  }

  /** Completes soon with FULL or UNKNOWN; never fails. */
  public CompletableFuture<PublishOutcome> judge(String queue, QueueSettings settings) {
    if (settings.maxLength() != null && !settings.isBounded()) {
      return CompletableFuture.completedFuture(PublishOutcome.UNKNOWN);
    }
    long now = nanos.getAsLong();
    verdicts.values().removeIf(last -> !last.isBelieved(now)); // each pool has a queue of its own
    return verdicts.computeIfAbsent(queue, name -> ask(name, settings, now)).outcome();
  }

  /** The number of queues with a verdict. */
  int verdicts() {
    return verdicts.size();
  }

  private Verdict ask(String queue, QueueSettings settings, long now) {
    CompletableFuture<PublishOutcome> outcome = new CompletableFuture<>();
    try {
      thread.execute(() -> outcome.complete(check(queue, settings)));
    } catch (RejectedExecutionException e) {
      outcome.complete(PublishOutcome.UNKNOWN);
    }
    return new Verdict(now, outcome);
  }

  private PublishOutcome check(String queue, QueueSettings settings) {
    try {
      int ready = counter.ready(queue);
      Integer bound = settings.isBounded() ? settings.maxLength() : null;
      int least = bound == null ? 1 : Math.max(1, bound / 2);
      if (ready >= least) {
        return PublishOutcome.FULL;
      }
      log.warn(
          "queue '{}' rejected a task, but is not full: {} wait in it; whether it has the task"
              + " is unknown",
          queue,
          ready);
    } catch (Throwable e) {
      log.warn(
          "queue '{}' rejected a task, and does not report its length ({}); whether it"
              + " has the task is unknown",
          queue,
          ErrorText.of(e));
    }
    return PublishOutcome.UNKNOWN;
  }

  @Override
  public void close() {
    thread.shutdownNow();
  }
}
