package dev.warren.engine.db;

import com.zaxxer.hikari.HikariDataSource;
import dev.warren.concurrent.Threads;
import dev.warren.logging.OncePerMinute;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.h2.engine.SessionLocal;
import org.h2.jdbc.JdbcConnection;
import org.h2.mvstore.MVStore;
import org.h2.mvstore.RandomAccessStore;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps the file of H2 small. Each commit writes a new chunk, and with {@code WRITE_DELAY=0} H2 has
 * no thread that frees the old ones. This takes the steps of that thread; SQL has no words for
 * them.
 */
public final class H2Compaction {

  private static final Logger log = LoggerFactory.getLogger(H2Compaction.class);
  private static final long PAUSE_MILLIS = 500;

  /**
   * H2 overwrites no chunk that is younger. Its default of 45 s waits for the system to write its
   * cache; here each round forces that.
   */
  private static final int RETENTION_MILLIS = 2000;

  private static final int FULL_PERCENT = 50;
  private static final int BYTES_AT_ONCE = 8 * 1024 * 1024;
  private static final Duration CLOSE_LIMIT = Duration.ofSeconds(5);

  private final HikariDataSource pool;
  private final WriteTurns turns;
  private final OncePerMinute logLimit = new OncePerMinute();
  private final ScheduledExecutorService thread = Threads.scheduler("warren-h2-compaction");

  public H2Compaction(HikariDataSource pool, Database database) {
    this.pool = pool;
    this.turns = database.turns();
  }

  /** Does nothing for another database. */
  void start() {
    if (String.valueOf(pool.getJdbcUrl()).startsWith("jdbc:h2:file:")) {
      var _ = thread.scheduleWithFixedDelay(this::round, 0, PAUSE_MILLIS, TimeUnit.MILLISECONDS);
    }
  }

  private void round() {
    try (Connection connection = pool.getConnection()) {
      if (connection.unwrap(JdbcConnection.class).getSession() instanceof SessionLocal session) {
        compact(session.getDatabase().getStore().getMvStore());
      }
    } catch (SQLException | RuntimeException e) {
      if (logLimit.tryAcquire("failed")) {
        log.warn("Failed to compact the file of H2; retrying: {}", e.toString());
      }
    }
  }

  private void compact(MVStore store) {
    if (store.getAutoCommitDelay() != 0
        || store.isReadOnly()
        || !(store.getFileStore() instanceof RandomAccessStore file)) {
      return; // H2's own thread runs, or nothing is written
    }
    store.sync();
    store.setRetentionTime(RETENTION_MILLIS);
    // Old chunks must not be overwritten before the copies of their pages are on the disk.
    MVStore.TxCounter before = store.registerVersionUsage();
    try {
      if (store.compact(FULL_PERCENT, BYTES_AT_ONCE)) {
        turns.take(store::commit);
        store.sync();
      }
    } finally {
      store.deregisterVersionUsage(before);
    }
    turns.take(() -> {
      file.compactMoveChunks(FULL_PERCENT, BYTES_AT_ONCE, store); // commits, too
      return null;
    });
  }

  void close() throws InterruptedException {
    thread.shutdown(); // an interrupt in the middle of a write would close the file
    thread.awaitTermination(CLOSE_LIMIT.toMillis(), TimeUnit.MILLISECONDS);
  }
}
