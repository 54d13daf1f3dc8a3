package dev.warren.it.jdbc;

import static dev.warren.it.kit.DatabaseProxy.Fault.LOST_ANSWER;
import static dev.warren.it.kit.DatabaseProxy.Fault.SILENCE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import com.zaxxer.hikari.HikariDataSource;
import dev.warren.it.kit.Ci;
import dev.warren.it.kit.DatabaseProxy;
import dev.warren.it.kit.Deadline;
import dev.warren.it.kit.TestPostgres;
import dev.warren.jdbc.JdbcSettings;
import dev.warren.jdbc.Outbox;
import dev.warren.wire.TaskMessage;
import dev.warren.worker.execute.TaskRegistry;
import dev.warren.worker.execute.ThreadExecutor;
import dev.warren.worker.outcome.Outcome;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.springframework.jdbc.core.ConnectionCallback;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.support.JdbcTransactionManager;
import org.springframework.transaction.TransactionDefinition;
import tools.jackson.databind.node.LongNode;

/** The application's database fails over. No task with once fails, and the outbox goes on. */
@Tag(Ci.SLOW)
class FailoverTest {
  private static final String RESULT = "update warren_once set result";

  @AutoClose private static LedgerSite site;

  @AutoClose("shutdownNow")
  private final ScheduledExecutorService threads = Executors.newScheduledThreadPool(3);

  private final long entry = LedgerContext.newEntry();
  private HikariDataSource admin;
  private DatabaseProxy proxy;
  private LedgerContext app;

  @BeforeAll
  static void makeSite() {
    site = new LedgerSite();
  }

  @AfterEach
  void closeAll() throws Exception {
    proxy.close(); // first, so that nothing waits for a silent connection
    app.close();
    admin.close();
  }

  static Stream<UserDatabase> servers() {
    return UserDatabase.ofThisTurn().filter(database -> database != UserDatabase.H2);
  }

  static Stream<UserDatabase> mySql() {
    return servers().filter(database -> database != UserDatabase.POSTGRESQL);
  }

  static Stream<Arguments> serversAndManagers() {
    return withManagers(servers());
  }

  static Stream<Arguments> mySqlAndManagers() {
    return withManagers(mySql());
  }

  private static Stream<Arguments> withManagers(Stream<UserDatabase> databases) {
    return databases.flatMap(one -> Stream.of(arguments(one, false), arguments(one, true)));
  }

  @ParameterizedTest
  @MethodSource("serversAndManagers")
  void aCommitWhoseAnswerIsLostSucceedsAndDoesNotRunAgain(UserDatabase database, boolean isJpa) {
    start(database, isJpa);
    proxy.breakAt(LOST_ANSWER, RESULT, "commit");

    assertThat(deliverUntilBegun(entry)).isInstanceOf(Outcome.Succeeded.class);

    assertThat(proxy.hasBroken()).isTrue();
    assertThat(List.of(app.ledger().runs(entry), app.effects(entry))).containsExactly(1, 1);
  }

  /** PostgreSQL's driver sends nothing before a transaction's first statement. */
  @ParameterizedTest
  @MethodSource("mySqlAndManagers")
  void aTransactionThatBeginsOnASilentConnectionGoesOn(UserDatabase database, boolean isJpa) {
    start(database, isJpa);
    proxy.breakAt(SILENCE, "autocommit=0");

    assertThat(deliverUntilBegun(entry)).isInstanceOf(Outcome.Succeeded.class);

    assertThat(proxy.hasBroken()).isTrue();
  }

