package dev.warren.jdbc;

import com.zaxxer.hikari.HikariDataSource;
import com.zaxxer.hikari.HikariPoolMXBean;
import dev.warren.sql.DatabaseErrors;
import dev.warren.time.Deadline;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Map;
import java.util.WeakHashMap;
import javax.sql.DataSource;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Removes connections to a former primary from the application's pool. Those to a read-only server
 * pass the pool's validation for ever, and each silent one would cost it a timeout. Thread-safe.
 */
final class StaleConnections {
  private static final boolean HAS_HIKARI = hasHikari();
  private static final Logger log = LoggerFactory.getLogger(StaleConnections.class);

  private StaleConnections() {}

  /** Returns whether only a new connection can get past this failure. */
  static boolean areCauseOf(Throwable failure) {
    return DatabaseErrors.isReadOnly(failure) || DatabaseErrors.isSilent(failure);
  }

  /**
   * Lets HikariCP replace all its connections, each when it is not in use. Other pools have no such
   * method in common, so they lose the one connection, whose transaction must have ended.
   */
  static void evict(DataSource source, Connection stale) {
    try {
      if (!evictAll(source)) {
        stale.abort(Runnable::run);
      }
    } catch (SQLException e) {
      log.debug("Failed to abort a stale connection", e);
    }
  }

  /** As {@link #evict}, but ends no connection that is in use. Returns false for other pools. */
  static boolean evictAll(DataSource source) {
    try {
      return HAS_HIKARI && Hikari.evictAll(source);
    } catch (SQLException e) {
      log.debug("Failed to find the pool behind a data source", e);
      return false;
    }
  }

  private static boolean hasHikari() {
    try {
      Class.forName("com.zaxxer.hikari.HikariDataSource");
      return true;
    } catch (ClassNotFoundException e) {
      return false;
    }
  }

  /** A class of its own, so that it is loaded only where HikariCP is. */
  private static final class Hikari {
    /** Each failing statement would otherwise have the whole pool connect again. */
    private static final Duration MIN_INTERVAL = Duration.ofSeconds(1);

    private static final Map<HikariPoolMXBean, Deadline> NEXT_EVICTION = new WeakHashMap<>();

    static boolean evictAll(DataSource source) throws SQLException {
      HikariPoolMXBean pool =
          source.isWrapperFor(HikariDataSource.class)
              ? source.unwrap(HikariDataSource.class).getHikariPoolMXBean()
              : null;
      if (pool != null && isDue(pool)) {
        pool.softEvictConnections();
      }
      return pool != null;
    }

    private static synchronized boolean isDue(HikariPoolMXBean pool) {
      Deadline next = NEXT_EVICTION.get(pool);
      if (next != null && !next.hasPassed()) {
        return false;
      }
      NEXT_EVICTION.put(pool, Deadline.in(MIN_INTERVAL));
      return true;
    }
  }
}
