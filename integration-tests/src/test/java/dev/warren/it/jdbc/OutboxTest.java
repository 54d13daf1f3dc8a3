package dev.warren.it.jdbc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.zaxxer.hikari.HikariDataSource;
import dev.warren.StoredTasks;
import dev.warren.TaskCall;
import dev.warren.TaskId;
import dev.warren.TaskStatus;
import dev.warren.Warren;
import dev.warren.WarrenException;
import dev.warren.WarrenException.ConfigurationException;
import dev.warren.client.stored.Intake;
import dev.warren.it.kit.AmqpProxy;
import dev.warren.it.kit.Ci;
import dev.warren.it.kit.ClientProcess;
import dev.warren.it.kit.Deadline;
import dev.warren.it.kit.PlainAmqp;
import dev.warren.it.kit.TestBroker;
import dev.warren.it.kit.TestPostgres;
import dev.warren.it.kit.WorkerProcess;
import dev.warren.jdbc.JdbcSettings;
import dev.warren.jdbc.Outbox;
import io.micrometer.observation.Observation;
import io.micrometer.observation.ObservationRegistry;
import jakarta.persistence.EntityManagerFactory;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Savepoint;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import javax.sql.DataSource;
import liquibase.integration.spring.SpringLiquibase;
import org.flywaydb.core.Flyway;
import org.jooq.DSLContext;
import org.jooq.SQLDialect;
import org.jooq.impl.DSL;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.factory.support.RootBeanDefinition;
import org.springframework.boot.micrometer.observation.autoconfigure.ObservationAutoConfiguration;
import org.springframework.core.io.DefaultResourceLoader;
import org.springframework.dao.DataAccessException;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DataSourceTransactionManager;
import org.springframework.jdbc.datasource.DelegatingDataSource;
import org.springframework.jdbc.datasource.TransactionAwareDataSourceProxy;
import org.springframework.jdbc.datasource.lookup.AbstractRoutingDataSource;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.ReactiveTransactionManager;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.transaction.support.TransactionTemplate;
import tools.jackson.databind.JsonNode;

/** Tasks commit with the application's transaction. */
@Timeout(1800)
class OutboxTest {
  @AutoClose private static LedgerSite site;

  private final long entry = LedgerContext.newEntry();
  private final List<TaskId<String>> undone = new ArrayList<>();

  @BeforeAll
  static void startEngine() {
    site = new LedgerSite();
    site.engine();
  }

  @Test
  void aProxyOfHibernateIsRefusedWithItsRemedy() {
    LedgerContext app = site.on(UserDatabase.H2);
    app.transaction()
        .executeWithoutResult(open -> app.jdbc().update("insert into booking values (?)", entry));
    try (var entities = app.beans.getBean(EntityManagerFactory.class).createEntityManager()) {
      Object proxy = entities.getReference(LedgerContext.Booking.class, entry);

      assertThatThrownBy(() -> app.tasks().enqueue(Ledger.NOTE.with(proxy)))
          .hasMessageContainingAll("Booking", "pass its id")
          .hasMessageNotContaining("ByteBuddy");
    }
  }

  @ParameterizedTest
  @MethodSource(UserDatabase.EACH)
  void aTaskRunsIfItsTransactionWithJpaCommitsAndNotAfterARollback(UserDatabase database)
      throws Exception {
    LedgerContext app = site.on(database);
    app.ledger()
        .script(entry, () -> assertThat(app.count("booking where entry = " + entry)).isOne());

    TaskId<String> id =
        app.transaction()
            .execute(open -> {
              app.persist(entry);
              return app.note(entry);
            });
    assertThatThrownBy(() ->
            app.transaction()
                .executeWithoutResult(open -> {
                  undone.add(app.note(-entry));
                  app.persist(entry); // fails at the commit
                }))
        .isInstanceOf(DataAccessException.class);

    app.result(id);
    app.assertNoSuchTasks(undone);
    assertThat(app.effects(entry)).isOne();
  }

