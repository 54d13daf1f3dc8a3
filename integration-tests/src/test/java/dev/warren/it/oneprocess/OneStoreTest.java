package dev.warren.it.oneprocess;

import static dev.warren.it.oneprocess.Chores.APPROVAL;
import static dev.warren.it.oneprocess.Chores.APPROVED;
import static dev.warren.it.oneprocess.Chores.FLAKY;
import static dev.warren.it.oneprocess.Chores.HOLD;
import static dev.warren.it.oneprocess.Chores.JOURNEY;
import static dev.warren.it.oneprocess.Chores.LENGTH;
import static dev.warren.it.oneprocess.Chores.ONCE;
import static dev.warren.it.oneprocess.Chores.PLAIN;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import dev.warren.AsyncResult;
import dev.warren.StoredTasks;
import dev.warren.TaskCall;
import dev.warren.TaskId;
import dev.warren.Warren;
import dev.warren.WarrenException.OutcomeUnknownException;
import dev.warren.engine.db.Database;
import dev.warren.engine.db.IdleState;
import dev.warren.engine.problem.Cause;
import dev.warren.engine.problem.ProblemList;
import dev.warren.engine.queue.PausedQueues;
import dev.warren.engine.queue.QueuePauses;
import dev.warren.engine.schedule.ScheduleStore;
import dev.warren.it.kit.Deadline;
import dev.warren.it.kit.LogLines;
import dev.warren.it.kit.TestBroker;
import dev.warren.it.kit.TestPostgres;
import dev.warren.wire.Precondition;
import dev.warren.worker.Stored;
import dev.warren.worker.runtime.WorkerRuntime;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.BiConsumer;
import java.util.function.Function;
import javax.sql.DataSource;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.transaction.event.TransactionalEventListener;

/** Instances with and without RabbitMQ on one PostgreSQL. */
class OneStoreTest {
  private final String database = TestPostgres.shared().newDatabase();

  @Test
  void whileTheStoreCannotCommitEnqueueFailsAndTheOutboxKeepsItsRow() throws Exception {
    try (Instance one = new Instance(database).start();
        Connection lock =
            DriverManager.getConnection(database, TestPostgres.USER, TestPostgres.PASSWORD)) {
      lock.setAutoCommit(false);
      lock.createStatement().execute("lock table store.task in exclusive mode");
      TaskId<String> committed =
          one.transaction.execute(open -> one.tasks().enqueue(ONCE.with("committed")));

      OutcomeUnknownException unknown =
          catchThrowableOfType(
              OutcomeUnknownException.class, () -> one.tasks().enqueue(ONCE.with("alone")));

      assertThat(unknown).hasMessageContaining("withId");
      assertThat(one.jdbc.queryForObject("select count(*) from warren_outbox", Integer.class))
          .isOne();
      lock.rollback();
      assertThat(one.result(committed)).isEqualTo("committed");
      assertThat(one.result(one.tasks().enqueue(ONCE.with("alone").withId(unknown.taskId()))))
          .isEqualTo("alone");
      assertThat(one.count("alone", "once")).isOne();
    }
  }

  @Test
  void aSecondContextRunsTheTasksWhileSpringPausesTheFirst() throws Exception {
    try (Instance first = new Instance(database).start()) {
      first.result(first.tasks().enqueue(PLAIN.with("first")));
      first.beans.pause();

      try (Instance second = new Instance(database).start()) {
        assertThat(second.result(second.tasks().enqueue(PLAIN.with("second")))).isEqualTo("second");
        second.beans.pause();
        first.beans.restart();
        assertThat(first.result(first.tasks().enqueue(PLAIN.with("again")))).isEqualTo("again");
      }
    }
  }

  @Test
  void anInstanceClaimsNoTaskWhileOtherEnginesHoldTheStore() throws Exception {
    try (Instance one = new Instance(database).set("warren.worker.concurrency", 1).start()) {
      one.tasks().enqueue(HOLD.with("held"));
      one.awaitEffects("held", "began", 1);
      TaskId<String> queued = one.tasks().enqueue(PLAIN.with("queued"));

      one.jdbc.update(
          "update store.engine_lease set holder = 'other', held_until = now() + interval '1 hour'");
      Deadline.await("it stands by", Deadline.TASK, () -> one.health().containsValue("stands by"));
      Chores.release(one.jdbc, "held");

      assertThat(one.beans.getBean(Warren.class).pool().apply(LENGTH, "behind it")).isEqualTo(9);
      assertThat(one.count("queued", "ran")).isZero();
      one.jdbc.update("update store.engine_lease set held_until = null");
      assertThat(one.result(queued)).isEqualTo("queued");
      assertThat(one.count("queued", "ran")).isOne();
    }
  }

