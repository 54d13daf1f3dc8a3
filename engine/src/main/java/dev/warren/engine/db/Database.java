package dev.warren.engine.db;

import com.zaxxer.hikari.HikariDataSource;
import dev.warren.concurrent.FailingJobs;
import dev.warren.concurrent.Threads;
import dev.warren.sql.DatabaseErrors;
import dev.warren.wire.codec.Causes;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.dao.ConcurrencyFailureException;
import org.springframework.dao.DataAccessException;
import org.springframework.dao.DataIntegrityViolationException;
import org.springframework.dao.DuplicateKeyException;
import org.springframework.dao.QueryTimeoutException;
import org.springframework.jdbc.core.BatchPreparedStatementSetter;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.core.PreparedStatementCreator;
import org.springframework.jdbc.core.PreparedStatementSetter;
import org.springframework.jdbc.core.ResultSetExtractor;
import org.springframework.jdbc.core.SqlProvider;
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
 *       lock) is retried up to three times within 3 s. A deadlock of MySQL is retried for all of
 *       that time, because InnoDB also locks index entries, in an order of its own.
 *   <li><b>I3</b> A statement takes at most 3 s.
 *   <li><b>I4</b> The server ends a transaction that stands still for 8 s.
 *   <li><b>I5</b> A file of H2 has one writer at a time; see {@link WriteTurns}.
 *   <li><b>I6</b> On PostgreSQL no commit is cancelled, and none begins while commits hang; see
 *       {@link CommitGate}.
 * </ol>
 */
public final class Database {

  private static final Logger log = LoggerFactory.getLogger(Database.class);

  static final int STATEMENT_SECONDS = 3;
  private static final long RETRY_NANOS = 3_000_000_000L;
  private static final String LOCK_TIMEOUT = "55P03";
  private static final String QUERY_CANCELED = "57014";

  /** SQL states for wrong values, constraints, conflicts, rights and limits. */
  private static final Pattern REFUSED = Pattern.compile("0A|22|23|40001|40P01|42|53|54");

  private static final Pattern WRITES = Pattern.compile("update|insert|delete");
  private static final String NO_CONNECTION = "there is no connection to the database";
  private static final String NO_ANSWER = "the database does not answer, or refuses";
  private static final String IF_ABSENT = "{ifAbsent ";
  private static final int MOST_RETRIES = 3;
  private static final int LONGEST_PAUSE_MILLIS = 50;
  private static final int FEW_ROWS = 3;
  private static final Map<String, ArrayStatement> ARRAY_STATEMENTS = new ConcurrentHashMap<>();

  /** What follows the commit of this thread's transaction. */
  private static final ThreadLocal<@Nullable List<Runnable>> AFTER_COMMIT = new ThreadLocal<>();

  /** What collects this thread's writes, in place of a transaction. */
  private static final ThreadLocal<@Nullable OptimisticWrite> OPTIMISTIC = new ThreadLocal<>();

  private final RowCache rowCache = new RowCache();
  private final @Nullable PostgresConnections postgres;
  private final @Nullable MySqlTransactions mySql;
  private final Dialect dialect;
  private final SqlRenderer renderer;
  private final Map<String, MultiRowStatement> multiRowStatements = new ConcurrentHashMap<>();
  private final boolean isOfThisProcess;
  private final WriteTurns turns;
  private final CommitGate gate;
  private final FailingJobs jobs = new FailingJobs(System::nanoTime);
  private final JdbcTemplate jdbc;
  private final JdbcClient client;
  private final JdbcClient standalone;
  private final TransactionTemplate transactions;
  private final IdleState idle;