  @ParameterizedTest
  @MethodSource(UserDatabase.EACH)
  void callsThatMayShareAKeyLeaveInOrderAcrossTheirSeries(UserDatabase database) throws Exception {
    List<UUID> sent = new CopyOnWriteArrayList<>();
    List<UUID> written = new ArrayList<>();
    StoredTasks intake =
        new StandInIntake(
            site.on(database).tasks(),
            one -> {
              sent.add(one.id());
              return CompletableFuture.completedFuture(null);
            });
    try (HikariDataSource pool = database.newPool();
        Outbox outbox = Outbox.start(intake, pool, JdbcSettings.defaults().withCreateTables(true));
        Connection connection = pool.getConnection()) {
      connection.setAutoCommit(false);
      TaskCall<String> keyless = Ledger.NOTE.with(entry).inOrder();
      TaskCall<String> named = keyless.key("k");
      TaskCall<String> unique = Ledger.NOTE.with(entry).unique("u");
      TaskCall<String> both = unique.key("a").inOrder();
      outbox
          .on(connection)
          .enqueueAll(List.of(unique, unique, unique, both, both, both.key("b"), unique))
          .forEach(id -> written.add(id.uuid()));
      connection.commit();
      Deadline.await("all are sent", Deadline.TASK, () -> sent.containsAll(written));
      outbox
          .on(connection)
          .enqueueAll(List.of(named, named, keyless, keyless, named, keyless))
          .forEach(id -> written.add(id.uuid()));
      connection.commit();

      Deadline.await("all are sent", Deadline.TASK, () -> sent.containsAll(written));
      assertThat(sent.stream().distinct()).containsExactlyElementsOf(written);
    }
  }

  @Test
  void aTransactionThatCannotKnowWhetherAnIdIsFreeThrows() {
    TaskCall<String> call = Ledger.NOTE.with(entry).withId(UUID.randomUUID().toString());
    try (LedgerSite noEngine = new LedgerSite();
        LedgerContext app = noEngine.own(UserDatabase.H2.newPool()).withTables().start()) {
      app.transaction()
          .executeWithoutResult(open ->
              List.of(app.tasks(), app.tasks().afterCommit())
                  .forEach(tasks ->
                      assertThatThrownBy(() -> tasks.enqueue(call))
                          .hasMessageContaining("idempotencyKey")));

      assertThat(app.count("warren_outbox")).isZero();
    }
  }

  @Test
  void aRowThatIsRoutedToADatabaseWithoutASenderIsRefused() {
    Set<Thread> ofTenant = ConcurrentHashMap.newKeySet();
    AbstractRoutingDataSource routing =
        new AbstractRoutingDataSource() {
          @Override
          protected Object determineCurrentLookupKey() {
            return ofTenant.contains(Thread.currentThread());
          }
        };
    try (LedgerContext app = site.own(UserDatabase.H2.newPool()).withTables();
        HikariDataSource tenant = UserDatabase.H2.newPool()) {
      routing.setTargetDataSources(Map.of(false, app.pool, true, tenant));
      app.beans.registerBean("routing", DataSource.class, () -> routing);
      app.set("warren.jdbc.data-source", "routing").set("warren.worker.enabled", false).start();
      Runnable enqueue =
          () ->
              new TransactionTemplate(new DataSourceTransactionManager(routing))
                  .executeWithoutResult(open -> {
                    app.note(entry);
                    open.setRollbackOnly();
                  });

      enqueue.run();
      ofTenant.add(Thread.currentThread());
      assertThatThrownBy(enqueue::run).hasMessageContainingAll("routes", "Outbox.start");

      Outbox ofItsOwn =
          Outbox.start(app.tasks(), tenant, JdbcSettings.defaults().withCreateTables(true));
      enqueue.run();
      ofItsOwn.close();
    }
  }

  @ParameterizedTest
  @MethodSource(UserDatabase.EACH)
  void savepointsAndInnerTransactionsDecideForTheirOwnTasks(UserDatabase database)
      throws Exception {
    try (LedgerContext app = site.own(database.newPool()).withTables().start()) {
      List<TaskId<String>> kept = new ArrayList<>();
      DSLContext jooq =
          DSL.using(new TransactionAwareDataSourceProxy(app.pool), SQLDialect.DEFAULT);
      app.transaction()
          .executeWithoutResult(open -> {
            kept.add(app.note(entry));
            app.transaction(TransactionDefinition.PROPAGATION_NESTED)
                .executeWithoutResult(nested -> {
                  undone.add(app.note(entry));
                  undone.add(app.tasks().afterCommit().enqueue(Ledger.NOTE.with(entry)));
                  nested.setRollbackOnly();
                });
            jooq.connection( // a savepoint of which Spring knows nothing
                connection -> {
                  Savepoint savepoint = connection.setSavepoint();
                  undone.add(app.note(entry));
                  connection.rollback(savepoint);
                });
            jooq.insertInto(DSL.table("booking")).values(entry).execute();
          });
      app.transaction()
          .executeWithoutResult(open -> {
            undone.add(app.note(entry));
            kept.add(
                app.transaction(TransactionDefinition.PROPAGATION_REQUIRES_NEW)
                    .execute(inner -> app.note(entry)));
            open.setRollbackOnly();
          });

      for (TaskId<String> id : kept) {
        app.result(id);
      }
      app.assertNoSuchTasks(undone);
      assertThat(app.effects(entry)).isEqualTo(2);
      assertThat(app.count("booking")).isOne();
    }
  }

