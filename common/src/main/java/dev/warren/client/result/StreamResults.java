package dev.warren.client.result;

import dev.warren.rabbit.connection.Deadline;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.NoSuchElementException;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;

/**
 * Queues the results of a stream for its reader. Any thread may add results; one thread at a time
 * reads.
 */
public final class StreamResults<R> {

  /**
   * The outcomes of a chunk. An entry without outcomes is the end of the stream, with an optional
   * exception.
   */
  private record Entry<R>(
      @Nullable CompletableFuture<List<ItemOutcome<R>>> outcomes, @Nullable RuntimeException end) {}

  /** In the order of the items. For an unordered stream, in the order in which the chunks end. */
  private final BlockingQueue<Entry<R>> entries = new LinkedBlockingQueue<>();

  private final Runnable whenChunkTaken;
  private volatile boolean closed;

  // Only the reader uses these.
  private @Nullable Entry<R> current;
  private Iterator<ItemOutcome<R>> outcomes = Collections.emptyIterator();
  private @Nullable RuntimeException lastException;
  private boolean atEnd;

  /**
   * @param whenChunkTaken called when the reader has taken the last result of a chunk
   */
  public StreamResults(Runnable whenChunkTaken) {
    this.whenChunkTaken = whenChunkTaken;
  }

  /** Adds the outcomes of a chunk. The future may complete later. */
  public void add(CompletableFuture<List<ItemOutcome<R>>> outcomes) {
    entries.add(new Entry<>(outcomes, null));
  }

  /**
   * Adds the end of the stream.
   *
   * @param why thrown to the reader after the last result; null for a normal end
   */
  public void end(@Nullable RuntimeException why) {
    entries.add(new Entry<>(null, why));
  }

  /** Ends the stream for the reader, without the remaining results. */
  public void close() {
    closed = true;
  }

  /**
   * Waits for the next result and returns it.
   *
   * @param nanos longest wait; {@link Long#MAX_VALUE} waits without a limit
   * @throws NoSuchElementException at the end of the stream
   */
  public @Nullable R next(long nanos) throws TimeoutException, InterruptedException {
    if (!await(nanos)) {
      throw new NoSuchElementException("the stream has ended");
    }
    RuntimeException last = lastException;
    if (last != null) {
      lastException = null;
      throw last;
    }
    ItemOutcome<R> outcome = outcomes.next();
    if (!outcomes.hasNext()) {
      whenChunkTaken.run();
    }
    if (outcome.failure() != null) {
      throw FutureResult.askedForHere(outcome.failure());
    }
    return outcome.value();
  }

  /** Waits until there is a result or a final exception. Returns false at the end of the stream. */
  public boolean await(long nanos) throws InterruptedException, TimeoutException {
    Deadline deadline = Deadline.inNanos(nanos);
    while (!outcomes.hasNext() && lastException == null) {
      if (atEnd || closed) {
        return false;
      }
      Entry<R> entry = current;
      if (entry == null) {
        entry = entries.poll(deadline.leftNanos(), TimeUnit.NANOSECONDS);
      }
      if (entry == null) {
        throw new TimeoutException("no result in time; a later call may have one");
      }
      current = entry; // kept for the next call, in case this one times out
      take(entry, deadline.leftNanos());
      current = null;
    }
    return true;
  }

  private void take(Entry<R> entry, long nanos) throws InterruptedException, TimeoutException {
    if (entry.outcomes() == null) {
      atEnd = true;
      lastException = entry.end();
      return;
    }
    try {
      outcomes = entry.outcomes().get(nanos, TimeUnit.NANOSECONDS).iterator();
    } catch (ExecutionException e) {
      throw new IllegalStateException("the future of an outcome never fails", e);
    } catch (TimeoutException e) {
      throw new TimeoutException("no result in time; a later call may have one");
    }
  }
}
