package dev.warren.it.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.zaxxer.hikari.HikariDataSource;
import dev.warren.engine.TaskStore;
import dev.warren.engine.db.StoreUnavailableException;
import dev.warren.engine.schema.StoreFixture;
import dev.warren.engine.task.NewRow;
import dev.warren.engine.task.StoreIds;
import dev.warren.engine.task.StoredTask;
import dev.warren.engine.task.TaskOptions;
import dev.warren.engine.task.TaskState;
import dev.warren.it.kit.Deadline;
import dev.warren.it.kit.EmbeddedProducer;
import dev.warren.it.kit.EmbeddedWorker;
import dev.warren.it.kit.ProducerProcess;
import dev.warren.it.kit.TaskApi;
import dev.warren.it.kit.TestBroker;
import dev.warren.it.kit.TestPgBouncer;
import dev.warren.it.kit.TestPostgres;
import dev.warren.it.kit.WorkerProcess;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import javax.sql.DataSource;
import org.junit.jupiter.api.Test;
import org.springframework.jdbc.datasource.DelegatingDataSource;

/** Row locks of a session that stands still, on PostgreSQL. */
class HeldLocksTest {

  private final TestPostgres postgres = TestPostgres.shared();
  private final String url = postgres.newDatabase();

  @Test
  void aLockedRowHoldsUpNoOtherReply() throws SQLException {
    String queue = TestBroker.uniqueName("locked");
    String broker = TestBroker.shared().uri();
    try (EmbeddedProducer producer =
            ProducerProcess.on(broker)
                .queue(queue)
                .database(url, TestPostgres.USER, TestPostgres.PASSWORD)
                .startEmbedded();
        Connection holder =
            DriverManager.getConnection(url, TestPostgres.USER, TestPostgres.PASSWORD);
        Statement statement = holder.createStatement()) {
      TaskApi tasks = producer.tasks();
      String locked = tasks.accepted("text.word_count", "a b");
      holder.setAutoCommit(false);
      statement.execute("select id from task where id = '" + locked + "' for update");

      try (EmbeddedWorker worker = WorkerProcess.on(broker).queue(queue).startEmbedded()) {
        for (int i = 0; i < 3; i++) {
          assertThat(tasks.run("text.word_count", "a b c").path("result").asInt()).isEqualTo(3);
        }
        assertThat(tasks.state(locked)).isEqualTo("QUEUED");

        holder.rollback();

        // Sooner than the search for lost tasks would run it again.
        assertThat(tasks.awaitDone(locked, Duration.ofSeconds(15)).path("result").asInt())
            .isEqualTo(2);
        assertThat(worker.isAlive()).isTrue();
      }
    }
  }

  @Test
  void aProducerThatStandsStillInATransactionLosesItsLocks() throws Exception {
    assertLocksEnd(url);
  }

  @Test
  void itLosesThemBehindPgBouncerToo() throws Exception {
    try (TestPgBouncer bouncer = new TestPgBouncer(postgres)) {
      assertLocksEnd(bouncer.to(url));
    }
  }

  private static void assertLocksEnd(String url) throws Exception {
    CountDownLatch frozen = new CountDownLatch(1);
    CountDownLatch thawed = new CountDownLatch(1);
    try (HikariDataSource pool = StoreFixture.pool(url, TestPostgres.USER, TestPostgres.PASSWORD)) {
      TaskStore store = StoreFixture.on(StoreFixture.migrated(pool));
      Instant now = Instant.now();
      UUID id = StoreIds.next(now.toEpochMilli());
      StoredTask task = StoredTask.submitted(id, "t", "q", TaskOptions.NONE, now, null);
      store.add(List.of(new NewRow(task, "[]", "{}", now, true, null)));
      TaskStore stalling = StoreFixture.on(stoppingAtCommit(pool, frozen, thawed));
      CompletableFuture<?> cancel = CompletableFuture.runAsync(() -> stalling.cancel(id, now));
      assertThat(frozen.await(Deadline.TASK.toSeconds(), TimeUnit.SECONDS)).isTrue();

      Deadline.await(
          "the other producer claims the task",
          Duration.ofSeconds(15),
          () -> !store.claimDue(now, now.plusSeconds(4), 1, Set.of()).isEmpty());

      thawed.countDown();
      assertThatThrownBy(cancel::join).hasCauseInstanceOf(StoreUnavailableException.class);
      assertThat(store.find(id).orElseThrow().state()).isEqualTo(TaskState.QUEUED);
    } finally {
      thawed.countDown();
    }
  }

  private static DataSource stoppingAtCommit(
      DataSource real, CountDownLatch frozen, CountDownLatch thawed) {
    return new DelegatingDataSource(real) {
      @Override
      public Connection getConnection() throws SQLException {
        Connection connection = super.getConnection();
        return (Connection)
            Proxy.newProxyInstance(
                getClass().getClassLoader(),
                new Class<?>[] {Connection.class},
                (proxy, method, arguments) -> {
                  if (method.getName().equals("commit")) {
                    frozen.countDown();
                    thawed.await();
                  }
                  try {
                    return method.invoke(connection, arguments);
                  } catch (InvocationTargetException e) {
                    throw e.getCause();
                  }
                });
      }
    };
  }
}
