package dev.warren.engine.db;

import dev.warren.concurrent.Threads;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import javax.sql.DataSource;
import org.h2.engine.SessionLocal;
import org.h2.jdbc.JdbcConnection;
import org.h2.mvstore.MVStore;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Forces the commits of an H2 file to the disk (fsync). H2 only hands them to the operating system,
 * which loses them in a power failure. Thread-safe.
 *
 * <ol>
 *   <li><b>I1</b> A commit counts as flushed only by a flush that began after it.
 *   <li><b>I2</b> One flush runs at a time, and all commits that arrive meanwhile share the next.
 *   <li><b>I3</b> A transaction that has changed nothing causes no flush, so an idle engine leaves
 *       the disk alone.
 *   <li><b>I4</b> No caller's thread flushes, because its interrupt would close the file.
 * </ol>
 */
@NullMarked
final class H2Flush {
  private static final Duration TIMEOUT = Duration.ofSeconds(10);

  /** The file's content as of one of H2's versions. */
  private record Written(MVStore store, long version) {}

  private final DataSource pool;
  private final Executor thread = Threads.pool("warren-h2-flush", 1, 1, Duration.ofSeconds(10));

  // All are guarded by this.
  private @Nullable Written latest;
  private CompletableFuture<?> flushOfLatest = CompletableFuture.completedFuture(null);
  private boolean isQueued;

  H2Flush(DataSource pool) {
    this.pool = pool;
  }

  /**
   * Requests a flush of all that is committed. Call it before the next writer may begin: H2 raises
   * its version before it writes.
   *
   * @return what {@link #await} takes
   */
  synchronized CompletableFuture<?> request() {
    // H2 closes the file with its last connection, and the next one opens another store.
    MVStore store = latest == null || latest.store.isClosed() ? openStore() : latest.store;
    if (store == null) {
      return flushOfLatest;
    }
    Written now = new Written(store, store.getCurrentVersion());
    boolean isCovered = now.equals(latest) && !flushOfLatest.isCompletedExceptionally();
    latest = now;
    // With a WRITE_DELAY, the user has chosen to acknowledge commits that are not even written.
    if (!isCovered && !isQueued && store.getAutoCommitDelay() == 0) {
      flushOfLatest = CompletableFuture.runAsync(this::flush, thread);
      isQueued = true;
    }
    return flushOfLatest;
  }

  private void flush() {
    MVStore store;
    synchronized (this) {
      store = Objects.requireNonNull(latest).store;
      isQueued = false;
    }
    store.getFileStore().sync(); // the store's own sync() would keep others from committing
  }

  /** Returns null if another process has the file, and serves it to this one. */
  private @Nullable MVStore openStore() {
    try (Connection connection = pool.getConnection()) {
      return connection.unwrap(JdbcConnection.class).getSession() instanceof SessionLocal session
          ? session.getDatabase().getStore().getMvStore()
          : null;
    } catch (SQLException e) {
      throw notFlushed(e);
    }
  }

  /**
   * Waits for a flush, also if the thread is interrupted.
   *
   * @throws StoreUnavailableException if the commit may not be on the disk
   */
  static void await(CompletableFuture<?> flush) {
    try {
      flush.copy().orTimeout(TIMEOUT.toMillis(), TimeUnit.MILLISECONDS).join();
    } catch (CompletionException e) {
      throw notFlushed(e.getCause());
    }
  }

  private static StoreUnavailableException notFlushed(@Nullable Throwable cause) {
    return new StoreUnavailableException(
        "the file of H2 cannot be flushed; check its disk", cause, false);
  }
}
