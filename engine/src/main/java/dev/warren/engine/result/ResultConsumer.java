package dev.warren.engine.result;

import dev.warren.WarrenException;
import dev.warren.WarrenException.BrokerUnavailableException;
import dev.warren.concurrent.SerialScheduler;
import dev.warren.control.LostTaskDetector;
import dev.warren.engine.FailPoint;
import dev.warren.rabbit.reply.ReplyBatches;
import dev.warren.wire.codec.WireMessage;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Consumes results and searches for lost tasks. It starts as soon as the database provides the name
 * of the result queue, which may be later than the producer. Thread-safe.
 */
public final class ResultConsumer implements AutoCloseable {

  private static final Duration PAUSE = Duration.ofMillis(500);
  private static final Logger log = LoggerFactory.getLogger(ResultConsumer.class);

  private final ResultQueue queue;
  private final Function<String, ReplyBatches> consumer;
  private final Function<ReplyBatches, LostTaskDetector> search;
  private final SerialScheduler starter = new SerialScheduler("warren-results-start");
  private boolean closed; // guarded by this, as are the next two
  private volatile @Nullable ReplyBatches results;
  private @Nullable LostTaskDetector lost;

  /**
   * @param consumer creates the consumer of a queue
   * @param search creates the search for lost tasks
   */
  public ResultConsumer(
      ResultQueue queue,
      Function<String, ReplyBatches> consumer,
      Function<ReplyBatches, LostTaskDetector> search) {
    this.queue = queue;
    this.consumer = consumer;
    this.search = search;
  }

  /**
   * Starts, or retries in the background while the database is unavailable.
   *
   * @throws WarrenException if the broker refuses the queue
   */
  void start() {
    if (!started()) {
      starter.every(PAUSE, this::startLater);
    }
  }

  private void startLater() {
    try {
      if (started()) {
        starter.close();
      }
    } catch (WarrenException e) {
      log.error("Failed to consume results: {}", e.getMessage());
    }
  }

  private synchronized boolean started() {
    if (closed || lost != null) {
      return true;
    }
    String name = queue.nameIfKnown();
    if (name == null) {
      return false;
    }
    ReplyBatches fresh = results == null ? consumer.apply(name) : results;
    results = fresh;
    fresh.start();
    LostTaskDetector beside = search.apply(fresh);
    beside.start();
    lost = beside;
    return true;
  }

  /**
   * The number of engines that consume the store's replies; 0 before this one has started.
   *
   * @throws BrokerUnavailableException if the broker does not answer
   */
  public int consumers() {
    ReplyBatches known;
    synchronized (this) {
      known = results;
    }
    return known == null ? 0 : known.consumers();
  }

  /** Returns whether this is the queue that the engine consumes. Never blocks. */
  public boolean consumes(String name) {
    ReplyBatches known = results;
    return known != null && known.queue().equals(name);
  }

  /** Records replies to the queue that it {@link #consumes}, as {@link ReplyBatches#handle}. */
  public void record(List<WireMessage> replies) {
    Objects.requireNonNull(results).handle(replies);
    FailPoint.OWN_REPLY_COMMITTED.hit();
  }

  /** Hands back the replies that are not recorded, and takes no more until {@link #resume}. */
  public synchronized void pause() {
    if (results != null) {
      results.stop();
    }
  }

  /** Takes replies again. */
  public synchronized void resume() {
    if (results != null && !closed) {
      results.start();
    }
  }

  @Override
  public void close() {
    starter.close();
    synchronized (this) {
      closed = true;
      if (lost != null) {
        lost.close();
      }
      if (results != null) {
        results.close();
      }
    }
  }
}
