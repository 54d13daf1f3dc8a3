package dev.warren.jdbc;

import dev.warren.WarrenException;
import dev.warren.jdbc.OnceMarkers.Marker;
import dev.warren.logging.ErrorText;
import dev.warren.sql.DatabaseErrors;
import dev.warren.time.Backoff;
import dev.warren.time.Deadline;
import dev.warren.wire.codec.Causes;
import dev.warren.worker.step.OnceDeferredException;
import java.sql.SQLException;
import java.sql.SQLTimeoutException;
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

/**
 * One attempt of a task with {@code once}: transactions, until one has committed the marker with
 * the result. That may be the transaction of another copy. Used by the task's thread only.
 *
 * <ol>
 *   <li>A transaction that meets a database that is away is repeated. The next insert of the marker
 *       tells whether its commit has happened, and whether the database is back.
 *   <li>While the marker cannot be inserted, the task is deferred. That uses up no retry.
 *   <li>A task that keeps losing its connection to a database that works is at fault itself. It
 *       fails, but only after a marker has proved that nothing is committed.
 * </ol>
 */
final class OnceRun {
  /** How long conflicts and lost connections repeat the transaction before the attempt fails. */
  private static final Duration PATIENCE = Duration.ofMinutes(1);

  /** A transaction may take longer than all of that time, and still gets these repeats. */
  private static final int MIN_REPEATS_AFTER_OUTAGE = 3;

  /** How long the transaction of a superseded run may be idle before its successor ends it. */
  private static final Duration MAX_SUPERSEDED_IDLE = Duration.ofSeconds(5);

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
  private final OnceHeartbeats heartbeats;
  private Stage stage = Stage.MARKING;
  private boolean hasMetOutage; // in the last transaction, and not in another that the method began

  OnceRun(
      SpringTransactions transactions,
      PlatformTransactionManager manager,
      TransactionDefinition definition,
      Marker marker,
      Duration retention,
      OnceHeartbeats heartbeats) {
    this.transactions = transactions;
    this.manager = manager;
    this.definition = definition;
    this.marker = marker;
    this.retention = retention;
    this.heartbeats = heartbeats;
  }

  /** Returns the result that is committed. */
  byte[] run(Callable<byte[]> method, Predicate<byte[]> isStale) throws Exception {
    Deadline patience = null;
    Callable<byte[]> work = method;
    for (int failures = 1; ; failures++) {
      try {
        byte[] result = firstOrStored(work, isStale);
        if (result != null) {
          return result;
        }
      } catch (Exception e) {
        if (stage == Stage.MARKING) {
          deferIfAway(e);
          deferIfBlocked(e);
        }
        patience = patience == null ? Deadline.in(PATIENCE) : patience;
        if (!hasMetOutage && (!has(e, OnceRun::isConflict) || patience.hasPassed())) {
          throw e;
        }
        if (hasMetOutage && patience.hasPassed() && failures > MIN_REPEATS_AFTER_OUTAGE) {
          work =
              () -> {
                throw e;
              };
        }
        log.debug("Repeating the transaction of task {}: {}", marker.id(), ErrorText.of(e));
      }
      Thread.sleep(1 + ThreadLocalRandom.current().nextLong(PAUSES.after(failures).toMillis()));
    }
  }

  /** Throws {@link OnceDeferredException} if the failure means that the database is away. */
  static void deferIfAway(Exception e) {
    if (DatabaseErrors.isAway(e)) {
      String why = DatabaseErrors.isReadOnly(e) ? "is read-only" : "does not answer";
      throw new OnceDeferredException("its database " + why + ": " + ErrorText.of(e), e, null);
    }
  }

  private void deferIfBlocked(Exception e) {
    if (has(e, OnceRun::isLockTimeout)) {
      endBlocker(
          "an abandoned",
          connection ->
              !OnceHeartbeats.isAlive(connection, marker)
                  && MarkerHolders.end(connection, marker, OnceHeartbeats.TIMEOUT));
      throw new OnceDeferredException(
          "another run of it has an open transaction", e, this::endSuperseded);
    }
  }

  private void endSuperseded() {
    endBlocker(
        "a superseded", connection -> MarkerHolders.end(connection, marker, MAX_SUPERSEDED_IDLE));
  }

  private void endBlocker(String kind, SqlWork<Boolean> end) {
    try {
      if (SqlWork.apart(transactions.source(), end)) {
        log.warn("Ended the open transaction of {} run of task {}", kind, marker.id());
      }
    } catch (SQLException e) {
      log.warn(
          "Failed to end the open transaction of {} run of task {}; stop its process: {}",
          kind,
          marker.id(),
          ErrorText.of(e));
    }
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
        SqlWork.locking(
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
    hasMetOutage = false;
    try (OnceTransaction transaction = new OnceTransaction(transactions, manager, marker)) {
      try {
        transaction.begin(definition, expiry());
        try (var _ = heartbeats.begin(transactions.routedSource(), marker)) {
          stage = Stage.RUNNING;
          byte[] result = method.call();
          stage = Stage.COMMITTING;
          transaction.commit(result, expiry());
          return result;
        }
      } catch (Exception | Error e) {
        hasMetOutage =
            DatabaseErrors.isAway(e) && (stage != Stage.RUNNING || transaction.isDatabaseAway());
        transaction.rollBack(e, hasMetOutage);
        throw e;
      }
    }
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
}
