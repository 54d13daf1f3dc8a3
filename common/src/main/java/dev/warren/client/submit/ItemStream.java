package dev.warren.client.submit;

import dev.warren.ResultStream;
import dev.warren.StreamOptions;
import dev.warren.TaskRef;
import dev.warren.WarrenException;
import dev.warren.WarrenException.PoolClosedException;
import dev.warren.WarrenException.TaskRevokedException;
import dev.warren.client.result.StreamResults;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * One {@code imap}. A feeder reads the input into a {@link ChunkSender}; the reader takes the
 * results from {@link StreamResults}.
 */
public final class ItemStream<R> implements ResultStream<R> {
  /** So many items of a collection pass to the sender together. */
  private static final int MAX_READ_AT_ONCE = 1_024;

  private final Iterable<? extends @Nullable Object> input;
  private final UnaryOperator<@Nullable Object> copy;
  private final int chunkSize;
  private final StreamResults<R> results;
  private final ChunkSender sender;
  private final CompletableFuture<Void> done = new CompletableFuture<>();

  private boolean isStopped; // guarded by this
  private @Nullable Thread reading; // guarded by this; the feeder, while it runs the user's code

  /**
   * @param input if it is a collection, one that the caller cannot change
   */
  public ItemStream(
      PoolTasks tasks,
      TaskRef<R> task,
      Iterable<? extends @Nullable Object> input,
      StreamOptions options,
      boolean isOrdered) {
    this.input = input;
    Snapshots snapshots = tasks.snapshots();
    this.copy =
        input instanceof Collection<?> ? item -> item : item -> snapshots.ofItem(task, false, item);
    this.chunkSize = options.chunkSize();
    this.results =
        new StreamResults<>(
            tasks.queueName(),
            isOrdered,
            (long) chunkSize * options.bufferSize(),
            this::sendMore,
            this::completeIfOver);
    this.sender = ChunkSender.ofStream(tasks, task, chunkSize, results);
  }

  /** Returns a future that completes when all items have ended, or the stream was aborted. */
  public CompletableFuture<Void> done() {
    return done;
  }

  /** Returns how many of the items that were read have not ended. */
  public long unfinished() {
    return results.unfinished();
  }

  /** Returns whether more tasks are about to be sent, although the reader takes no result. */
  public boolean isSending() {
    return results.hasRoom(chunkSize) || sender.isSending();
  }

  // --- the feeder --------------------------------------------------------------------------------

  /** Reads the input until its end or until a stop. Blocks while the buffer is full. */
  public void feed() {
    try {
      Iterator<? extends @Nullable Object> items =
          interruptibly(input::iterator, Collections.emptyIterator());
      for (int room; (room = results.awaitRoom(chunkSize)) > 0; ) {
        // Any other input may block, and the items before that must not wait.
        boolean isAtHand = chunkSize == 1 && input instanceof Collection<?>;
        int count = isAtHand ? Math.min(room, MAX_READ_AT_ONCE) : chunkSize;
        if (!pass(items, count)) {
          break;
        }
      }
      stop(null);
    } catch (InterruptedException e) {
      stop(new WarrenException("interrupted while the input of a stream was read", e));
    } catch (RuntimeException e) { // the user's iterator
      stop(e);
    } catch (Throwable e) {
      stop(new WarrenException("the input of a stream failed: " + e, e));
    }
  }

  /** Passes items on, and returns whether the input may have more. */
  private boolean pass(Iterator<? extends @Nullable Object> items, int count) {
    List<@Nullable Object> read = new ArrayList<>();
    boolean hasFailed = true;
    try {
      boolean isFull =
          interruptibly(
              () -> {
                while (read.size() < count && items.hasNext()) {
                  read.add(copy.apply(items.next()));
                }
                return read.size() == count;
              },
              false);
      hasFailed = false;
      return isFull;
    } finally {
      // As in Python, a failure of the input drops the incomplete chunk.
      if (!read.isEmpty() && (!hasFailed || chunkSize == 1) && results.expect(read.size())) {
        sender.add(read);
      }
    }
  }

  /** Runs the user's code, which a stop interrupts. */
  private <T> T interruptibly(Supplier<T> code, T ifStopped) {
    synchronized (this) {
      if (isStopped) {
        return ifStopped;
      }
      reading = Thread.currentThread();
    }
    try {
      return code.get();
    } finally {
      synchronized (this) {
        reading = null;
        if (isStopped) {
          Thread.interrupted(); // the interrupt was for the user's code
        }
      }
    }
  }

  // --- from other threads ------------------------------------------------------------------------

  private void sendMore() {
    sender.resume();
  }

  private void completeIfOver() {
    if (results.isComplete()) {
      done.complete(null);
    }
  }

  /**
   * Handles the closing of the pool.
   *
   * <p>The rest of a collection is still sent, without waiting for the reader. The results can
   * therefore be read after {@code close} and {@code join}. Other input may be endless, and is no
   * longer read.
   */
  public void poolClosed() {
    if (input instanceof Collection<?>) {
      results.unbound();
    } else {
      stop(
          new PoolClosedException(
              "the pool was closed while the input of a stream was still being read"));
    }
  }

  /** Stops reading the input, as {@link StreamResults#endInput}. */
  private void stop(@Nullable RuntimeException why) {
    results.endInput(why);
    synchronized (this) {
      if (!isStopped && reading != null) {
        reading.interrupt();
      }
      isStopped = true;
    }
    completeIfOver();
  }

  /** Ends the stream for its reader at once, even if the feeder is stuck in the user's code. */
  public void abort(WarrenException why) {
    results.abort(why);
    stop(why);
    sender.cancel(why);
  }

  @Override
  public void close() {
    results.close();
    abort(new TaskRevokedException("of a stream", "its stream was closed"));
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