  @Test
  void aCommitThatPostgresTurnsIntoARollbackLeavesNoTask() throws Exception {
    try (LedgerContext app = site.own(UserDatabase.POSTGRESQL.newPool()).withTables().start()) {
      app.transaction()
          .executeWithoutResult(open -> {
            undone.add(app.note(entry));
            assertThatThrownBy(() -> app.count("nothing")).isInstanceOf(DataAccessException.class);
          });

      app.assertNoSuchTasks(undone);
    }
  }

  @ParameterizedTest
  @MethodSource(UserDatabase.EACH)
  void anOpenTransactionOfPlainJdbcHoldsNobodyUpAndItsTaskFollowsLaterOnes(UserDatabase database)
      throws Exception {
    LedgerContext app = site.on(database);
    try (Connection slow = app.pool.getConnection()) {
      slow.setAutoCommit(false);
      StoredTasks tasks = app.tasks().on(slow);
      undone.add(tasks.enqueue(Ledger.NOTE.with(entry)));
      slow.rollback();
      TaskId<String> early = tasks.enqueue(Ledger.NOTE.with(entry));

      assertThatThrownBy(() -> tasks.result(early)).hasMessageContaining("after the commit");
      app.assertNoSuchTasks(List.of(early));
      slow.commit();

      Deadline.await("a sweep finds the task", Deadline.TASK, () -> app.effects(entry) == 1);
    }
    app.assertNoSuchTasks(undone);
  }

  @Test
  void anApplicationWithoutSpringHasAnOutbox() throws Exception {
    LedgerContext worker = site.on(UserDatabase.H2);
    String queue = worker.beans.getEnvironment().getRequiredProperty("warren.default-queue");
    try (HikariDataSource pool = UserDatabase.H2.newPool();
        Warren warren = Warren.connect(site.uri);
        Outbox outbox = Outbox.start(warren.stored(), pool);
        Connection connection = pool.getConnection();
        Connection other = worker.pool.getConnection()) {
      connection.setAutoCommit(false);
      TaskId<String> id = outbox.on(connection).enqueue(Ledger.NOTE.with(entry).onQueue(queue));
      connection.commit();

      outbox.on(connection).result(id).get(Deadline.TASK);
      assertThat(worker.effects(entry)).isOne();
      assertThatThrownBy(() -> outbox.on(other).enqueue(Ledger.NOTE.with(entry)))
          .hasMessageContaining("but tasks are sent from the outbox in");
    }
  }

  @Test
  void anotherInstanceDeliversWhatAKilledOneHadCommitted() throws Exception {
    HikariDataSource pool = UserDatabase.POSTGRESQL.newPool();
    String queue = site.newQueue();
    try (LedgerContext other = new LedgerContext(pool, site.uri, queue)) {
      other.jdbc().execute(LedgerApplication.TABLES);
      try (WorkerProcess killed =
          WorkerProcess.on(site.uri)
              .runningOnPostgres(LedgerApplication.class, pool.getJdbcUrl())
              .queue(queue)
              .set("warren.jdbc.take-over-after", "1s")
              .set("ledger.transactions", 1)
              .set("ledger.halt", "after-commit:1")
              .start()) {
        assertThat(killed.awaitExit(Deadline.APP_START)).isEqualTo(137);
      }
      assertThat(other.count("warren_outbox")).isOne();
      String id = other.jdbc().queryForObject("select task from purchase", String.class);

      other.start();

      Deadline.await("both tasks have run", Deadline.TASK, () -> other.count("effect") == 2);
      other.result(TaskId.of(id, Ledger.TRANSFER));
      assertThat(
              site.engine()
                  .rest()
                  .get("/api/v1/tasks?queue=" + queue)
                  .json()
                  .findValuesAsString("task"))
          .containsExactlyInAnyOrder("ledger.transfer", "ledger.book");
    }
  }