  public Database(DataSource source) {
    HikariDataSource pool = poolOf(source);
    DataSource connections = pool == null ? null : pool.getDataSource();
    this.postgres = connections instanceof PostgresConnections its ? its : null;
    this.mySql =
        pool != null && connections instanceof MySqlConnections its
            ? new MySqlTransactions(source, pool, its)
            : null;
    this.dialect = dialectOf(source);
    this.jdbc = new StoreTemplate(source);
    this.renderer =
        new SqlRenderer(
            dialect,
            switch (connections) {
              case PostgresConnections its ->
                  sql -> TableNames.inSchema(sql, () -> read(() -> its.schema(jdbc)));
              case MySqlConnections its -> sql -> TableNames.withPrefix(sql, its.schema());
              case null, default -> UnaryOperator.identity();
            });
    this.isOfThisProcess =
        pool != null
            && String.valueOf(pool.getJdbcUrl())
                .matches("(?i)jdbc:h2:(?!tcp:|ssl:|.*AUTO_SERVER).*");
    this.turns = new WriteTurns(pool);
    this.gate = new CommitGate(source, renderer);
    this.client = JdbcClient.create(jdbc);
    this.standalone = JdbcClient.create(new StandaloneTemplate(source));
    this.idle = new IdleState(postgres);
    this.transactions =
        new TransactionTemplate(mySql != null ? mySql : new JdbcTransactionManager(source));
  }

