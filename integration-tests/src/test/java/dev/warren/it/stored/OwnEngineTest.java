package dev.warren.it.stored;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.zaxxer.hikari.HikariDataSource;
import dev.warren.Cron;
import dev.warren.Limit;
import dev.warren.Schedules;
import dev.warren.StoredTasks;
import dev.warren.TaskCall;
import dev.warren.TaskId;
import dev.warren.TaskQuery;
import dev.warren.TaskRef;
import dev.warren.TaskStatus;
import dev.warren.TaskStatus.State;
import dev.warren.TaskStream;
import dev.warren.Warren;
import dev.warren.WarrenException.RequestRefusedException;
import dev.warren.client.stored.Intake;
import dev.warren.engine.embed.WarrenEngineAutoConfiguration;
import dev.warren.it.kit.AmqpProxy;
import dev.warren.it.kit.Deadline;
import dev.warren.it.kit.PlainAmqp;
import dev.warren.it.kit.TestBroker;
import dev.warren.it.kit.TestPostgres;
import dev.warren.jdbc.WarrenJdbcAutoConfiguration;
import dev.warren.rabbit.Broker;
import dev.warren.worker.Task;
import dev.warren.worker.pool.PoolWorker;
import java.io.IOException;
import java.time.Duration;
import java.time.ZoneOffset;
import java.util.Collections;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.test.util.TestPropertyValues;
import org.springframework.boot.web.server.context.WebServerApplicationContext;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.SmartLifecycle;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;
import org.springframework.core.io.ClassPathResource;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.init.ResourceDatabasePopulator;
import org.springframework.jdbc.support.JdbcTransactionManager;
import org.springframework.transaction.support.TransactionTemplate;

/** An application with an engine on RabbitMQ, beside a client on that broker. */
class OwnEngineTest {
  private static final TaskRef<Object> NOTE = TaskRef.of("note", Object.class);
  private static final Cron DAILY = Cron.of("0 7 * * *", ZoneOffset.UTC);

  private static ConfigurableApplicationContext application;
  @AutoClose private static Warren stranger;
  private static String uri;
  private static AmqpProxy proxy;
  private static JdbcTemplate database;
  private static StoredTasks tasks;
  private static Schedules schedules;

  private final String id = UUID.randomUUID().toString();

  /** Puts a schedule while it is initialized, before the engine's turn to start. */
  @ImportAutoConfiguration({WarrenEngineAutoConfiguration.class, WarrenJdbcAutoConfiguration.class})
  public static class Tasks {
    Tasks(Schedules early) {
      early.put("early", DAILY, NOTE.with());
    }

    @Task("note")
    public void note() {}
  }

  @BeforeAll
  static void start() throws IOException {
    uri = TestBroker.shared().newVirtualHost();
    proxy = new AmqpProxy(TestBroker.shared());
    application = withANewStore(proxy.before(uri), PoolWorker.class, Tasks.class);
    database = new JdbcTemplate(application.getBean(HikariDataSource.class));
    tasks = application.getBean(StoredTasks.class);
    schedules = application.getBean(Schedules.class);
    stranger = Warren.connect(uri);
  }

  private static ConfigurableApplicationContext withANewStore(String broker, Class<?>... parts) {
    HikariDataSource source = new HikariDataSource();
    source.setJdbcUrl(TestPostgres.shared().newDatabase());
    source.setUsername(TestPostgres.USER);
    source.setPassword(TestPostgres.PASSWORD);
    new ResourceDatabasePopulator(
            new ClassPathResource("db/warren/postgresql/R__warren_tables_postgresql.sql"))
        .execute(source);
    AnnotationConfigApplicationContext context = new AnnotationConfigApplicationContext();
    TestPropertyValues.of(
            "spring.rabbitmq.addresses=" + broker,
            "warren.engine.schema=engine",
            "warren.producer.allow-clients=search,limits")
        .applyTo(context);
    context.registerBean(HikariDataSource.class, () -> source);
    context.registerBean(JdbcTransactionManager.class, () -> new JdbcTransactionManager(source));
    context.register(parts);
    context.refresh();
    return context;
  }

  @AfterAll
  static void stop() throws Exception {
    application.close();
    proxy.close();
  }

  @Test
  void aBeanPutsAScheduleWhileTheApplicationStarts() {
    assertThat(schedules.find("early")).isPresent();
  }

