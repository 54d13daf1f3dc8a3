package dev.warren;

import java.time.Duration;
import java.util.Iterator;
import java.util.NoSuchElementException;
import java.util.Spliterator;
import java.util.Spliterators;
import java.util.concurrent.TimeoutException;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;
import org.jspecify.annotations.Nullable;

/**
 * Results in the order in which they become available to the reader. Python's {@code imap} and
 * {@code imap_unordered} return the equivalent.
 *
 * <p>Every input item gives one value or one exception, even if items travel in chunks. After an
 * exception, the iteration continues with the next item.
 *
 * <p>Close a stream that you do not read to its end. Closing stops the reading of the input and
 * cancels unfinished tasks. Only one thread may read a stream; any thread may call {@link #close}.
 *
 * @param <R> the results' type
 */
public interface ResultStream<R> extends Iterator<R>, AutoCloseable {

  /**
   * Returns whether there is another result, or an exception in place of one. Blocks until that is
   * known. If interrupted, returns true, and {@link #next} throws.
   */
  @Override
  boolean hasNext();

  /**
   * Waits for the next result and returns it.
   *
   * @return the value; null if the task returned none
   * @throws WarrenException if the item failed; the next call continues with the next item
   * @throws RuntimeException if reading the input threw this exception. It follows the results of
   *     all complete chunks and ends the stream; the items of an incomplete chunk are not submitted
   * @throws NoSuchElementException after the last result
   */
  @Override
  @Nullable R next();

  /**
   * Like {@link #next()}, with a timeout. After a {@link TimeoutException} the next call may
   * succeed.
   *
   * @param timeout longest wait; zero or negative does not wait
   * @throws TimeoutException if there is no result in time
   * @throws InterruptedException if interrupted while waiting
   */
  @Nullable R next(Duration timeout) throws TimeoutException, InterruptedException;

  /**
   * Returns the remaining results as a {@link Stream}, which throws at the first item that has
   * failed. Closing it closes this stream.
   */
  default Stream<@Nullable R> stream() {
    return StreamSupport.<@Nullable R>stream(
            Spliterators.spliteratorUnknownSize(this, Spliterator.ORDERED), false)
        .onClose(this::close);
  }

  /** Ends the stream. Closing twice has no effect. */
  @Override
  void close();
}
