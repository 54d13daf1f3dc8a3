package dev.warren.producer.web;

import dev.warren.time.Deadline;
import java.time.Duration;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A value from the database that many callers need, and that may be a little old. Thread-safe.
 *
 * <ul>
 *   <li>S1: At most one caller reads. Meanwhile the others get the old value; if there is none,
 *       they wait for the new one.
 *   <li>S2: After a failure nobody reads for {@link #PAUSE}. All callers get the failure.
 * </ul>
 */
public final class SharedRead<T> {

  private static final Duration PAUSE = Duration.ofSeconds(5);

  private final Supplier<T> source;
  private final Duration fresh;
  private final ReentrantLock turn = new ReentrantLock();
  private volatile @Nullable Answer<T> latest; // written by the caller whose turn it is

  /**
   * @param source reads the value in the thread of a caller; may block
   * @param fresh how long a value is used
   */
  public SharedRead(Supplier<T> source, Duration fresh) {
    this.source = source;
    this.fresh = fresh;
  }

  private record Answer<T>(@Nullable T value, @Nullable RuntimeException failure, Deadline stale) {

    T get() {
      if (value == null) {
        throw failure == null ? new IllegalStateException("the source returned null") : failure;
      }
      return value;
    }
  }

  /**
   * The value. Blocks if this caller reads it, or if there is none yet.
   *
   * @throws RuntimeException the failure of the source
   */
  public T get() {
    Answer<T> last = latest;
    if (last != null && !last.stale.hasPassed()) {
      return last.get();
    }
    if (!turn.tryLock()) {
      if (last != null && last.value != null) {
        return last.value;
      }
      turn.lock();
    }
    try {
      Answer<T> next = latest;
      if (next == null || next.stale.hasPassed()) {
        next = read();
        latest = next;
      }
      return next.get();
    } finally {
      turn.unlock();
    }
  }

  private Answer<T> read() {
    try {
      return new Answer<>(source.get(), null, Deadline.in(fresh));
    } catch (RuntimeException e) {
      return new Answer<>(null, e, Deadline.in(PAUSE));
    }
  }
}
