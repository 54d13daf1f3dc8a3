package dev.warren.client.submit;

import dev.warren.ResultStream;
import dev.warren.StreamOptions;
import dev.warren.WarrenException;
import dev.warren.WarrenException.PoolClosedException;
import dev.warren.client.result.ItemOutcome;
import dev.warren.client.result.Revoker;
import dev.warren.client.result.StreamResults;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/**
 * One {@code imap}. A feeder reads the input and sends chunks; the reader takes their results.
 *
 * <ul>
 *   <li>S1: The feeder reads the input for a chunk only when the buffer has a free place. The place
 *       is free again when the reader has taken the chunk's last result.
 *   <li>S2: The reader gets every sent chunk once, and then an end. If the stream is closed or its
 *       pool terminated, it gets the end at once.
 * </ul>
 */
public final class RabbitResultStream<R> implements ResultStream<R> {

  /** Practically no bound, and far below the maximum of a semaphore. */
  private static final int UNBOUNDED = Integer.MAX_VALUE / 4;

  private final Iterable<? extends @Nullable Object> input;
  private final StreamOptions options;
  private final boolean ordered;
  private final StreamSender<R> sender;
  private final Revoker revoker;
  private final Semaphore places;

  /** The free places, less the one that the feeder waits for. */
  private final AtomicLong credit;

  private final StreamResults<R> results;

  /** Chunks that have not ended, plus one while the input is read. */
  private final AtomicLong open = new AtomicLong(1);

  /** Whether the input still counts among {@link #open}. */
  private final AtomicBoolean feeding = new AtomicBoolean(true);

  private final CompletableFuture<Void> done = new CompletableFuture<>();

  // guarded by this
  private boolean stopped;
  private @Nullable RuntimeException end;
  private @Nullable Thread reading; // the feeder, while it runs the user's iterator

  public RabbitResultStream(
      ChunkSender<R> sender,
      Iterable<? extends @Nullable Object> input,
      StreamOptions options,
      boolean ordered,
      Executor feeders,
      Revoker revoker) {
    this.sender = new StreamSender<>(sender, feeders);
    this.input = input;
    this.options = options;
    this.ordered = ordered;
    this.revoker = revoker;
    this.places = new Semaphore(Math.min(UNBOUNDED, options.bufferSize()));
    this.credit = new AtomicLong(places.availablePermits());
    this.results = new StreamResults<>(() -> free(1));
  }

  /**
   * Returns a future that completes when all chunks have ended and the input is no longer read, or
   * when {@link #abort} was called.
   */
  public CompletableFuture<Void> done() {
    return done;
  }

  // --- the feeder --------------------------------------------------------------------------------

  /** Reads the input until its end or until a stop. Blocks while the buffer is full. */
  public void feed() {
    try {
      Iterator<? extends @Nullable Object> items = iterator();
      List<@Nullable Object> chunk;
      do {
        credit.decrementAndGet();
        places.acquire();
        chunk = read(items);
        if (!chunk.isEmpty()) {
          send(chunk);
        }
      } while (!chunk.isEmpty());
    } catch (InterruptedException e) {
      stop(new WarrenException("interrupted while the input of a stream was read", e));
    } catch (RuntimeException e) { // the user's iterator; an incomplete chunk is dropped with it
      stop(e);
    } catch (Throwable e) {
      stop(new WarrenException("the input of a stream failed: " + e, e));
    } finally {
      readingEnded();
    }
  }

  private void free(int more) {
    credit.addAndGet(more);
    places.release(more);
  }

  /** Whether more of the input will be sent, although the reader takes no result. */
  public boolean isFeeding() {
    return feeding.get() && credit.get() >= 0;
  }

  private Iterator<? extends @Nullable Object> iterator() {
    if (!beginReading()) {
      return Collections.emptyIterator();
    }
    try {
      return input.iterator();
    } finally {
      endReading();
    }
  }

