package dev.warren.engine.db;

import com.zaxxer.hikari.HikariDataSource;
import dev.warren.rabbit.connection.FailingJobs;
import dev.warren.rabbit.connection.Threads;
import dev.warren.wire.codec.Causes;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Function;
import java.util.function.Supplier;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.dao.ConcurrencyFailureException;
import org.springframework.dao.DataAccessException;
import org.springframework.dao.DataIntegrityViolationException;
import org.springframework.dao.QueryTimeoutException;
import org.springframework.jdbc.core.BatchPreparedStatementSetter;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.core.PreparedStatementCreator;
import org.springframework.jdbc.core.PreparedStatementSetter;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.jdbc.support.JdbcTransactionManager;
import org.springframework.transaction.CannotCreateTransactionException;
import org.springframework.transaction.TransactionException;
import org.springframework.transaction.support.TransactionTemplate;

/**
 * Runs statements and transactions. Thread-safe; blocks.
 *
 * <ol>
 *   <li><b>I1</b> A failure is a {@link StoreUnavailableException}, which is certain unless COMMIT
 *       was sent. If the database will never accept the values, it is a {@link
 *       DataIntegrityViolationException}.
 *   <li><b>I2</b> A transaction that conflicts with another (deadlock, serialization failure, row
 *       lock) is retried up to three times within 3 s.
 *   <li><b>I3</b> A statement takes at most 3 s.
 *   <li><b>I4</b> PostgreSQL ends a transaction that stands still for 8 s.
 *   <li><b>I5</b> A file of H2 has one writer at a time; see {@link WriteTurns}.
 * </ol>
 */
public final class Database {

  private static final Logger log = LoggerFactory.getLogger(Database.class);

  private static final int STATEMENT_SECONDS = 3;
  private static final long RETRY_NANOS = 3_000_000_000L;
  private static final String LOCK_TIMEOUT = "55P03";
  private static final int MOST_RETRIES = 3;
  private static final int LONGEST_PAUSE_MILLIS = 50;
  private static final int FEW_ROWS = 3;
  private static final Map<String, ArrayStatement> ARRAY_STATEMENTS = new ConcurrentHashMap<>();

  /** What follows the commit of this thread's transaction. */
  private static final ThreadLocal<@Nullable List<Runnable>> AFTER_COMMIT = new ThreadLocal<>();

  private final @Nullable PostgresConnections postgres;
  private final WriteTurns turns;
  private final FailingJobs jobs = new FailingJobs(System::nanoTime);
  private final JdbcTemplate jdbc;
  private final JdbcClient client;
  private final TransactionTemplate transactions;

  public Database(DataSource source) {
    HikariDataSource pool = poolOf(source);
    this.postgres =
        pool != null && pool.getDataSource() instanceof PostgresConnections its ? its : null;
    this.turns = new WriteTurns(pool);
    this.jdbc =
        new JdbcTemplate(source) {
          /** Outside a transaction, a statement is one of its own. */
          @Override
          protected int update(
              PreparedStatementCreator statement, @Nullable PreparedStatementSetter values) {
            return turns.take(() -> super.update(statement, values));
          }
        };
    jdbc.setQueryTimeout(STATEMENT_SECONDS);
    this.client = JdbcClient.create(jdbc);
    this.transactions = new TransactionTemplate(new JdbcTransactionManager(source));
  }

  private static @Nullable HikariDataSource poolOf(DataSource source) {
    try {
      return source.isWrapperFor(HikariDataSource.class)
          ? source.unwrap(HikariDataSource.class)
          : null;
    } catch (SQLException e) {
      return null;
    }
  }

  // --- transactions ----------------------------------------------------------------------------

  public boolean isPostgres() {
    return postgres != null;
  }

  /** Runs a transaction. */
  public <T extends @Nullable Object> T write(Supplier<T> work) {
    long begin = System.nanoTime();
    for (int retries = 0; ; retries++) {
      try {
        return onceAndThen(work);
      } catch (LostRaceException e) {
        if (retries == MOST_RETRIES || System.nanoTime() - begin > RETRY_NANOS) {
          throw new StoreUnavailableException(
              "the database refused %d times, because of other transactions".formatted(retries + 1),
              e.getCause(),
              true);
        }
        log.debug("A transaction conflicted with another one; retrying", e);
        pause(e);
      }
    }
  }

  /** As {@link #write(Supplier)}, without a result. */
  public void write(Runnable work) {
    write(
        () -> {
          work.run();
          return null;
        });
  }

  /**
   * Runs a transaction that waits for locked rows. If that takes too long, runs it again.
   *
   * @param work is told whether to leave locked rows out
   */
  public <T> T writeAroundLocks(Function<Boolean, T> work) {
    try {
      return write(() -> work.apply(false));
    } catch (StoreUnavailableException e) {
      if (!hasWaited(e)) {
        throw e;
      }
      return write(() -> work.apply(true));
    }
  }

  /** Reads with single statements. */
  public <T extends @Nullable Object> T read(Supplier<T> work) {
    try {
      return work.get();
    } catch (DataAccessException e) {
      throw unavailable(e, true);
    }
  }

  /** The background jobs on this database that fail; see {@link Periodic#watched}. */
  public FailingJobs jobs() {
    return jobs;
  }

  WriteTurns turns() {
    return turns;
  }

  /** Runs an action once this thread's transaction has committed, and has left its connection. */
  public static void afterCommit(Runnable action) {
    Objects.requireNonNull(AFTER_COMMIT.get(), "there is no transaction").add(action);
  }

