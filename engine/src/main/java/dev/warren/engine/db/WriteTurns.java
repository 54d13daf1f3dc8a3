package dev.warren.engine.db;

import com.zaxxer.hikari.HikariDataSource;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Lets one thread at a time write to a file of H2. At a commit H2 saves its tables and undo logs
 * one after the other, while other transactions go on. After a crash, a part of such a transaction
 * could remain. A writer then waits for its {@link H2Flush}, while the next one writes. Other
 * databases take no turns. Thread-safe.
 */
@NullMarked
final class WriteTurns {
  private static final int LONGEST_WAIT_SECONDS = 10;

  private final @Nullable ReentrantLock turn;
  private final @Nullable H2Flush flush;

  WriteTurns(@Nullable HikariDataSource pool) {
    boolean isFile =
        pool != null && String.valueOf(pool.getJdbcUrl()).matches("jdbc:h2:(?!mem:).*");
    this.turn = isFile ? new ReentrantLock(true) : null;
    this.flush = pool != null && isFile ? new H2Flush(pool) : null;
  }

  /**
   * Runs work in this thread's turn, which it may have already. Returns from a new turn only when
   * its commits are on the disk.
   *
   * @throws StoreUnavailableException if the turn or the flush does not come in time
   */
  <T extends @Nullable Object> T take(Supplier<T> work) {
    if (turn == null || turn.isHeldByCurrentThread()) {
      return work.get();
    }
    try {
      if (!turn.tryLock(LONGEST_WAIT_SECONDS, TimeUnit.SECONDS)) {
        throw new StoreUnavailableException(
            "the file of H2 is busy with other writes for too long", null, true);
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new StoreUnavailableException("interrupted", e, true);
    }
    T done;
    CompletableFuture<?> flushed;
    try {
      done = work.get();
      flushed = flush == null ? null : flush.request();
    } finally {
      turn.unlock();
    }
    if (flushed != null) {
      H2Flush.await(flushed);
    }
    return done;
  }

  boolean isFile() {
    return turn != null;
  }
}