  /** Returns the next items; empty at the end or after a stop. */
  private List<@Nullable Object> read(Iterator<? extends @Nullable Object> items) {
    List<@Nullable Object> chunk = new ArrayList<>();
    if (!beginReading()) {
      return chunk;
    }
    try {
      while (chunk.size() < options.chunkSize() && items.hasNext()) {
        chunk.add(items.next());
      }
    } finally {
      endReading();
    }
    return isStopped() ? List.of() : chunk;
  }

  private void send(List<@Nullable Object> chunk) throws InterruptedException {
    open.incrementAndGet();
    try {
      CompletableFuture<List<ItemOutcome<R>>> ending = sender.send(chunk);
      if (ordered) {
        results.add(ending);
      }
      ending.whenComplete(
          (all, failure) -> {
            if (!ordered) {
              results.add(ending);
            }
            countDown();
          });
    } catch (InterruptedException | RuntimeException | Error e) {
      countDown();
      throw e;
    }
  }

  private void readingEnded() {
    if (feeding.compareAndSet(true, false)) {
      countDown();
    }
  }

  private void countDown() {
    if (open.decrementAndGet() == 0) {
      results.end(end());
      done.complete(null);
    }
  }

  private synchronized boolean beginReading() {
    if (!stopped) {
      reading = Thread.currentThread();
    }
    return !stopped;
  }

  private synchronized void endReading() {
    reading = null;
    if (stopped) {
      Thread.interrupted(); // the interrupt was for the user's iterator
    }
  }

  private synchronized boolean isStopped() {
    return stopped;
  }

  private synchronized @Nullable RuntimeException end() {
    return end;
  }

  // --- from other threads ------------------------------------------------------------------------

  /**
   * Handles the closing of the pool.
   *
   * <p>The rest of a collection is still sent, without waiting for the reader. The results can
   * therefore be read after {@code close} and {@code join}. Other input may be endless, and is no
   * longer read.
   */
  public void poolClosed() {
    if (input instanceof Collection<?>) {
      free(UNBOUNDED);
    } else {
      stop(
          new PoolClosedException(
              "the pool was closed while the input of a stream was still being read"));
    }
  }

  /**
   * Stops reading the input. The first call decides how the stream ends.
   *
   * @param why thrown to the reader after the last result; null for a normal end
   */
  void stop(@Nullable RuntimeException why) {
    synchronized (this) {
      if (stopped) {
        return;
      }
      stopped = true;
      end = why;
      if (reading != null && reading != Thread.currentThread()) {
        reading.interrupt();
      }
    }
    free(1); // for a feeder that waits for a free place
  }

  /**
   * Stops, and ends the stream for its reader at once, even if the feeder never ran or is stuck in
   * the user's iterator.
   *
   * @param why as for {@link #stop}
   */
  public void abort(@Nullable RuntimeException why) {
    stop(why);
    results.end(why);
    readingEnded();
  }

  @Override
  public void close() {
    results.close();
    abort(null);
    List<String> givenUp = sender.giveUp();
    if (!givenUp.isEmpty()) {
      revoker.revoke(givenUp);
    }
  }

  // --- the reader --------------------------------------------------------------------------------

  @Override
  public boolean hasNext() {
    try {
      return results.await(Long.MAX_VALUE);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return true; // next() throws
    } catch (TimeoutException e) {
      throw new IllegalStateException("292 years have passed", e);
    }
  }

  @Override
  public @Nullable R next() {
    try {
      return results.next(Long.MAX_VALUE);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new WarrenException("interrupted while waiting for the next result", e);
    } catch (TimeoutException e) {
      throw new IllegalStateException("292 years have passed", e);
    }
  }

  @Override
  public @Nullable R next(Duration timeout) throws TimeoutException, InterruptedException {
    return results.next(Math.max(0, TimeUnit.NANOSECONDS.convert(timeout)));
  }
}