  /** The server keeps the silent session and its marker, as it does that of a dead machine. */
  @ParameterizedTest
  @MethodSource("servers")
  void aCopyEndsAnAbandonedTransactionButNotAnOlderOneThatIsAlive(UserDatabase database)
      throws Exception {
    start(database, false);
    long slow = LedgerContext.newEntry();
    CountDownLatch mayEnd = new CountDownLatch(1);
    app.ledger().script(slow, () -> mayEnd.await(3, TimeUnit.MINUTES));
    Future<Outcome> alive = threads.submit(() -> deliver(slow));
    Deadline.await("the slow task runs", Deadline.TASK, () -> app.ledger().runs(slow) == 1);
    proxy.breakAt(SILENCE, RESULT, "commit");

    assertThat(deliverUntilBegun(entry)).isInstanceOf(Outcome.Succeeded.class);
    assertThat(deliver(slow)).isInstanceOf(Outcome.NotStarted.class);
    mayEnd.countDown();

    assertThat(alive.get()).isInstanceOf(Outcome.Succeeded.class);
    assertThat(List.of(app.ledger().runs(entry), app.effects(entry))).containsExactly(2, 1);
    assertThat(List.of(app.ledger().runs(slow), app.effects(slow))).containsExactly(1, 1);
  }

  /** A transaction of PostgreSQL that has written cannot become read-only. */
  @ParameterizedTest
  @MethodSource("mySqlAndManagers")
  void aServerThatBecomesReadOnlyUnderATaskDefersIt(UserDatabase database, boolean isJpa) {
    start(database, isJpa);
    JdbcTemplate server = new JdbcTemplate(admin);
    app.ledger()
        .script(
            entry,
            () -> {
              server.execute("set global read_only = " + (app.ledger().runs(entry) == 1 ? 1 : 0));
              return app.jdbc().update("insert into booking values (?)", entry);
            });
    try {
      assertThat(deliver(entry)).isInstanceOf(Outcome.NotStarted.class);
    } finally {
      server.execute("set global read_only = 0");
    }

    assertThat(deliverUntilBegun(entry)).isInstanceOf(Outcome.Succeeded.class);
    assertThat(List.of(app.ledger().runs(entry), app.effects(entry))).containsExactly(2, 1);
  }

  @ParameterizedTest
  @MethodSource("servers")
  void aPoolLosesItsConnectionsToAFormerPrimary(UserDatabase database) throws SQLException {
    start(database, false);
    demoteConnections(database);

    assertThat(deliverUntilBegun(entry)).isInstanceOf(Outcome.Succeeded.class);
  }

  @ParameterizedTest
  @MethodSource("servers")
  void anIdleOutboxNoticesThatItReadsAFormerPrimary(UserDatabase database) throws SQLException {
    start(database, false);
    JdbcTemplate server = new JdbcTemplate(admin);
    boolean isPostgres = database == UserDatabase.POSTGRESQL;
    String session = isPostgres ? "select pg_backend_pid()" : "select connection_id()";
    Set<String> old = new HashSet<>();
    onEachConnection(statement -> {
      try (var row = statement.executeQuery(session)) {
        old.add(row.next() ? row.getString(1) : "");
      }
    });
    try {
      if (isPostgres) {
        demoteConnections(database);
      } else {
        server.execute("set global read_only = 1");
      }

      Deadline.await(
          "the pool has new connections",
          Deadline.TASK,
          () -> !old.contains(app.jdbc().queryForObject(session, String.class)));
    } finally {
      if (!isPostgres) {
        server.execute("set global read_only = 0");
      }
    }
  }

  @ParameterizedTest
  @MethodSource("servers")
  void aTaskThatWritesInAReadOnlyTransactionOfItsOwnFailsAtOnce(UserDatabase database) {
    start(database, false);
    app.ledger()
        .script(
            entry,
            () ->
                app.transaction(TransactionDefinition.PROPAGATION_REQUIRES_NEW)
                    .execute(open -> {
                      app.jdbc().execute("set transaction read only");
                      return app.jdbc().update("insert into booking values (?)", entry);
                    }));

    assertThat(deliver(entry)).isInstanceOf(Outcome.Failed.class);
    assertThat(List.of(app.ledger().runs(entry), app.effects(entry))).containsExactly(1, 0);
  }