  /** {@code -Dwarren.outbox.away-seconds=600} keeps the broker away for ten minutes. */
  @Test
  void transactionsCommitWhileTheBrokerIsAwayAndTheirTasksRunAfterwards() throws Exception {
    try (AmqpProxy proxy = new AmqpProxy(TestBroker.shared());
        LedgerContext app =
            new LedgerContext(
                    UserDatabase.POSTGRESQL.newPool(), proxy.before(site.uri), site.newQueue())
                .set("warren.jdbc.take-over-after", "2s")
                .set("warren.publish-timeout", "1s")
                .withTables()
                .start()) {
      app.result(app.commitNote(-entry));
      proxy.toBroker((frame, onward) -> {
        throw new IOException("away");
      });

      TaskId<String> waiting =
          app.transaction()
              .execute(open -> app.tasks().enqueue(Ledger.BOOK.with(entry).label("shop", "7")));
      int transactions = 5 * Integer.getInteger("warren.outbox.away-seconds", 2);
      for (int i = 1; i < transactions; i++) {
        app.transaction().execute(open -> app.tasks().enqueue(Ledger.BOOK.with(entry)));
        Thread.sleep(200);
      }

      assertThat(app.count("warren_outbox")).isGreaterThanOrEqualTo(transactions);
      TaskStatus<String> status = app.tasks().find(waiting).orElseThrow();
      assertThat(List.of(status.state(), status.task(), status.labels()))
          .containsExactly(TaskStatus.State.QUEUED, "ledger.book", Map.of("shop", "7"));
      proxy.toBroker(AmqpProxy.UNCHANGED);

      app.awaitEmptyOutbox();
      Deadline.await(
          "all have run",
          Deadline.HEALED.multipliedBy(2),
          () -> app.effects(entry) == transactions);
    }
  }

  @Tag(Ci.SLOW)
  @ParameterizedTest
  @MethodSource(UserDatabase.EACH)
  void aPublishThatHangsHoldsNoLockAndAnotherInstanceTakesOver(UserDatabase database)
      throws Exception {
    LedgerContext other = site.on(database);
    String queue = other.beans.getEnvironment().getRequiredProperty("warren.default-queue");
    CountDownLatch hangs = new CountDownLatch(1);
    StoredTasks hanging =
        new StandInIntake(
            other.tasks(),
            sent -> {
              hangs.countDown();
              return new CompletableFuture<>();
            });
    try (HikariDataSource pool = database.newPool();
        Outbox stuck =
            Outbox.start(
                hanging,
                pool,
                JdbcSettings.defaults()
                    .withCreateTables(true)
                    .withTakeOverAfter(Duration.ofSeconds(1)));
        Connection connection = pool.getConnection()) {
      stuck.on(connection).enqueue(Ledger.NOTE.with(entry).onQueue(queue));
      assertThat(hangs.await(1, TimeUnit.MINUTES)).isTrue();
      String lock = "select nonce from warren_outbox for update nowait";
      Deadline.awaitAsserted(
          "no lock between two sweeps",
          Deadline.TASK,
          () ->
              assertThatCode(() -> new JdbcTemplate(pool).queryForList(lock))
                  .doesNotThrowAnyException());

      Outbox healthy = Outbox.start(other.tasks(), pool);
      try (healthy) {
        Deadline.await("the task has run", Deadline.TASK, () -> other.effects(entry) == 1);
      }
    }
  }

  @Test
  void withTwoDataSourcesTheRowGoesWithTheTransactionOfTheChosenOne() throws Exception {
    HikariDataSource chosen = UserDatabase.H2.newPool();
    chosen.setAutoCommit(false);
    try (chosen;
        LedgerContext app = site.own(UserDatabase.H2.newPool()).withTables()) {
      DataSourceTransactionManager manager = new DataSourceTransactionManager(chosen);
      app.beans.registerBean("second", DataSource.class, () -> chosen);
      app.beans.registerBean("secondManager", PlatformTransactionManager.class, () -> manager);
      app.set("warren.jdbc.data-source", "second").start();

      assertThatThrownBy(() ->
              app.transaction()
                  .execute(open -> {
                    new JdbcTemplate(chosen).execute("select 1"); // binds a connection
                    return app.note(entry);
                  }))
          .hasMessageContaining("warren.jdbc.data-source");
      TaskId<String> id =
          app.transaction()
              .execute(first -> {
                first.setRollbackOnly();
                return new TransactionTemplate(manager).execute(second -> app.note(entry));
              });

      app.result(id);
      assertThat(app.effects(entry)).isOne();
      assertThat(app.count("information_schema.tables where table_name like 'WARREN%'")).isZero();
    }
  }