  @Test
  void aStageOfAResultMayWaitForAnotherResult() {
    TaskId<Object> first = tasks.enqueue(NOTE.with().countdown(Duration.ofDays(1)));

    CompletableFuture<Boolean> hasNext =
        tasks.result(first).toCompletableFuture().handle((none, cancelled) -> runsATask());
    tasks.cancel(first);

    assertThat(hasNext).succeedsWithin(Deadline.TASK.multipliedBy(2)).isEqualTo(true);
  }

  private static boolean runsATask() {
    try {
      return tasks.result(tasks.enqueue(NOTE.with())).await(Deadline.TASK);
    } catch (InterruptedException e) {
      throw new IllegalStateException(e);
    }
  }

  @Test
  void theApplicationSearchesWatchesAndSteersWhileTheBrokerIsAway() throws Exception {
    TaskId<Object> task =
        tasks.enqueue(NOTE.with().label("tenant", id).countdown(Duration.ofDays(1)));
    Deadline.await(
        "the task is stored",
        Deadline.TASK,
        () -> tasks.count(TaskQuery.label("tenant", id)).value() == 1);
    proxy.toBroker((frame, onward) -> {
      throw new IOException("cut");
    });
    try {
      CompletableFuture<TaskStatus<Object>> end = tasks.watch(task, status -> {});
      schedules.put(id, DAILY, NOTE.with());

      assertThat(tasks.find(task).orElseThrow().waitsFor().reason())
          .isEqualTo(TaskStatus.Wait.Reason.TIME);
      assertThat(schedules.find(id)).isPresent();
      assertThat(tasks.cancelAll(TaskQuery.label("tenant", id)).changed()).isEqualTo(1);
      assertThat(end.get(30, TimeUnit.SECONDS).state()).isEqualTo(State.REVOKED);
    } finally {
      proxy.toBroker(AmqpProxy.changing(frame -> frame));
    }
    Deadline.await(
        "the broker is back",
        Deadline.TASK,
        () -> application.getBean(Broker.class).state() == Broker.State.UP);
  }

  @Test
  void plainTasksRunWhileAFrozenInstanceHoldsTheIntake() throws Exception {
    Broker broker = application.getBean(Broker.class);
    TaskCall<Object> ordered = NOTE.with().key(id).inOrder();
    Deadline.await("it takes calls", Deadline.TASK, () -> broker.ownEngine().shortcut() != null);
    try (PlainAmqp amqp = PlainAmqp.to(uri)) {
      amqp.declare("frozen.intake", Map.of());
    }
    proxy.toBroker(
        AmqpProxy.changing(frame ->
            frame.is(AmqpProxy.Method.BASIC_PUBLISH) && !frame.text().contains("requests")
                ? frame.with(frame.text().replace("warren.intake", "frozen.intake"))
                : frame));
    try {
      tasks.enqueue(ordered); // returns once it has found the intake silent

      assertThat(tasks.result(tasks.enqueue(NOTE.with())).await(Duration.ofSeconds(10))).isTrue();
    } finally {
      proxy.toBroker(AmqpProxy.UNCHANGED);
    }
    tasks.result(tasks.enqueue(NOTE.with().key("other").inOrder())).get(Deadline.TASK);
  }

  @Test
  void aCallThatNeedsTheAbsentBrokerHoldsUpNoCallThatDoesNot() {
    Broker broker = application.getBean(Broker.class);
    TaskCall<Object> later = NOTE.with().label("tenant", id).countdown(Duration.ofDays(1));
    Deadline.await(
        "the engine takes its own calls",
        Deadline.TASK,
        () -> broker.ownEngine().shortcut() != null);
    tasks.enqueue(later);
    proxy.toBroker((frame, onward) -> {
      throw new IOException("cut");
    });
    try {
      Intake intake = Intake.of(tasks);
      CompletableFuture<Void> ordered = intake.send(intake.write(later.key(id).inOrder()));

      assertThat(tasks.find(tasks.enqueue(later))).isPresent();
      assertThat(ordered).isNotDone();
    } finally {
      proxy.toBroker(AmqpProxy.changing(frame -> frame));
    }
    Deadline.await(
        "all three are stored",
        Deadline.TASK,
        () -> tasks.count(TaskQuery.label("tenant", id)).value() == 3);
    tasks.cancelAll(TaskQuery.label("tenant", id));
  }