  @EnableScheduling
  static class Marked {
    @Autowired DataSource source;

    @Stored
    @Scheduled(fixedRate = 1, timeUnit = TimeUnit.DAYS)
    void daily() {
      note("daily");
    }

    @Stored
    @TransactionalEventListener
    void on(String tag) {
      note(tag);
    }

    private void note(String tag) {
      new JdbcTemplate(source).update("insert into effect values (?, 'ran')", tag);
    }
  }

  @Test
  void storedMethodsRunOnceForTwoInstancesOnRabbitMq() {
    String uri = TestBroker.shared().newVirtualHost();
    try (Instance one = new Instance(database).onRabbit(uri).start(Marked.class);
        Instance other = new Instance(database).onRabbit(uri).start(Marked.class)) {
      other.transaction.executeWithoutResult(open -> other.beans.publishEvent("event"));

      one.awaitEffects("event", "ran", 1);
      one.awaitEffects("daily", "ran", 1);
      assertThat(one.ofEngine(ScheduleStore.class).runs("marked.daily", null, 10)).hasSize(1);
    }
  }

  @Test
  void switchingToRabbitMqAndBackLosesNoTaskInAnyState() throws Exception {
    String broker = TestBroker.shared().newVirtualHost();
    try (Instance alone = new Instance(database).start();
        Instance rabbit = new Instance(database).onRabbit(broker);
        Instance again = new Instance(database);
        Instance rabbitAgain = new Instance(database).onRabbit(broker)) {
      handOver("a", alone, rabbit);
      handOver("b", rabbit, again);
      // The engine in one process may be the first to announce the new epoch, to its own broker.
      again.jdbc.execute(
          """
          create function announced() returns trigger language plpgsql
            as 'begin new.announced_version = new.version; return new; end';
          create trigger announced before update on store.queue_pause
            for each row execute function announced()\
          """);
      handOver("c", again, rabbitAgain); // RabbitMQ still has messages of round b
      assertThat(rabbitAgain.result(rabbitAgain.tasks().enqueue(PLAIN.with("last"))))
          .isEqualTo("last");
      assertThat(rabbitAgain.count("b-behind", "once")).isOne();
      assertThat(rabbitAgain.count("b-queued", "ran")).isOne();
    }
  }

  @Test
  void aRestoreIsReviewedOnceAndAMessageOfATaskThatItLacksDoesNotRun() throws Exception {
    String broker = TestBroker.shared().newVirtualHost();
    try (LogLines log = new LogLines("dev.warren.worker");
        Instance before = new Instance(database).onRabbit(broker);
        Instance restored = new Instance(database).onRabbit(broker);
        Instance restarted = new Instance(database).onRabbit(broker)) {
      before.set("warren.worker.concurrency", 1).start().tasks().enqueue(HOLD.with("held"));
      before.awaitEffects("held", "began", 1);
      TaskId<String> lacking = before.tasks().enqueue(PLAIN.with("lacking"));
      TaskId<String> kept = before.tasks().enqueue(PLAIN.with("kept"));
      Deadline.await(
          "the broker has all",
          Deadline.TASK,
          () ->
              before
                  .jdbc
                  .queryForList("select id from store.task where publish_at is not null")
                  .isEmpty());
      before.stop();
      restored.jdbc.update("delete from store.task where id = ?", lacking.uuid());
      Chores.release(restored.jdbc, "held");
      String now = Instant.now().toString();

      restored.set("warren.worker.concurrency", 1).set("warren.producer.restored-at", now).start();
      assertThat(restored.ofEngine(PausedQueues.class).names()).contains("tasks");
      restored.ofEngine(QueuePauses.class).resume("tasks", "ada", Precondition.NONE);
      assertThat(restored.result(kept)).isEqualTo("kept");
      Deadline.await(
          "the drop in the log",
          Deadline.TASK,
          () -> log.all.toString().contains("Dropped a stale message of task " + lacking.uuid()));
      assertThat(restored.count("lacking", "ran")).isZero();
      restored.stop();

      restarted.set("warren.producer.restored-at", now).start();
      assertThat(restarted.ofEngine(PausedQueues.class).names()).doesNotContain("tasks");
    }
  }

