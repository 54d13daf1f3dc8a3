package dev.warren.it.jdbc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.zaxxer.hikari.HikariDataSource;
import dev.warren.AsyncResult;
import dev.warren.StoredTasks;
import dev.warren.TaskRef;
import dev.warren.Warren;
import dev.warren.WorkerPool;
import dev.warren.it.kit.Deadline;
import dev.warren.it.kit.WorkerProcess;
import dev.warren.wire.ItemPlace;
import dev.warren.wire.TaskMessage;
import dev.warren.worker.Task;
import dev.warren.worker.execute.TaskRegistry;
import dev.warren.worker.execute.ThreadExecutor;
import dev.warren.worker.outcome.Outcome;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;
import tools.jackson.databind.json.JsonMapper;

/** A task with once has its effect once, however often it is delivered. */
class OnceTest {
  @AutoClose private static LedgerSite site;

  @AutoClose("shutdownNow")
  private final ScheduledExecutorService threads = Executors.newScheduledThreadPool(3);

  private final long entry = LedgerContext.newEntry();
  private final String id = UUID.randomUUID().toString();

  @BeforeAll
  static void makeSite() {
    site = new LedgerSite();
  }

  @Test
  void afterAKillJustAfterTheCommitTheCallerGetsTheFirstResult() throws Exception {
    HikariDataSource pool = UserDatabase.POSTGRESQL.newPool();
    String queue = site.newQueue();
    try (LedgerContext second = new LedgerContext(pool, site.uri, queue).withTables();
        WorkerProcess first =
            WorkerProcess.on(site.uri)
                .runningOnPostgres(LedgerApplication.class, pool.getJdbcUrl())
                .queue(queue)
                .set("ledger.halt", "after-once:1")
                .startReady();
        Warren warren = Warren.connect(site.uri)) {
      AsyncResult<String> result = warren.pool(queue).applyAsync(Ledger.BOOK, entry);
      assertThat(first.awaitExit()).isEqualTo(137);

      second.start();

      assertThat(result.get(Deadline.HEALED)).startsWith(first.pid() + " ");
      assertThat(second.effects(entry)).isOne();
      assertThat(second.ledger().runs(entry)).isZero();
    }
  }

  @ParameterizedTest
  @MethodSource(UserDatabase.EACH)
  void ofTwoCopiesAtATimeOneEntersTheMethodAndBothGetItsResult(UserDatabase database)
      throws Exception {
    LedgerContext app = site.on(database);
    CompletableFuture<Future<Outcome>> second = new CompletableFuture<>();
    app.ledger()
        .script(
            entry,
            () -> {
              Future<Outcome> copy = threads.submit(() -> deliver(app, Ledger.BOOK));
              second.complete(copy);
              Deadline.await(
                  "the copy has begun",
                  Deadline.TASK,
                  () -> app.pool.getHikariPoolMXBean().getActiveConnections() > 1);
              Thread.sleep(200);
              return assertThat(copy).isNotDone();
            });

    Outcome first = deliver(app, Ledger.BOOK);

    assertThat(first).isInstanceOf(Outcome.Succeeded.class);
    assertThat(second.get().get()).isEqualTo(first);
    assertThat(List.of(app.ledger().runs(entry), app.effects(entry))).containsExactly(1, 1);
  }

  @ParameterizedTest
  @MethodSource(UserDatabase.EACH)
  void aFlushThatFailsAtTheCommitLeavesNoMarker(UserDatabase database) {
    LedgerContext app = site.on(database);
    app.jdbc().update("insert into booking values (?)", entry);
    app.ledger().script(entry, () -> app.persist(entry));

    assertThat(deliver(app, Ledger.BOOK)).isInstanceOf(Outcome.Failed.class);
    assertThat(app.count("warren_once where task_id = '" + id + "'")).isZero();

    app.jdbc().update("delete from booking where entry = ?", entry);
    assertThat(deliver(app, Ledger.BOOK)).isInstanceOf(Outcome.Succeeded.class);
    assertThat(List.of(app.effects(entry), app.count("booking where entry = " + entry)))
        .containsExactly(1, 1);
  }

  @ParameterizedTest
  @MethodSource(UserDatabase.EACH)
  void aDeadlockRepeatsTheTransactionOfATaskWithoutRetries(UserDatabase database) throws Exception {
    LedgerContext app = site.on(database);
    long other = LedgerContext.newEntry();
    app.jdbc().update("insert into booking values (?), (?)", entry, other);
    String lock = "select entry from booking where entry = ? for update";
    CountDownLatch bothHoldOne = new CountDownLatch(2);
    for (long[] order : new long[][] {{entry, other}, {other, entry}}) {
      app.ledger()
          .script(
              order[0],
              () -> {
                app.jdbc().queryForList(lock, order[0]);
                bothHoldOne.countDown();
                bothHoldOne.await();
                return app.jdbc().queryForList(lock, order[1]);
              });
    }

    assertBothSucceedAfterARepeat(app, other);
  }