  /** The silent session has claimed the row, and the server has to take its lock away. */
  @ParameterizedTest
  @MethodSource("servers")
  void theOutboxSendsARowWhoseSweepHasFallenSilent(UserDatabase database) throws Exception {
    start(database, false);
    Set<UUID> sent = ConcurrentHashMap.newKeySet();
    try (HikariDataSource pool = database.newPool();
        DatabaseProxy own = new DatabaseProxy(withTexts(pool.getJdbcUrl()))) {
      pool.setJdbcUrl(own.url());
      own.breakAt(SILENCE, "for update skip locked", "update warren_outbox");
      StandInIntake intake =
          new StandInIntake(
              app.tasks().atOnce(),
              row -> {
                sent.add(row.id());
                return CompletableFuture.completedFuture(null);
              });
      try (Outbox outbox =
              Outbox.start(intake, pool, JdbcSettings.defaults().withCreateTables(true));
          Connection connection = pool.getConnection()) {
        UUID id = outbox.on(connection).enqueue(Ledger.NOTE.with(entry)).uuid();

        assertThat(connection.getNetworkTimeout()).isZero();
        Deadline.await("the row is sent", Deadline.TASK, () -> sent.contains(id));
        assertThat(own.hasBroken()).isTrue();
      }
    }
  }

  @ParameterizedTest
  @MethodSource("mySqlAndManagers")
  void theApplicationFindsItsConnectionsAsItLeftThem(UserDatabase database, boolean isJpa)
      throws SQLException {
    start(database, isJpa);
    ConnectionCallback<Integer> timeout = Connection::getNetworkTimeout;
    app.ledger().script(entry, () -> assertThat(app.jdbc().execute(timeout)).isZero());

    assertThat(deliver(entry)).isInstanceOf(Outcome.Succeeded.class);
    assertThat(deliver(entry)).isInstanceOf(Outcome.Succeeded.class);

    onEachConnection(statement -> {
      try (var row =
          statement.executeQuery(
              "select release_all_locks(), @@wait_timeout = @@global.wait_timeout")) {
        assertThat(row.next()).isTrue();
        assertThat(List.of(row.getInt(1), row.getInt(2))).containsExactly(0, 1);
      }
    });
  }

  /** The application's user has no rights on the server, so read_only holds for it. */
  private void start(UserDatabase database, boolean isJpa) {
    admin = database.newPool();
    proxy = new DatabaseProxy(withTexts(admin.getJdbcUrl()));
    HikariDataSource pool = database.pool(proxy.url());
    pool.setUsername(TestPostgres.USER);
    pool.setPassword(TestPostgres.PASSWORD);
    pool.setMaximumPoolSize(4);
    app = site.own(pool).withTables();
    // Spring Boot's manager tries to roll back a failed commit, and then throws only that failure.
    var _ = isJpa ? app.startWithJpa() : app.start(new JdbcTransactionManager(pool));
  }

  private static String withTexts(String url) {
    return url.startsWith("jdbc:postgresql:") ? url + "?prepareThreshold=0" : url;
  }

  /** Leaves only connections that cannot write in the pool. New ones can. */
  private void demoteConnections(UserDatabase database) throws SQLException {
    String sql =
        database == UserDatabase.POSTGRESQL
            ? "set default_transaction_read_only = on"
            : "set session transaction read only";
    onEachConnection(statement -> statement.execute(sql));
  }

  private interface StatementUse {
    void accept(Statement statement) throws SQLException;
  }

  private void onEachConnection(StatementUse use) throws SQLException {
    List<Connection> taken = new ArrayList<>();
    try {
      while (taken.size() < app.pool.getMaximumPoolSize()) {
        taken.add(app.pool.getConnection());
        try (Statement statement = taken.getLast().createStatement()) {
          use.accept(statement);
        }
      }
    } finally {
      for (Connection connection : taken) {
        connection.close();
      }
    }
  }

  /** Delivers the task again for as long as it is deferred, as its source does. */
  private Outcome deliverUntilBegun(long its) {
    return Deadline.awaitValue(
        "the task begins",
        Deadline.HEALED,
        () -> {
          Outcome outcome = deliver(its);
          return outcome instanceof Outcome.NotStarted ? null : outcome;
        });
  }

  private Outcome deliver(long its) {
    TaskMessage message =
        TaskMessage.of(
            new UUID(0, its).toString(),
            Ledger.BOOK.name(),
            List.of(LongNode.valueOf(its)),
            Map.of());
    return new ThreadExecutor(app.beans.getBean(TaskRegistry.class), threads)
        .run(message, () -> false, progress -> {});
  }
}
