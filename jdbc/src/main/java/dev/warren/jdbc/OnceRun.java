package dev.warren.jdbc;

import dev.warren.WarrenException;
import dev.warren.jdbc.OnceMarkers.Marker;
import dev.warren.logging.ErrorText;
import dev.warren.time.Backoff;
import dev.warren.time.Deadline;
import dev.warren.wire.codec.Causes;
import dev.warren.worker.step.OnceDeferredException;
import java.sql.SQLException;
import java.sql.SQLTimeoutException;
import java.sql.SQLTransactionRollbackException;
import java.sql.SQLTransientConnectionException;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.TransactionStatus;

/**
 * One attempt of a task with {@code once}: transactions, until one has committed the marker with
 * the result. That may be the transaction of another copy. Used by the task's thread only.
 */
final class OnceRun {
  /** How long conflicts and lost connections repeat the transaction before the attempt fails. */
  private static final Duration PATIENCE = Duration.ofMinutes(1);

  private static final Backoff PAUSES = new Backoff(Duration.ofMillis(10), Duration.ofSeconds(1));
  private static final Set<String> CONFLICTS = Set.of("40001", "40P01");
  private static final Set<String> LOCK_TIMEOUTS = Set.of("57014", "55P03", "HYT00", "70100");
  private static final int MYSQL_LOCK_TIMEOUT = 1205;
  private static final int MARIADB_RECORD_CHANGED = 1020;
  private static final int H2_CONCURRENT_UPDATE = 90131;
  private static final Logger log = LoggerFactory.getLogger(OnceRun.class);

  private enum Stage {
    MARKING,
    RUNNING,
    COMMITTING
  }

  private final SpringTransactions transactions;
  private final PlatformTransactionManager manager;
  private final TransactionDefinition definition;
  private final Marker marker;
  private final Duration retention;
  private Stage stage = Stage.MARKING;
  private boolean hasLostConnection; // that of this transaction, and no other that the method uses

  OnceRun(
      SpringTransactions transactions,
      PlatformTransactionManager manager,
      TransactionDefinition definition,
      Marker marker,
      Duration retention) {
    this.transactions = transactions;
    this.manager = manager;
    this.definition = definition;
    this.marker = marker;
    this.retention = retention;
  }

  /** Returns the result that is committed. */
  byte[] run(Callable<byte[]> method, Predicate<byte[]> isStale) throws Exception {
    Deadline patience = null;
    for (int failures = 1; ; failures++) {
      try {
        byte[] result = firstOrStored(method, isStale);
        if (result != null) {
          return result;
        }
      } catch (Exception e) {
        if (stage == Stage.MARKING) {
          deferIfBlocked(e);
        }
        patience = patience == null ? Deadline.in(PATIENCE) : patience;
        if (!isPassing(e) || patience.hasPassed()) {
          throw e;
        }
        log.debug("Repeating the transaction of task {}: {}", marker.id(), ErrorText.of(e));
      }
      Thread.sleep(1 + ThreadLocalRandom.current().nextLong(PAUSES.after(failures).toMillis()));
    }
  }

  private void deferIfBlocked(Exception e) {
    if (has(e, OnceRun::isLockTimeout)) {
      throw new OnceDeferredException(
          "another run of it has an open transaction", e, this::endBlocker);
    }
    if (has(e, OnceRun::isAbsence)) {
      throw new OnceDeferredException("its database does not answer: " + ErrorText.of(e), e, null);
    }
  }

  private void endBlocker() {
    try {
      if (SqlWork.apart(
          transactions.source(), connection -> OnceMarkers.endHolder(connection, marker))) {
        log.warn("Ended the open transaction of a superseded run of task {}", marker.id());
      }
    } catch (SQLException e) {
      log.warn(
          "Failed to end the open transaction of a superseded run of task {}; stop its process: {}",
          marker.id(),
          ErrorText.of(e));
    }
  }

  /** A lost connection leaves the outcome of a commit open. The marker then tells it. */
  private boolean isPassing(Exception e) {
    return has(e, OnceRun::isConflict)
        || ((stage != Stage.RUNNING || hasLostConnection) && has(e, OnceRun::isAbsence));
  }

  /** Returns null if the marker has expired meanwhile, or was that of an earlier task. */
  private byte @Nullable [] firstOrStored(Callable<byte[]> method, Predicate<byte[]> isStale)
      throws Exception {
    try {
      return first(method);
    } catch (Exception e) {
      if (stage != Stage.MARKING || !has(e, OnceRun::isDuplicate)) {
        throw e;
      }
    }
    byte[] stored =
        SqlWork.apart(
                transactions.source(),
                connection -> OnceMarkers.result(connection, marker, isStale))
            .orElse(null);
    if (stored != null && stored.length == 0) {
      throw new WarrenException(
          ("an earlier run of task '%s' has committed a part of its work, and does not run again;"
                  + " a task with once must not commit by itself, nor run DDL on MySQL, MariaDB or H2")
              .formatted(marker.name()));
    }
    return stored;
  }

  private byte[] first(Callable<byte[]> method) throws Exception {
    stage = Stage.MARKING;
    hasLostConnection = false;
    TransactionStatus transaction = manager.getTransaction(definition);
    byte[] result;
    try {
      transactions.use(connection -> {
        OnceMarkers.insert(connection, marker, expiry());
        return marker;
      });
      stage = Stage.RUNNING;
      byte[] value = method.call();
      stage = Stage.COMMITTING;
      if (!transactions.use(
          connection -> OnceMarkers.complete(connection, marker, value, expiry()))) {
        throw new SQLTransactionRollbackException(
            "the transaction of task '%s' was rolled back while it ran".formatted(marker.name()),
            "40001");
      }
      result = value;
    } catch (Exception | Error e) {
      try {
        manager.rollback(transaction);
      } catch (RuntimeException broken) {
        e.addSuppressed(broken);
        hasLostConnection = true;
      }
      throw e;
    }
    manager.commit(transaction);
    return result;
  }

  private long expiry() {
    return System.currentTimeMillis() + retention.toMillis();
  }

  private static boolean has(Throwable thrown, Predicate<SQLException> kind) {
    return Causes.of(thrown).stream()
        .anyMatch(cause -> cause instanceof SQLException sql && kind.test(sql));
  }

  private static String state(SQLException e) {
    return String.valueOf(e.getSQLState());
  }

  private static boolean isDuplicate(SQLException e) {
    return state(e).startsWith("23");
  }

  private static boolean isConflict(SQLException e) {
    return CONFLICTS.contains(state(e))
        || e.getErrorCode() == MARIADB_RECORD_CHANGED
        || e.getErrorCode() == H2_CONCURRENT_UPDATE;
  }

  private static boolean isLockTimeout(SQLException e) {
    return e instanceof SQLTimeoutException
        || LOCK_TIMEOUTS.contains(state(e))
        || e.getErrorCode() == MYSQL_LOCK_TIMEOUT;
  }

  private static boolean isAbsence(SQLException e) {
    return e instanceof SQLTransientConnectionException
        || state(e).startsWith("08")
        || state(e).startsWith("57P");
  }
}
