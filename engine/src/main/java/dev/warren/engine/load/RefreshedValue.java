package dev.warren.engine.load;

import dev.warren.concurrent.Threads;
import dev.warren.engine.db.StoreUnavailableException;
import dev.warren.time.Deadline;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A value that one thread reads from a slow source. Thread-safe.
 *
 * <ul>
 *   <li>F1: At most one read runs; all callers share it.
 *   <li>F2: A failed read clears the value, so that nobody uses an old one.
 *   <li>F3: Reads take a tenth of the time at most, so that a slow source is not overloaded.
 * </ul>
 */
public final class RefreshedValue<T> implements AutoCloseable {

  private static final Duration FRESH = Duration.ofSeconds(2);
  private static final Duration TIMEOUT = Duration.ofMillis(1_800);

  private static final int SHARE = 10;

  private final Supplier<T> source;
  private final Function<TimeoutException, RuntimeException> late;
  private final ExecutorService thread;
  private volatile @Nullable T latest; // written by the thread
  private Deadline stale = Deadline.in(Duration.ZERO); // guarded by this
  private CompletableFuture<T> reading; // guarded by this

  /**
   * @param late the exception for callers if the source does not answer in time
   */
  public RefreshedValue(Supplier<T> source, Function<TimeoutException, RuntimeException> late) {
    this.source = source;
    this.late = late;
    this.thread = Threads.scheduler("warren-load");
    this.reading = CompletableFuture.failedFuture(new IllegalStateException("nothing is read yet"));
  }

  /** Creates a value that is read from the database. */
  public static <T> RefreshedValue<T> ofStore(Supplier<T> source) {
    return new RefreshedValue<>(
        source,
        late -> new StoreUnavailableException("the database did not answer in time", late, true));
  }

  /**
   * The value, at most 2 s old, or older if the source is slow. Blocks for less than 2 s.
   *
   * @throws RuntimeException the failure of the source
   */
  public T get() {
    try {
      return refresh().get(TIMEOUT.toMillis(), TimeUnit.MILLISECONDS);
    } catch (ExecutionException e) {
      throw e.getCause() instanceof RuntimeException failure
          ? failure
          : new IllegalStateException(e.getCause());
    } catch (TimeoutException e) {
      throw late.apply(e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException("interrupted", e);
    }
  }

  /** Reads the value if it is older than 2 s. Never blocks. */
  synchronized CompletableFuture<T> refresh() {
    if (reading.isDone() && stale.hasPassed()) {
      stale = Deadline.in(FRESH);
      reading = CompletableFuture.supplyAsync(this::read, thread);
    }
    return reading;
  }

  private T read() {
    long began = System.nanoTime();
    try {
      T value = source.get();
      latest = value;
      rest(Duration.ofNanos((System.nanoTime() - began) * SHARE));
      return value;
    } catch (RuntimeException | Error e) {
      latest = null;
      throw e;
    }
  }

  private synchronized void rest(Duration pause) {
    if (pause.compareTo(FRESH) > 0) {
      stale = Deadline.in(pause);
    }
  }

  /** The last value; null if the last read failed. Never blocks. */
  @Nullable T latest() {
    return latest;
  }

  @Override
  public void close() {
    thread.shutdown(); // an interrupt would close H2's file, even in a read
  }
}