  @Test
  void aSerializationFailureRepeatsTheTransactionOfATaskWithoutRetries() throws Exception {
    HikariDataSource pool = UserDatabase.POSTGRESQL.newPool();
    pool.setTransactionIsolation("TRANSACTION_SERIALIZABLE");
    try (LedgerContext app = site.own(pool).withTables().start()) {
      long other = LedgerContext.newEntry();
      CountDownLatch bothHaveRead = new CountDownLatch(2);
      Callable<?> readWhatTheOtherWrites =
          () -> {
            app.count("effect");
            bothHaveRead.countDown();
            return bothHaveRead.await(1, TimeUnit.MINUTES);
          };
      app.ledger().script(entry, readWhatTheOtherWrites);
      app.ledger().script(other, readWhatTheOtherWrites);

      assertBothSucceedAfterARepeat(app, other);
    }
  }

  @Test
  void aRowThatHasChangedSinceMariaDbsSnapshotRepeatsTheTransaction() {
    LedgerContext app = site.on(UserDatabase.MARIADB);
    app.jdbc().update("insert into booking values (?)", entry);
    String delete = "delete from booking where entry = ?";
    app.ledger()
        .script(
            entry,
            () -> {
              app.count("booking");
              threads.submit(() -> app.jdbc().update(delete, entry)).get();
              return app.jdbc().update(delete, entry);
            });

    assertThat(deliver(app, Ledger.BOOK)).isInstanceOf(Outcome.Succeeded.class);
    assertThat(List.of(app.ledger().runs(entry), app.effects(entry))).containsExactly(2, 1);
  }

  private void assertBothSucceedAfterARepeat(LedgerContext app, long other) throws Exception {
    WorkerPool pool = app.beans.getBean(WorkerPool.class);
    for (AsyncResult<String> result :
        List.of(pool.applyAsync(Ledger.BOOK, entry), pool.applyAsync(Ledger.BOOK, other))) {
      result.get(Deadline.TASK);
    }
    assertThat(app.ledger().runs(entry) + app.ledger().runs(other)).isGreaterThan(2);
    assertThat(List.of(app.effects(entry), app.effects(other))).containsExactly(1, 1);
  }

  @Test
  void aConnectionThatIsLostBeforeTheCommitRepeatsTheTransaction() {
    LedgerContext app = site.on(UserDatabase.POSTGRESQL);
    app.ledger()
        .script(
            entry,
            () -> {
              int session = app.jdbc().queryForObject("select pg_backend_pid()", Integer.class);
              return app.ledger().runs(entry) > 1
                  || threads
                      .submit(() ->
                          app.jdbc()
                              .queryForObject(
                                  "select pg_terminate_backend(?, 5000)", Boolean.class, session))
                      .get();
            });

    assertThat(deliver(app, Ledger.BOOK)).isInstanceOf(Outcome.Succeeded.class);
    assertThat(List.of(app.ledger().runs(entry), app.effects(entry))).containsExactly(2, 1);
  }

  @Test
  void aTaskThatIsEnqueuedInsideTakesEffectOnce() throws Exception {
    site.engine();
    LedgerContext app = site.on(UserDatabase.POSTGRESQL);
    app.ledger().script(entry, () -> assertThat(app.ledger().runs(entry)).isGreaterThan(1));

    assertThat(Stream.generate(() -> deliver(app, Ledger.TRANSFER)).limit(3))
        .hasExactlyElementsOfTypes(
            Outcome.Failed.class, Outcome.Succeeded.class, Outcome.Succeeded.class);

    app.result(app.commitNote(LedgerContext.newEntry()));
    app.awaitEmptyOutbox();
    Deadline.await("the inner task has run", Deadline.TASK, () -> app.effects(-entry) == 1);
    assertThat(
            site.engine()
                .rest()
                .get("/api/v1/tasks?task=ledger.book")
                .json()
                .findValuesAsString("task"))
        .hasSize(1);
  }

  @ParameterizedTest
  @MethodSource(UserDatabase.EACH)
  void aChunkThatIsDeliveredAgainRunsOnlyTheItemsThatHaveNotCommitted(UserDatabase database) {
    LedgerContext app = site.on(database);
    app.ledger().script(-entry, () -> assertThat(app.ledger().runs(-entry)).isGreaterThan(1));
    Object[] chunk = {Map.of("task", "ledger.book"), List.of(entry, entry, -entry)};

    assertThat(deliver(app, "celery.map", chunk)).isInstanceOf(Outcome.Failed.class);
    Outcome again = deliver(app, "celery.map", chunk);

    assertThat(again).isInstanceOf(Outcome.Succeeded.class);
    assertThat(deliver(app, "celery.map", chunk)).isEqualTo(again);
    assertThat(List.of(app.ledger().runs(entry), app.effects(entry), app.effects(-entry)))
        .containsExactly(2, 2, 1);
  }