  @ParameterizedTest
  @MethodSource(UserDatabase.EACH)
  void manySerializableTransactionsCommitAndLeaveNoConnectionBorrowed(UserDatabase database)
      throws Exception {
    HikariDataSource pool = database.newPool();
    pool.setTransactionIsolation("TRANSACTION_SERIALIZABLE");
    pool.setAutoCommit(false);
    pool.setMaximumPoolSize(4);
    int transactions = Ci.count(200, 10_000);
    Set<UUID> sent = ConcurrentHashMap.newKeySet();
    ExecutorService callers = Executors.newFixedThreadPool(4);
    try (LedgerContext app = site.own(pool).withTables().start();
        HikariDataSource plain = database.pool(pool.getJdbcUrl())) {
      JdbcTemplate reader = new JdbcTemplate(plain); // a serializable count could fail
      Callable<TaskId<String>> caller =
          () -> app.transaction().execute(open -> app.tasks().enqueue(Ledger.BOOK.with(entry)));
      for (Future<TaskId<String>> id :
          callers.invokeAll(Stream.generate(() -> caller).limit(transactions).toList())) {
        sent.add(id.get().uuid());
      }

      assertThat(sent).hasSize(transactions);
      Deadline.await(
          "all have run",
          Duration.ofMinutes(10),
          () ->
              app.ledger().runs(entry) >= transactions
                  && reader.queryForObject("select count(*) from effect", Integer.class)
                      == transactions
                  && reader.queryForObject("select count(*) from warren_outbox", Integer.class)
                      == 0);
      Deadline.await(
          "no connection is borrowed",
          Deadline.TASK,
          () -> pool.getHikariPoolMXBean().getActiveConnections() == 0);
    } finally {
      callers.shutdownNow();
    }
  }

  @Tag(Ci.SLOW)
  @Test
  void aBacklogThatIsLargerThanTheHeapDrains() {
    int rows = Ci.count(15_000, 1_000_000);
    try (ClientProcess drain =
        ClientProcess.start(
            BacklogProgram.class, TestPostgres.shared().newDatabase(), String.valueOf(rows))) {
      assertThat(drain.awaitExit(Duration.ofMinutes(14))).isZero();
      assertThat(drain.lines("sent")).containsExactly(String.valueOf(rows));
    }
  }

  @ParameterizedTest
  @MethodSource(UserDatabase.EACH)
  void oneIdTwiceInATransactionViolatesNoConstraintAndRunsOnce(UserDatabase database)
      throws Exception {
    LedgerContext app = site.on(database);
    TaskCall<String> call = Ledger.NOTE.with(entry).idempotencyKey("order " + entry);

    List<TaskId<String>> ids =
        app.transaction()
            .execute(open -> List.of(app.tasks().enqueue(call), app.tasks().enqueue(call)));

    app.result(ids.get(0));
    app.awaitEmptyOutbox();
    assertThat(ids.get(1)).isEqualTo(ids.get(0));
    assertThat(app.effects(entry)).isOne();
  }

  @Test
  void anInsertThatFailsIsNotRepeatedAndTellsTheCaller() throws Exception {
    try (LedgerContext app = site.own(UserDatabase.POSTGRESQL.newPool()).withTables().start()) {
      app.jdbc().execute("create sequence tries");
      app.jdbc().execute("alter table warren_outbox add check (nextval('tries') < 0)");

      assertThatThrownBy(() -> app.commitNote(entry))
          .isInstanceOf(WarrenException.class)
          .hasMessageContainingAll("warren_outbox", "check constraint");
      assertThat(app.jdbc().queryForObject("select last_value from tries", Long.class)).isOne();
    }
  }

  @Test
  void aRowHoldsNoNameOfAClass() {
    record Address(String street) {}
    LedgerContext app = site.on(UserDatabase.H2);
    app.transaction()
        .executeWithoutResult(open -> {
          app.tasks().enqueue(Ledger.NOTE.with(new Address("High Street")));
          byte[] row =
              app.jdbc()
                  .queryForObject(
                      "select message from warren_outbox order by due_at desc limit 1",
                      byte[].class);
          assertThat(new String(row, StandardCharsets.UTF_8))
              .contains("High Street")
              .doesNotContain("Address", "java.", "dev.warren");
          open.setRollbackOnly();
        });
  }

  @Test
  void aRowThatTheEngineRefusesBlocksNoOtherAndIsAFailedTask() throws Exception {
    LedgerContext app = site.on(UserDatabase.H2);

    List<TaskId<String>> ids =
        app.transaction()
            .execute(open ->
                app.tasks()
                    .enqueueAll(
                        List.of(
                            Ledger.NOTE.with(entry).onQueue("nobody"), Ledger.NOTE.with(entry))));

    app.result(ids.get(1));
    app.awaitEmptyOutbox();
    JsonNode refused = site.engine().tasks().awaitDone(ids.get(0).toString(), Deadline.TASK);
    assertThat(refused.path("state").asString()).isEqualTo("FAILED");
    assertThat(refused.path("error").toString()).contains("queue");
  }