  @Test
  void aScheduleCommitsWithItsTransactionAndNoLaterChangeOvertakesIt() {
    TransactionTemplate transaction =
        new TransactionTemplate(application.getBean(JdbcTransactionManager.class));
    transaction.executeWithoutResult(status -> {
      schedules.put(id + "-rolled-back", DAILY, NOTE.with());
      status.setRollbackOnly();
    });
    for (int i = 0; i < 10; i++) {
      String gone = id + "-gone-" + i;
      transaction.executeWithoutResult(status -> schedules.put(gone, DAILY, NOTE.with()));
      schedules.delete(gone);
    }
    transaction.executeWithoutResult(status -> schedules.put(id + "-kept", DAILY, NOTE.with()));

    Deadline.await(
        "the outbox is empty",
        Deadline.TASK,
        () -> database.queryForList("select 1 from warren_outbox").isEmpty());

    assertThat(schedules.list(id, null).items())
        .extracting(Schedules.Status::id)
        .containsExactly(id + "-kept");
  }

  @Test
  void aQueryComesAfterWhatItsThreadHasCommitted() {
    TransactionTemplate transaction =
        new TransactionTemplate(application.getBean(JdbcTransactionManager.class));
    TaskCall<Object> later = NOTE.with().label("tenant", id).countdown(Duration.ofDays(1));

    transaction.executeWithoutResult(status -> tasks.enqueueAll(Collections.nCopies(5, later)));
    assertThat(tasks.cancelAll(TaskQuery.label("tenant", id)).changed()).isEqualTo(5);

    transaction.executeWithoutResult(status -> schedules.put(id, DAILY, NOTE.with()));
    assertThat(schedules.runNow(id)).isNotNull();
  }

  @Test
  void watchesAndReadersEndBeforeAWebServerWouldWaitForThem() throws Exception {
    TaskId<Object> task = tasks.enqueue(NOTE.with().countdown(Duration.ofDays(1)));
    CompletableFuture<?> watch = tasks.watch(task, status -> {});
    CompletableFuture<?> reader =
        CompletableFuture.supplyAsync(
            () -> tasks.follow(task, TaskStream.of("log", String.class), 0).toList());
    SmartLifecycle followers = application.getBean("warrenFollowers", SmartLifecycle.class);

    Deadline.await(
        "both have ended",
        Deadline.TASK,
        () -> {
          followers.stop();
          return watch.isCompletedExceptionally() && reader.isCompletedExceptionally();
        });

    assertThat(reader)
        .failsWithin(Duration.ZERO)
        .withThrowableThat()
        .withMessageContaining("this application stops");
    assertThat(followers.getPhase())
        .isGreaterThan(WebServerApplicationContext.GRACEFUL_SHUTDOWN_PHASE);
  }

  @Test
  void aClientOnTheBrokerMayDoWhatTheEngineAllowsAndIsAudited() {
    StoredTasks remote = stranger.stored();
    TaskId<Object> task = remote.enqueue(NOTE.with().label("tenant", id));
    assertThat(remote.watch(task, status -> {})).succeedsWithin(Deadline.TASK);

    remote.limits().put("ocr", Limit.NONE);
    remote.limits().put("ocr", id, Limit.concurrent(2));
    assertThat(
            remote.result(remote.enqueue(NOTE.with().key(id).limits("ocr"))).toCompletableFuture())
        .succeedsWithin(Deadline.TASK);
    assertThat(remote.search(TaskQuery.label("tenant", id).roots()).items()).hasSize(1);
    Map<String, Runnable> refused =
        Map.of(
            "'bulk'", () -> remote.cancelAll(TaskQuery.all()),
            "'queues'", () -> remote.pauseQueue("tasks", ""),
            "'schedules'", () -> remote.schedules().put(id, DAILY, NOTE.with()));
    refused.forEach((permission, call) ->
        assertThatThrownBy(call::run)
            .isInstanceOf(RequestRefusedException.class)
            .hasMessageContainingAll(permission, "warren.producer.allow-clients"));

    assertThat(schedules.find(id)).isEmpty();
    Deadline.awaitAsserted(
        "the audit has them",
        Deadline.TASK,
        () ->
            assertThat(
                    database.queryForList(
                        "select action from engine.audit where caller = 'broker:client'",
                        String.class))
                .contains("task.search", "limit.put", "client.refused"));
  }
}