  private <T extends @Nullable Object> T onceAndThen(Supplier<T> work) {
    if (AFTER_COMMIT.get() != null) {
      return once(work); // joins the open transaction
    }
    List<Runnable> actions = new ArrayList<>();
    AFTER_COMMIT.set(actions);
    T done;
    try {
      done = turns.take(() -> once(work));
    } finally {
      AFTER_COMMIT.remove();
    }
    actions.forEach(action -> Threads.guarded("warren-after-commit", action).run());
    return done;
  }

  private <T extends @Nullable Object> T once(Supplier<T> work) {
    boolean[] committing = {false};
    try {
      return transactions.execute(
          status -> {
            if (postgres != null && !postgres.areSessionsLimited()) {
              client.sql(PostgresConnections.LIMIT_TRANSACTION).query(row -> {});
            }
            T done = work.get();
            committing[0] = true;
            return done;
          });
    } catch (ConcurrencyFailureException e) {
      if (committing[0]) {
        throw unavailable(e, false);
      }
      throw new LostRaceException(e);
    } catch (DataIntegrityViolationException e) {
      throw e; // a retry would fail as well
    } catch (DataAccessException | TransactionException e) {
      throw unavailable(e, !committing[0]);
    }
  }

  private static StoreUnavailableException unavailable(RuntimeException e, boolean certain) {
    String what =
        e instanceof CannotCreateTransactionException
            ? "there is no connection to the database"
            : "the database does not answer, or refuses";
    return new StoreUnavailableException(what, e, certain);
  }

  /** Whether a transaction may have failed because it waited too long for a lock. */
  private static boolean hasWaited(StoreUnavailableException e) {
    return Causes.of(e).stream()
        .anyMatch(
            cause ->
                cause instanceof QueryTimeoutException
                    || cause instanceof ConcurrencyFailureException
                    || (cause instanceof SQLException sql
                        && LOCK_TIMEOUT.equals(sql.getSQLState())));
  }

  private static void pause(LostRaceException why) {
    try {
      Thread.sleep(ThreadLocalRandom.current().nextInt(1, LONGEST_PAUSE_MILLIS));
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new StoreUnavailableException("interrupted", why, true);
    }
  }

  /** The failure of a transaction that conflicted with another one, and will be retried. */
  public static ConcurrencyFailureException lostRace(String why) {
    return new ConcurrencyFailureException(why);
  }

  private static final class LostRaceException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    LostRaceException(ConcurrencyFailureException cause) {
      super(cause);
    }
  }

  // --- statements ------------------------------------------------------------------------------

  /**
   * A statement with named parameters. Statements for many rows are batches with positional ones.
   */
  public JdbcClient.StatementSpec sql(String sql) {
    return client.sql(sql);
  }

  /**
   * A frequent statement with {@code any(:ids)}. PostgreSQL would plan it anew each time that it
   * sees a short array, which takes longer than to run it.
   */
  public JdbcClient.StatementSpec sql(String sql, Collection<UUID> ids) {
    return client
        .sql(isPostgres() ? sql.replace("any(:ids)", "any((select :ids)::uuid[])") : sql)
        .param("ids", SqlValues.ids(ids));
  }

  /**
   * Deletes at most so many of the rows that tasks have in a table. Returns whether more may be
   * left.
   */
  public boolean deleteSome(String table, Collection<UUID> tasks, int limit) {
    String rows =
        "from %s where task_id = any(:ids) fetch first %d rows only".formatted(table, limit);
    String delete =
        isPostgres()
            ? "delete from %s where ctid = any(array(select ctid %s))".formatted(table, rows)
            : "delete " + rows;
    return sql(delete, tasks).update() == limit;
  }

  /** Runs a statement for each item, in their order. */
  public <T> void batch(String sql, List<T> items, ItemBinding<T> binding) {
    counts(sql, items, binding);
  }

  /**
   * As {@link #batch}, in any order, for statements that most tasks need. The items are different
   * rows, and the statement is one that {@link ArrayStatement} takes.
   */
  public <T> void batchAtOnce(String sql, List<T> items, ItemBinding<T> binding) {
    if (!isPostgres() || items.size() < FEW_ROWS) {
      batch(sql, items, binding);
      return;
    }
    ArrayStatement all =
        ARRAY_STATEMENTS.computeIfAbsent(
            sql, first -> new ArrayStatement(sql, binding, items.get(0)));
    jdbc.update(all.sql(), statement -> all.bind(statement, items, binding));
  }

  /**
   * Runs a statement for each item, in their order, and returns the items whose statement changed a
   * row.
   */
  public <T> List<T> changed(String sql, List<T> items, ItemBinding<T> binding) {
    int[] counts = counts(sql, items, binding);
    List<T> changed = new ArrayList<>(items.size());
    for (int i = 0; i < counts.length; i++) {
      if (counts[i] > 0) {
        changed.add(items.get(i));
      }
    }
    return changed;
  }

  private <T> int[] counts(String sql, List<T> items, ItemBinding<T> binding) {
    if (items.isEmpty()) {
      return new int[0];
    }
    return jdbc.batchUpdate(
        sql,
        new BatchPreparedStatementSetter() {
          @Override
          public void setValues(PreparedStatement statement, int i) throws SQLException {
            binding.bind(new ParameterBinder(statement), items.get(i));
          }

          @Override
          public int getBatchSize() {
            return items.size();
          }
        });
  }

  /** Sets the parameters for one of many items. */
  @FunctionalInterface
  public interface ItemBinding<T> {
    void bind(ParameterBinder to, T item) throws SQLException;
  }
}