  @ParameterizedTest
  @MethodSource(UserDatabase.EACH)
  void tasksOfAnOrderedKeyArriveInTheOrderOfTheirCommitsThroughFailuresAndTwoInstances(
      UserDatabase database) throws Exception {
    Set<UUID> arrived = Collections.synchronizedSet(new LinkedHashSet<>());
    AtomicInteger sends = new AtomicInteger();
    StoredTasks intake =
        new StandInIntake(
            site.on(database).tasks(),
            sent -> {
              if (sends.incrementAndGet() <= 3) {
                return CompletableFuture.failedFuture(new IllegalStateException("away"));
              }
              arrived.add(sent.id());
              return CompletableFuture.completedFuture(null);
            });
    JdbcSettings settings =
        JdbcSettings.defaults().withCreateTables(true).withTakeOverAfter(Duration.ofSeconds(1));
    List<UUID> committed = new ArrayList<>();
    try (HikariDataSource pool = database.newPool();
        Outbox one = Outbox.start(intake, pool, settings);
        Outbox other = Outbox.start(intake, pool, settings);
        Connection connection = pool.getConnection()) {
      connection.setAutoCommit(false);
      for (int i = 0; i < 20; i++) {
        committed.add(
            (i % 2 == 0 ? one : other)
                .on(connection)
                .enqueue(Ledger.NOTE.with(entry).key("a").inOrder())
                .uuid());
        connection.commit();
      }

      Deadline.await("all have arrived", Deadline.TASK, () -> arrived.size() == committed.size());
    }
    assertThat(arrived).containsExactlyElementsOf(committed);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aTaskThatIsStillInTheOutboxUnderItsWholeIdCanBeCancelled(boolean hasKey) throws Exception {
    LedgerContext app = site.on(UserDatabase.H2);
    var call = Ledger.NOTE.with(entry).countdown(Duration.ofHours(1));
    Intake.Entry left =
        Intake.of(app.tasks()).write(hasKey ? call.idempotencyKey("left-" + entry) : call);
    app.jdbc()
        .update(
            "insert into warren_outbox (task_id, nonce, due_at, message) values (?, 1, ?, ?)",
            left.id().toString(),
            Long.MAX_VALUE,
            left.bytes());
    TaskId<String> id = TaskId.of(left.id().toString(), Ledger.NOTE);
    assertThat(app.tasks().find(id).orElseThrow().state()).isEqualTo(TaskStatus.State.SCHEDULED);

    assertThat(app.tasks().cancel(id)).isTrue();

    assertThat(app.tasks().find(id).orElseThrow().state()).isEqualTo(TaskStatus.State.REVOKED);
    app.jdbc().update("delete from warren_outbox where task_id = ?", id.toString());
  }

  @Test
  void aTaskOfACallbackAfterTheCommitIsNotLost() throws Exception {
    HikariDataSource pool = UserDatabase.H2.newPool();
    pool.setAutoCommit(false);
    try (LedgerContext app = site.own(pool).withTables().start()) {
      List<TaskId<String>> late = new ArrayList<>();
      app.transaction()
          .executeWithoutResult(open ->
              TransactionSynchronizationManager.registerSynchronization(
                  new TransactionSynchronization() {
                    @Override
                    public void afterCommit() {
                      late.add(app.note(entry));
                    }

                    @Override
                    public void afterCompletion(int status) {
                      late.add(app.note(entry));
                    }
                  }));

      assertThat(List.of(app.result(late.get(0)), app.result(late.get(1)))).doesNotContainNull();
    }
  }

  @Test
  void whatCannotWorkInATransactionThrowsAtOnce() {
    LedgerContext app = site.on(UserDatabase.H2);
    TransactionTemplate reading = app.transaction();
    reading.setReadOnly(true);

    assertThatThrownBy(() -> reading.execute(open -> app.note(entry)))
        .hasMessageContaining("read-only");
    assertThatThrownBy(() -> app.transaction().execute(open -> app.tasks().result(app.note(entry))))
        .hasMessageContaining("after the commit");
    assertThatThrownBy(
            () -> app.transaction().execute(open -> app.tasks().map(Ledger.NOTE, List.of(entry))))
        .hasMessageContaining("map cannot join the caller's transaction");
  }

  @Test
  void anApplicationWithReactiveTransactionsMustChoose() throws Exception {
    try (LedgerContext app = site.own(UserDatabase.H2.newPool()).withTables()) {
      // After the start, so that nobody creates the bean: these tests have no Reactor.
      app.start()
          .beans
          .registerBeanDefinition(
              "reactive", new RootBeanDefinition(ReactiveTransactionManager.class));

      assertThatThrownBy(() -> app.note(entry)).hasMessageContainingAll("reactive", "atOnce()");
      app.result(app.tasks().atOnce().enqueue(Ledger.NOTE.with(entry)));
    }
  }

  @Test
  void withoutAnOutboxATransactionNamesTheDependencyOrTheCallerChooses() throws Exception {
    LedgerContext worker = site.on(UserDatabase.H2);
    String queue = worker.beans.getEnvironment().getRequiredProperty("warren.default-queue");
    try (LedgerContext app = new LedgerContext(UserDatabase.H2.newPool(), site.uri, queue)) {
      app.set("warren.jdbc.enabled", false).set("warren.worker.enabled", false).start();
      StoredTasks tasks = app.beans.getBean(Warren.class).stored();
      TaskCall<String> call = Ledger.NOTE.with(entry);

      assertThatThrownBy(() -> app.transaction().execute(open -> tasks.enqueue(call)))
          .hasMessageContainingAll("warren-jdbc-spring-boot-starter", "atOnce()", "afterCommit()");
      TaskId<String> atOnce =
          app.transaction()
              .execute(open -> {
                open.setRollbackOnly();
                undone.add(tasks.afterCommit().enqueue(call));
                return tasks.atOnce().enqueue(call);
              });
      TaskId<String> afterCommit =
          app.transaction()
              .execute(open -> {
                TaskId<String> id = tasks.afterCommit().enqueue(call);
                assertThat(tasks.find(id)).isEmpty();
                return id;
              });

      app.result(atOnce);
      app.result(afterCommit);
      worker.assertNoSuchTasks(undone);
    }
  }

  @ParameterizedTest
  @MethodSource(UserDatabase.EACH)
  void missingTablesStopTheStartUntilFlywayOrLiquibaseHasMadeThem(UserDatabase database)
      throws Exception {
    StoredTasks tasks = site.on(UserDatabase.H2).tasks();
    JdbcSettings settings = JdbcSettings.defaults().withCreateTables(false);
    String folder = "db/warren/" + database.vendor();
    try (HikariDataSource first = database.newPool();
        HikariDataSource second = database.newPool()) {
      assertThatThrownBy(() -> Outbox.start(tasks, first, settings))
          .isInstanceOf(ConfigurationException.class)
          .hasMessageContainingAll(folder, "warren.jdbc.create-tables", "db/migration/__root");

      Flyway.configure().dataSource(first).locations(folder).load().migrate();
      SpringLiquibase liquibase = new SpringLiquibase();
      liquibase.setDataSource(second);
      liquibase.setAnalyticsEnabled(false);
      liquibase.setResourceLoader(new DefaultResourceLoader());
      liquibase.setChangeLog(
          "classpath:%s/R__warren_tables_%s.sql".formatted(folder, database.vendor()));
      liquibase.afterPropertiesSet();

      Outbox.start(tasks, first, settings).close();
      Outbox.start(tasks, second, settings).close();
    }
  }

  @Test
  void aRowStaysUntilAnEngineHasItsTaskSoTheBrokerMayLoseIt() throws Exception {
    try (LedgerSite own = new LedgerSite();
        PlainAmqp amqp = PlainAmqp.to(own.uri);
        LedgerContext app =
            own.own(UserDatabase.H2.newPool())
                .set("warren.jdbc.take-over-after", "1s")
                .withTables()) {
      amqp.declare("warren.intake", Map.of());
      app.start();
      TaskId<String> id = app.commitNote(entry);
      Deadline.await("the row is sent again", Deadline.TASK, () -> amqp.count("warren.intake") > 1);

      amqp.delete("warren.intake");
      own.engine();

      app.result(id);
      app.awaitEmptyOutbox();
      assertThat(app.effects(entry)).isOne();
    }
  }

  @Test
  void ofTwoCommittedCallsWithOneKeyTheFirstStaysThoughItWaitsInASeries() throws Exception {
    site.engine();
    LedgerContext app = site.on(UserDatabase.POSTGRESQL);
    String key = "first-" + entry;
    long other = LedgerContext.newEntry();

    TaskId<String> id =
        app.transaction()
            .execute(open -> {
              app.tasks().enqueue(Ledger.NOTE.with(LedgerContext.newEntry()).key(key).inOrder());
              app.tasks().enqueue(Ledger.NOTE.with(entry).key(key).inOrder().idempotencyKey(key));
              return app.tasks().enqueue(Ledger.NOTE.with(other).idempotencyKey(key));
            });

    assertThatThrownBy(() -> app.result(id)).hasMessageContaining("other arguments");
    Deadline.await("the first has run", Deadline.TASK, () -> app.effects(entry) == 1);
    app.awaitEmptyOutbox();
    assertThat(app.effects(other)).isZero();
  }

  @Test
  void rowsWithoutAnOrderPassOrderedOnesThatHangOrFail() throws Exception {
    LedgerContext app = site.on(UserDatabase.H2);
    AtomicInteger ordered = new AtomicInteger();
    CountDownLatch plain = new CountDownLatch(1);
    StoredTasks frozen =
        new StandInIntake(
            app.tasks(),
            sent -> {
              if (!sent.hasOrder()) {
                plain.countDown();
                return CompletableFuture.completedFuture(null);
              }
              return ordered.incrementAndGet() == 1
                  ? new CompletableFuture<>()
                  : CompletableFuture.failedFuture(new IllegalStateException("no engine answers"));
            });
    JdbcSettings patient =
        JdbcSettings.defaults().withCreateTables(true).withTakeOverAfter(Duration.ofMinutes(10));
    try (HikariDataSource pool = UserDatabase.H2.newPool();
        Outbox outbox = Outbox.start(frozen, pool, patient);
        Connection connection = pool.getConnection()) {
      for (String key : List.of("hangs", "fails")) {
        int before = ordered.get();
        outbox.on(connection).enqueue(Ledger.NOTE.with(entry).key(key).inOrder());
        Deadline.await("it is sent", Deadline.TASK, () -> ordered.get() > before);
      }
      Deadline.await("it has failed", Deadline.TASK, () -> outbox.backlog().lastError() != null);

      outbox.on(connection).enqueue(Ledger.NOTE.with(entry));

      assertThat(plain.await(1, TimeUnit.MINUTES)).isTrue();
    }
  }

  @Test
  void ofManyCallsWithOneIdTheFirstWinsEvenIfALaterCallHurriesTheirRows() throws Exception {
    try (LedgerContext app = site.own(UserDatabase.H2.newPool()).withTables().start()) {
      TaskCall<String> first = Ledger.NOTE.with(entry).idempotencyKey("many " + entry);
      TaskCall<String> other = Ledger.NOTE.with(-entry).idempotencyKey("many " + entry);
      Outbox stopped = Outbox.start(app.tasks(), app.pool);
      stopped.close(); // so it leaves its rows to whoever asks first
      try (Connection connection = app.pool.getConnection()) {
        connection.setAutoCommit(false);
        stopped.on(connection).enqueue(first);
        stopped.on(connection).enqueueAll(Collections.nCopies(20, other));
        connection.commit();
      }

      app.result(app.tasks().enqueue(first));

      assertThat(List.of(app.effects(entry), app.effects(-entry))).containsExactly(1, 0);
    }
  }

  @Test
  void anObservedDataSourceReportsTheApplicationButNotThePollsOfTheOutbox() throws Exception {
    List<Thread> users = new CopyOnWriteArrayList<>();
    Set<Thread> observed = ConcurrentHashMap.newKeySet();
    CompletableFuture<ObservationRegistry> started = new CompletableFuture<>();
    try (LedgerContext app = site.own(UserDatabase.H2.newPool()).withTables()) {
      DataSource source =
          new DelegatingDataSource(app.pool) {
            @Override
            public Connection getConnection() throws SQLException {
              if (started.isDone()) {
                Observation.start("jdbc.connection", started.join()).stop();
                users.add(Thread.currentThread());
              }
              return super.getConnection();
            }
          };
      app.beans.registerBean("observed", DataSource.class, () -> source);
      app.beans.register(ObservationAutoConfiguration.class);
      app.set("warren.jdbc.data-source", "observed").set("warren.worker.enabled", false).start();
      ObservationRegistry registry = app.beans.getBean(ObservationRegistry.class);
      registry
          .observationConfig()
          .observationHandler(context -> observed.add(Thread.currentThread()));
      started.complete(registry);

      Deadline.await("two polls", Deadline.TASK, () -> users.size() >= 2);
      source.getConnection().close();

      assertThat(observed).containsExactly(Thread.currentThread());
    }
  }
}