  @Test
  void besideEnginesOfAnotherReleaseAnInstanceIsReadyButRunsNoTask() throws Exception {
    try (Instance old = new Instance(database).start();
        Instance next = new Instance(database).onRabbit(TestBroker.shared().newVirtualHost())) {
      old.stop();
      next.jdbc.update(
          "update store.engine_lease set holder = 'rabbitmq', held_until = now() + interval '1 hour'");
      next.start();
      TaskId<String> stored = next.tasks().enqueue(ONCE.with("stored"));
      AsyncResult<Integer> direct =
          next.beans.getBean(Warren.class).pool().applyAsync(LENGTH, "direct");

      assertThat(next.health().get("reason")).asString().contains("another release");
      awaitUnfinishedUpgrade(next, true);
      assertThat(next.beans.getBean(WorkerRuntime.class).health().reasonNotReady()).isNull();
      assertThatThrownBy(() -> direct.get(Duration.ofSeconds(1)))
          .isInstanceOf(TimeoutException.class);
      assertThat(next.runs()).isZero();

      next.jdbc.update("update store.engine_lease set held_until = now()");
      assertThat(next.result(stored)).isEqualTo("stored");
      assertThat(direct.get(Deadline.TASK)).isEqualTo(6);
      awaitUnfinishedUpgrade(next, false);
    }
  }

  @Test
  @SuppressWarnings("try") // it only has to be open
  void onRabbitMqTheConnectionOfAnotherEngineEndsTheIdleState() throws SQLException {
    try (Instance one = new Instance(database).onRabbit(TestBroker.shared().newVirtualHost())) {
      IdleState store = one.start().ofEngine(Database.class).idle();
      Deadline.await("an idle store", Deadline.TASK, store::isDrained);
      String url = database + "?ApplicationName=warren-producer";

      try (Connection other =
          DriverManager.getConnection(url, TestPostgres.USER, TestPostgres.PASSWORD)) {
        Awaitility.await("polling")
            .during(Duration.ofSeconds(3))
            .atMost(Deadline.TASK)
            .until(() -> !store.isIdle());
      }
    }
  }

  private static void awaitUnfinishedUpgrade(Instance instance, boolean isListed) {
    Deadline.await(
        "the unfinished upgrade is listed: " + isListed,
        Deadline.TASK,
        () ->
            instance.ofEngine(ProblemList.class).report().problems().stream()
                    .anyMatch(one -> one.cause() == Cause.UPGRADE_UNFINISHED)
                == isListed);
  }

  private static void handOver(String round, Instance from, Instance to) throws Exception {
    to.start();
    assertThat(to.health().get("reason")).asString().contains("takes over");
    StoredTasks tasks = from.tasks();
    Map<String, TaskId<String>> ids = new LinkedHashMap<>();
    BiConsumer<String, Function<String, TaskCall<String>>> enqueue =
        (kind, call) -> ids.put(round + kind, tasks.enqueue(call.apply(round + kind)));
    enqueue.accept("-waiting", APPROVAL::with);
    enqueue.accept("-sleeping", tag -> JOURNEY.with(tag, 3000));
    enqueue.accept("-retrying", FLAKY::with);
    enqueue.accept("-delayed", tag -> ONCE.with(tag).countdown(Duration.ofSeconds(3)));
    from.awaitEffects(round + "-waiting", "once", 1);
    from.awaitEffects(round + "-sleeping", "once", 1);
    from.awaitEffects(round + "-retrying", "ran", 1);
    for (int slot = 0; slot < 4; slot++) {
      enqueue.accept("-running" + slot, tag -> HOLD.with(round).key(tag).inOrder());
    }
    enqueue.accept("-behind", tag -> ONCE.with(tag).key(round + "-running0").inOrder());
    from.awaitEffects(round, "began", 4);
    enqueue.accept("-queued", PLAIN::with);
    assertThat(to.count(round + "-queued", "ran")).isZero();

    from.stop();
    to.jdbc.update(
        "update store.engine_lease set held_until = now() where held_until > now() + interval '6 s'");
    Chores.release(to.jdbc, round);
    to.tasks().signal(ids.get(round + "-waiting"), APPROVED, round + "-waiting");

    for (Map.Entry<String, TaskId<String>> task : ids.entrySet()) {
      assertThat(to.result(task.getValue())).isIn(task.getKey(), round);
      assertThat(to.count(task.getKey(), "once")).as(task.getKey()).isLessThan(2);
    }
  }
}
