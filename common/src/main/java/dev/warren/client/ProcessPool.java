package dev.warren.client;

import dev.warren.ResultStream;
import dev.warren.StreamOptions;
import dev.warren.TaskRef;
import dev.warren.concurrent.Threads;
import java.lang.ref.Cleaner;
import java.time.Duration;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The object through which a user holds a pool with its own processes. When this object becomes
 * unreachable, the pool is closed.
 *
 * <p>No internal object may refer to this object. The streams and executors of the pool do refer to
 * it, because they need the pool.
 */
final class ProcessPool extends QueuePool {

  private static final Logger log = LoggerFactory.getLogger(ProcessPool.class);
  private static final Cleaner CLEANER = Cleaner.create(Threads.named("warren-pool-cleaner"));

  ProcessPool(QueuePool pool) {
    super(pool);
    CLEANER.register(this, new Forgotten(pool));
  }

  /**
   * Closes a pool that became unreachable. Submitted tasks still finish, because their handles may
   * still be in use. That is no mistake: {@code warren.pool(4).map(…)} keeps no reference.
   */
  private record Forgotten(QueuePool pool) implements Runnable {
    @Override
    public void run() {
      if (pool.isRunning()) {
        log.debug(
            "the pool on '{}' was garbage-collected without close() or terminate(); it is closed,"
                + " and its worker processes end",
            pool.queueName());
        pool.close();
      }
    }
  }

  @Override
  public <R> ResultStream<R> imap(
      TaskRef<R> task, Iterable<? extends @Nullable Object> items, StreamOptions options) {
    return new Held<>(this, super.imap(task, items, options));
  }

  @Override
  public <R> ResultStream<R> imapUnordered(
      TaskRef<R> task, Iterable<? extends @Nullable Object> items, StreamOptions options) {
    return new Held<>(this, super.imapUnordered(task, items, options));
  }

  /**
   * A stream that keeps its pool reachable, because reading the stream makes it send more items.
   */
  private record Held<R>(ProcessPool pool, ResultStream<R> results) implements ResultStream<R> {

    @Override
    public boolean hasNext() {
      return results.hasNext();
    }

    @Override
    public @Nullable R next() {
      return results.next();
    }

    @Override
    public @Nullable R next(Duration timeout) throws TimeoutException, InterruptedException {
      return results.next(timeout);
    }

    @Override
    public void close() {
      results.close();
    }
  }
}
