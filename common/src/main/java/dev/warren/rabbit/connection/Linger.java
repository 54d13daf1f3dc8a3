package dev.warren.rabbit.connection;

import java.time.Duration;
import java.util.concurrent.locks.LockSupport;

/**
 * A short wait before a batch, in which more items join it. A commit costs nearly as much for one
 * item as for ten. Only one thread may use an instance.
 *
 * <p>The previous batch decides. The wait is twice as long as that batch took, so an idle machine
 * hardly waits. No wait follows a batch of a single caller, or a batch that is large already.
 *
 * @see <a href="https://www.postgresql.org/docs/current/wal-configuration.html">PostgreSQL:
 *     commit_delay and commit_siblings</a>
 */
public final class Linger {

  private static final long LONGEST_NANOS = Duration.ofMillis(8).toNanos();

  /** A single task has up to two replies at a time: its start and its result. */
  private static final int OF_ONE_CALLER = 2;

  private static final int ENOUGH = 64;

  private long batchBegan;
  private long nextNanos;

  /** Blocks before a batch, for at most 8 ms. An interrupt ends the wait, and stays set. */
  public void awaitMore() {
    LockSupport.parkNanos(nextNanos);
    batchBegan = System.nanoTime();
  }

  /** Records that a batch with so many items is done. */
  public void done(int items) {
    nextNanos = nanosAfter(items, System.nanoTime() - batchBegan);
  }

  static long nanosAfter(int items, long batchNanos) {
    return items <= OF_ONE_CALLER || items >= ENOUGH ? 0 : Math.min(2 * batchNanos, LONGEST_NANOS);
  }
}