  static Dialect dialectOf(DataSource source) {
    HikariDataSource pool = poolOf(source);
    return switch (pool == null ? null : pool.getDataSource()) {
      case PostgresConnections _ -> Dialect.POSTGRESQL;
      case MySqlConnections _ -> Dialect.MYSQL;
      case null, default -> Dialect.H2;
    };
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

  public Dialect dialect() {
    return dialect;
  }

  public boolean isPostgres() {
    return postgres != null;
  }

  /** Returns whether no other process can have this database open. */
  public boolean isOfThisProcess() {
    return isOfThisProcess;
  }

  /** As {@link #isOfThisProcess}, for one that outlasts the process. */
  public boolean isFileOfThisProcess() {
    return isOfThisProcess && turns.isFile();
  }

  /** Runs a transaction. */
  public <T extends @Nullable Object> T write(Supplier<T> work) {
    abortOptimisticWrite();
    if (AFTER_COMMIT.get() != null) {
      return once(work); // joins the open transaction, and a conflict repeats all of that
    }
    long begin = System.nanoTime();
    for (int retries = 0; ; retries++) {
      try {
        return onceAndThen(work);
      } catch (LostRaceException e) {
        if ((retries >= MOST_RETRIES && !isMySqlDeadlock(e))
            || System.nanoTime() - begin > RETRY_NANOS) {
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
    write(() -> {
      work.run();
      return null;
    });
  }

  /**
   * Tries the work of a transaction as an {@link OptimisticWrite}.
   *
   * @return empty if nothing has changed, and the caller has to run a transaction
   */
  public <T> Optional<T> tryOptimistically(Supplier<T> work) {
    return tryOptimistically(work, true);
  }

  /**
   * As above. Without {@code autoCommit}, COMMIT takes a second round trip, and in return any
   * failure before it is certain.
   */
  public <T> Optional<T> tryOptimistically(Supplier<T> work, boolean autoCommit) {
    if (!canWriteOptimistically()) {
      return Optional.empty();
    }
    OptimisticWrite write = new OptimisticWrite(rowCache, renderer);
    List<Runnable> actions = new ArrayList<>();
    AFTER_COMMIT.set(actions);
    OPTIMISTIC.set(write);
    T done;
    try {
      done = work.get();
    } catch (RuntimeException e) { // also another failure may come from a stale row
      return Optional.empty();
    } finally {
      OPTIMISTIC.remove();
      AFTER_COMMIT.remove();
    }
    if (!commit(write, autoCommit)) {
      return Optional.empty();
    }
    runAfterCommit(actions);
    return Optional.of(done);
  }

  /**
   * Returns false on H2, in a transaction, and behind a pooler, which would plan each statement
   * anew.
   */
  public boolean canWriteOptimistically() {
    return postgres != null && postgres.areSessionsLimited() && AFTER_COMMIT.get() == null;
  }

  /** Only the server's own error proves that a statement which was sent has not committed. */
  private boolean commit(OptimisticWrite write, boolean autoCommit) {
    gate.requireOpen();
    boolean isConnected = false;
    boolean mayHaveCommitted = false;
    try (Connection connection = Objects.requireNonNull(jdbc.getDataSource()).getConnection()) {
      isConnected = true;
      connection.setAutoCommit(autoCommit); // the pool rolls back, and restores its own setting
      mayHaveCommitted = autoCommit;
      if (!write.execute(connection)) {
        return false;
      }
      if (!autoCommit) {
        mayHaveCommitted = true;
        connection.commit();
      }
      return true;
    } catch (SQLException e) {
      rowCache.clear();
      if (mayHaveCommitted) {
        gate.commitFailed(e);
      }
      String state = String.valueOf(e.getSQLState());
      if (isConnected && (REFUSED.matcher(state).lookingAt() || DatabaseErrors.isReadOnly(e))) {
        log.debug("The database has refused an optimistic write; a transaction follows", e);
        return false;
      }
      throw new StoreUnavailableException(
          isConnected ? NO_ANSWER : NO_CONNECTION,
          e,
          !mayHaveCommitted || state.equals(LOCK_TIMEOUT) || state.equals(QUERY_CANCELED));
    } finally {
      idle.changed();
    }
  }

  /** Returns what collects this thread's writes; null in a transaction, and outside any. */
  public @Nullable OptimisticWrite optimisticWrite() {
    return OPTIMISTIC.get();
  }

  public RowCache rowCache() {
    return rowCache;
  }

  private static void abortOptimisticWrite() {
    OptimisticWrite write = OPTIMISTIC.get();
    if (write != null) {
      throw write.abort();
    }
  }

  private static void runAfterCommit(List<Runnable> actions) {
    actions.forEach(action -> Threads.guarded("warren-after-commit", action).run());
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
      if (AFTER_COMMIT.get() != null && isMySqlDeadlock(e)) {
        throw e; // the transaction around this read is repeated
      }
      throw unavailable(e, true);
    }
  }

  /** As {@link #read}, but only once for each key while the store is idle. */
  public <T> T readCached(String key, Supplier<T> work) {
    return idle.cached(key, () -> read(work));
  }

  /** The background jobs on this database that fail; see {@link FailingJobs#watching}. */
  public FailingJobs jobs() {
    return jobs;
  }

  public IdleState idle() {
    return idle;
  }

  /** Notes it again at the commit, because a probe in between does not see the change. */
  private void noteChange() {
    idle.changed();
    List<Runnable> actions = AFTER_COMMIT.get();
    if (actions != null) {
      actions.add(0, idle::changed);
    }
  }

  CommitGate gate() {
    return gate;
  }

  WriteTurns turns() {
    return turns;
  }

  /** Runs an action once this thread's transaction has committed, and has left its connection. */
  public static void afterCommit(Runnable action) {
    Objects.requireNonNull(AFTER_COMMIT.get(), "there is no transaction").add(action);
  }

  private <T extends @Nullable Object> T onceAndThen(Supplier<T> work) {
    gate.requireOpen();
    List<Runnable> actions = new ArrayList<>();
    AFTER_COMMIT.set(actions);
    T done;
    try {
      done = turns.take(() -> once(work));
    } finally {
      AFTER_COMMIT.remove();
    }
    runAfterCommit(actions);
    return done;
  }

  private <T extends @Nullable Object> T once(Supplier<T> work) {
    boolean[] committing = {false};
    try {
      return transactions.execute(status -> {
        if (postgres != null && !postgres.areSessionsLimited()) {
          jdbc.execute(PostgresConnections.BEGIN_TRANSACTION);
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
      if (committing[0] && postgres != null) {
        gate.commitFailed(e);
      }
      throw unavailable(e, !committing[0]);
    }
  }

  private StoreUnavailableException unavailable(RuntimeException e, boolean certain) {
    rowCache.clear();
    String what = e instanceof CannotCreateTransactionException ? NO_CONNECTION : NO_ANSWER;
    return new StoreUnavailableException(what, e, certain);
  }

  /** Whether a transaction may have failed because it waited too long for a lock. */
  private static boolean hasWaited(StoreUnavailableException e) {
    return Causes.of(e).stream()
        .anyMatch(cause ->
            cause instanceof QueryTimeoutException
                || cause instanceof ConcurrencyFailureException
                || (cause instanceof SQLException sql && LOCK_TIMEOUT.equals(sql.getSQLState())));
  }

  private static boolean isMySqlDeadlock(RuntimeException e) {
    return Causes.of(e).stream()
        .anyMatch(cause ->
            cause instanceof SQLException sql && sql.getErrorCode() == MySqlErrors.DEADLOCK);
  }

  private static void pause(LostRaceException why) {
    int millis = ThreadLocalRandom.current().nextInt(1, LONGEST_PAUSE_MILLIS);
    if (!Threads.sleep(Duration.ofMillis(millis))) {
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
   * Begins a statement, which is written as {@link Dialect} describes. Statements for many rows are
   * batches.
   */
  public SqlStatement sql(String sql) {
    abortOptimisticWrite();
    return new SqlStatement(client.sql(renderer.render(sql)), dialect);
  }

  /**
   * A frequent statement with <code>{in :ids}</code>. PostgreSQL would plan it anew each time that
   * it sees a short array, which takes longer than to run it.
   */
  public SqlStatement sql(String sql, Collection<UUID> ids) {
    return sql(isPostgres() ? sql.replace("{in :ids}", "{in (select :ids)::uuid[]}") : sql)
        .param("ids", SqlValues.ids(ids));
  }

  /** Returns whether a query with positional parameters finds a row. */
  public boolean exists(String sql, Object... parameters) {
    return !sql(sql).params(parameters).query((row, index) -> true).list().isEmpty();
  }

  /**
   * Begins a statement that is a whole {@link #read} if it queries, or a {@link #write} if it
   * updates.
   */
  public SqlStatement standalone(String sql) {
    abortOptimisticWrite();
    return new SqlStatement(standalone.sql(renderer.render(sql)), dialect);
  }

  /** Runs a write that changes nothing, and waits for no other writer. */
  void requireWritable() {
    jdbc.execute(
        renderer.render("update task_group {index primary} set items = items where 1 = 0"));
  }

  /** Returns the number of rows that the database's statistics expect of a query; 0 on H2. */
  public long estimateRows(String query) {
    return sql("{explain} " + query)
        .query((plan, _) -> dialect.plannedRows(plan))
        .list()
        .getFirst();
  }

  /** Limits the time of statements, and notes their changes. */
  private class StoreTemplate extends JdbcTemplate {
    StoreTemplate(DataSource source) {
      super(source);
      setQueryTimeout(STATEMENT_SECONDS);
    }

    /**
     * H2 keeps the timeout for the whole session. Setting it again would empty the statement caches
     * of all sessions, so that each statement is parsed twice.
     */
    @Override
    protected void applyStatementSettings(Statement statement) throws SQLException {
      if (statement.getQueryTimeout() != getQueryTimeout()) {
        super.applyStatementSettings(statement);
      }
    }

    @Override
    protected DataAccessException translateException(
        String task, @Nullable String sql, SQLException e) {
      return super.translateException(task, sql, mySql == null ? e : mySql.failed(e));
    }

    /** Outside a transaction, a statement is one of its own. */
    @Override
    protected int update(
        PreparedStatementCreator statement, @Nullable PreparedStatementSetter values) {
      int rows = turns.take(() -> writing(values, setter -> super.update(statement, setter)));
      if (rows != 0) {
        noteChange();
      }
      return rows;
    }

    @Override
    public <T extends @Nullable Object> T query(
        PreparedStatementCreator statement,
        @Nullable PreparedStatementSetter values,
        ResultSetExtractor<T> rows) {
      return statement instanceof SqlProvider text
              && text.getSql() != null
              && WRITES.matcher(text.getSql()).lookingAt()
          ? writing(values, setter -> super.query(statement, setter, rows))
          : super.query(statement, values, rows);
    }

    /** Holds I6 for a write that commits by itself. */
    private <T extends @Nullable Object> T writing(
        @Nullable PreparedStatementSetter values,
        Function<@Nullable PreparedStatementSetter, T> write) {
      if (postgres == null || AFTER_COMMIT.get() != null) {
        return write.apply(values);
      }
      gate.requireOpen();
      try {
        return write.apply(statement -> {
          CommitGate.limitWithoutCancel(statement);
          if (values != null) {
            values.setValues(statement);
          }
        });
      } catch (DataAccessException e) {
        gate.commitFailed(e);
        throw e;
      }
    }

    @Override
    public int[] batchUpdate(String sql, BatchPreparedStatementSetter values) {
      int[] rows = super.batchUpdate(sql, values);
      noteChange();
      return rows;
    }
  }

  /** A {@link JdbcClient} runs its queries and updates through these two methods. */
  private final class StandaloneTemplate extends StoreTemplate {
    StandaloneTemplate(DataSource source) {
      super(source);
    }

    @Override
    public <T extends @Nullable Object> T query(
        PreparedStatementCreator statement,
        @Nullable PreparedStatementSetter values,
        ResultSetExtractor<T> rows) {
      return read(() -> super.query(statement, values, rows));
    }

    @Override
    protected int update(
        PreparedStatementCreator statement, @Nullable PreparedStatementSetter values) {
      return write(() -> super.update(statement, values));
    }
  }

  /**
   * Deletes at most so many of the rows that tasks have in a table. Returns whether more may be
   * left.
   */
  public boolean deleteSome(String table, Collection<UUID> tasks, int limit) {
    return sql(dialect.deleteSome(table, "task_id {in :ids}", "task_id"), tasks)
            .param("limit", limit)
            .update()
        == limit;
  }

  /** Runs a statement for each item, in their order. */
  public <T> void batch(String sql, List<T> items, ItemBinding<T> binding) {
    if (mySql != null && sql.startsWith("insert") && multiRow(sql).isInsert()) {
      runMerged(sql, items, binding);
    } else {
      counts(sql, items, binding);
    }
  }

  private MultiRowStatement multiRow(String sql) {
    return multiRowStatements.computeIfAbsent(
        sql, _ -> new MultiRowStatement(renderer.render(sql).strip()));
  }

  private <T> void runMerged(String sql, List<T> items, ItemBinding<T> binding) {
    List<List<?>> rows =
        items.stream().<List<?>>map(item -> ParameterBinder.values(binding, item)).toList();
    for (MultiRowStatement.Bound some : multiRow(sql).merge(rows)) {
      jdbc.update(some.sql.toString(), some.values.toArray());
    }
  }

  /**
   * As {@link #batch}, in any order, for statements that most tasks need. The items are different
   * rows, and the statement is one that {@link ArrayStatement} takes.
   */
  public <T> void batchAtOnce(String sql, List<T> items, ItemBinding<T> binding) {
    OptimisticWrite write = OPTIMISTIC.get();
    if (mySql != null) {
      runMerged(sql, items, binding);
      return;
    }
    if (!isPostgres() || items.size() < (write == null ? FEW_ROWS : 1)) {
      batch(sql, items, binding);
      return;
    }
    ArrayStatement.Bound all =
        ARRAY_STATEMENTS
            .computeIfAbsent(
                sql, _ -> new ArrayStatement(renderer.expand(sql), binding, items.get(0)))
            .with(items, binding);
    if (write == null) {
      jdbc.update(renderer.render(all.shape().sql()), statement -> all.bind(statement, 0));
    } else {
      write.add(all);
    }
  }

  /**
   * Runs a statement for each item, in their order, and returns the items whose statement changed a
   * row. An insert of several needs {@code select}: PostgreSQL's driver merges those with {@code
   * values}, and then has no count for each.
   */
  public <T> List<T> changed(String sql, List<T> items, ItemBinding<T> binding) {
    if (mySql != null && sql.contains(IF_ABSENT)) {
      String insert = sql.substring(0, sql.indexOf(IF_ABSENT));
      return items.stream().filter(item -> tryInsert(insert, item, binding)).toList();
    }
    int[] counts = counts(sql, items, binding);
    List<T> changed = new ArrayList<>(items.size());
    for (int i = 0; i < counts.length; i++) {
      if (counts[i] > 0) {
        changed.add(items.get(i));
      }
    }
    return List.copyOf(changed);
  }

  /** MySQL counts a duplicate like a new row, but its transaction outlives a failed statement. */
  private <T> boolean tryInsert(String sql, T item, ItemBinding<T> binding) {
    try {
      batch(sql, List.of(item), binding);
      return true;
    } catch (DuplicateKeyException e) {
      return false;
    }
  }

  private <T> int[] counts(String sql, List<T> items, ItemBinding<T> binding) {
    if (items.isEmpty()) {
      return new int[0];
    }
    abortOptimisticWrite();
    return jdbc.batchUpdate(
        renderer.render(sql),
        new BatchPreparedStatementSetter() {
          @Override
          public void setValues(PreparedStatement statement, int i) throws SQLException {
            binding.bind(new ParameterBinder(dialect.parametersOf(statement)), items.get(i));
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