  @Test
  void theRestOfAStoredPartIsKnownUnderItsNewId() {
    LedgerContext app = site.on(UserDatabase.H2);
    TaskMessage whole =
        message(id, "celery.map", Map.of("task", "ledger.book"), List.of(entry, -entry));
    TaskMessage rest = message(UUID.randomUUID().toString(), "ledger.book", -entry);

    deliver(app, whole.withHeaders(Map.of(ItemPlace.HEADER, new ItemPlace(id, 0).text())));
    Outcome again =
        deliver(app, rest.withHeaders(Map.of(ItemPlace.HEADER, new ItemPlace(id, 1).text())));

    assertThat(again).isInstanceOf(Outcome.Succeeded.class);
    assertThat(List.of(app.effects(entry), app.effects(-entry))).containsExactly(1, 1);
  }

  @Test
  void aChildProcessThatDiesAfterItsCommitHasHadItsEffect() throws Exception {
    try (HikariDataSource pool = UserDatabase.POSTGRESQL.newPool()) {
      JdbcTemplate jdbc = new JdbcTemplate(pool);
      jdbc.execute(LedgerApplication.TABLES);
      String queue = site.newQueue();
      WorkerProcess worker =
          WorkerProcess.on(site.uri)
              .runningOnPostgres(LedgerApplication.class, pool.getJdbcUrl())
              .queue(queue)
              .concurrency(1)
              .set("warren.worker.isolation", "process")
              .set("ledger.halt", "after-once:2") // the interceptor of each child counts anew
              .startReady();
      try (worker;
          Warren warren = Warren.connect(site.uri)) {
        String first = warren.pool(queue).apply(Deadline.HEALED, Ledger.BOOK, -entry);
        String second = warren.pool(queue).apply(Deadline.HEALED, Ledger.BOOK, entry);
        Deadline.await(
            "the worker has lost the child", Deadline.TASK, () -> worker.log().contains("137"));

        String child = first.substring(0, first.indexOf(' ') + 1);
        assertThat(child).isNotEqualTo(worker.pid() + " ");
        assertThat(second).startsWith(child);
        assertThat(jdbc.queryForList("select entry from effect", Long.class))
            .containsExactly(-entry, entry);
      }
    }
  }

  @ParameterizedTest
  @MethodSource(UserDatabase.EACH)
  void markersExpire(UserDatabase database) {
    try (LedgerContext app =
        site.own(database.newPool()).set("warren.jdbc.once-retention", "1s").withTables().start()) {
      app.jdbc()
          .update(
              "insert into warren_once values ('young', 'ledger.book', 0, ?, null)",
              Long.MAX_VALUE);
      assertThat(deliver(app, Ledger.BOOK)).isInstanceOf(Outcome.Succeeded.class);

      Deadline.await("the marker is gone", Deadline.TASK, () -> app.count("warren_once") == 1);
      assertThat(app.count("warren_once where task_id = 'young'")).isOne();
    }
  }

  public static class Apart {
    @Task(value = "ledger.apart", once = true)
    @Transactional(propagation = Propagation.REQUIRES_NEW)
    public void apart() {}
  }

  @Test
  void aTaskThatWouldLeaveTheTransactionStopsTheStart() {
    try (LedgerContext app = site.own(UserDatabase.H2.newPool())) {
      app.beans.register(Apart.class);

      assertThatThrownBy(app::start)
          .rootCause()
          .hasMessageContainingAll("ledger.apart", "@Transactional");
    }
  }

  private Outcome deliver(LedgerContext app, TaskRef<?> task) {
    return deliver(app, task.name(), entry);
  }

  /** Runs a copy of this test's message, as a slot of the worker does. */
  private Outcome deliver(LedgerContext app, String task, Object... arguments) {
    return deliver(app, message(id, task, arguments));
  }

  private static TaskMessage message(String id, String task, Object... arguments) {

    List<Object> args = new ArrayList<>();
    for (Object argument : arguments) {
      args.add(JsonMapper.shared().valueToTree(argument));
    }
    return TaskMessage.of(id, task, args, Map.of());
  }

  private Outcome deliver(LedgerContext app, TaskMessage message) {
    return new ThreadExecutor(app.beans.getBean(TaskRegistry.class), threads)
        .run(message, () -> false, progress -> {});
  }

  @Test
  void aStoredTaskInAChildAsksItsStoreAndCommits() throws Exception {
    try (LedgerSite own = new LedgerSite();
        HikariDataSource pool = UserDatabase.POSTGRESQL.newPool()) {
      own.engine();
      JdbcTemplate jdbc = new JdbcTemplate(pool);
      jdbc.execute(LedgerApplication.TABLES);
      String queue = own.newQueue();
      WorkerProcess worker =
          WorkerProcess.on(own.uri)
              .runningOnPostgres(LedgerApplication.class, pool.getJdbcUrl())
              .queue(queue)
              .concurrency(1)
              .set("warren.worker.isolation", "process")
              .startReady();
      try (worker;
          Warren warren = Warren.connect(own.uri)) {
        StoredTasks tasks = warren.stored();
        tasks
            .result(tasks.enqueue(Ledger.BOOK.with(entry).onQueue(queue).withId(id)))
            .get(Deadline.HEALED);

        assertThat(jdbc.queryForList("select entry from effect", Long.class))
            .containsExactly(entry);
      }
    }
  }
}
