package dev.warren.it.oneprocess;

import static org.assertj.core.api.Assertions.assertThat;

import com.zaxxer.hikari.HikariDataSource;
import dev.warren.AsyncResult;
import dev.warren.TaskId;
import dev.warren.TaskRef;
import dev.warren.Warren;
import dev.warren.WorkerPool;
import dev.warren.it.kit.Deadline;
import dev.warren.it.kit.TestPostgres;
import dev.warren.worker.DoNotRetry;
import dev.warren.worker.Durable;
import dev.warren.worker.Task;
import dev.warren.worker.TaskContext;
import java.sql.Connection;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.junit.jupiter.api.Test;
import org.springframework.core.env.Environment;
import org.springframework.jdbc.core.JdbcTemplate;

/** Tasks with once whose transaction cannot begin. */
class BlockedOnceTest {
  private final String database = TestPostgres.shared().newDatabase();

  /** Stands still inside its transaction, in an instance with the setting "frozen". */
  static class Freezing {
    final CountDownLatch begun = new CountDownLatch(2);
    private final boolean isFrozen;

    Freezing(Environment settings) {
      isFrozen = settings.containsProperty("frozen");
    }

    @Task(value = "once", once = true)
    public String once() throws InterruptedException {
      begun.countDown();
      Thread.sleep(isFrozen ? Long.MAX_VALUE : 0);
      return "successor";
    }

    @Durable("step")
    public String step(TaskContext context) throws InterruptedException {
      return context.stepOnce("work", String.class, this::once);
    }
  }

  @Test
  void aSuccessorEndsTheTransactionsOfAFrozenInstance() throws Exception {
    try (Instance frozen = new Instance(database).withOwnRole().set("frozen", true);
        Instance successor = new Instance(database).set("warren.worker.concurrency", 2)) {
      frozen.start(Freezing.class);
      List<TaskId<String>> ids =
          Stream.of("once", "step")
              .map(name -> frozen.tasks().enqueue(TaskRef.of(name, String.class).with()))
              .toList();
      Deadline.await(
          "both run",
          Deadline.TASK,
          () -> frozen.beans.getBean(Freezing.class).begun.getCount() == 0);

      frozen.cutOff();
      frozen.jdbc.update("delete from store.instance_lease");
      successor.start(Freezing.class);

      for (TaskId<String> id : ids) {
        assertThat(successor.result(id)).isEqualTo("successor");
      }
      frozen.reconnect();
    }
  }

  /** Makes the pool's only connection read-only, before its step and before its undo. */
  static class Demoting {
    private final JdbcTemplate jdbc;

    Demoting(DataSource source) {
      jdbc = new JdbcTemplate(source);
    }

    @Durable("demoting")
    public void run(TaskContext context) {
      String demote = "set default_transaction_read_only = on";
      context.step("demote", () -> jdbc.execute(demote));
      context.stepOnce(
          "book", Integer.class, () -> jdbc.update("insert into effect values ('step', 'once')"));
      context.undoWith("undo", Chores.ONCE.with("undo"));
      context.step("demote again", () -> jdbc.execute(demote));
      throw new DoNotRetry("as planned");
    }
  }

  @Test
  void aStepAndItsUndoWaitForAConnectionThatCanWrite() {
    try (Instance one = new Instance(database)) {
      ((HikariDataSource) one.jdbc.getDataSource()).setMaximumPoolSize(1);
      one.start(Demoting.class);

      one.tasks().enqueue(TaskRef.of("demoting", Void.class).with());

      one.awaitEffects("undo", "once", 1);
      assertThat(one.count("step", "once")).isOne();
    }
  }

  @Test
  void aTaskThatGetsNoConnectionFreesItsSlotAndRunsLater() throws Exception {
    try (Instance one = new Instance(database).set("warren.worker.concurrency", 1)) {
      HikariDataSource pool = (HikariDataSource) one.jdbc.getDataSource();
      pool.setConnectionTimeout(2_000);
      one.start();
      WorkerPool workers = one.beans.getBean(Warren.class).pool();
      List<Connection> taken = new ArrayList<>();
      while (taken.size() < pool.getMaximumPoolSize()) {
        taken.add(pool.getConnection());
      }

      AsyncResult<String> once = workers.applyAsync(Chores.ONCE, "late");
      assertThat(workers.applyAsync(Chores.LENGTH, "behind").get(Deadline.TASK)).isEqualTo(6);

      for (var connection : taken) {
        connection.close();
      }
      assertThat(once.get(Deadline.TASK)).isEqualTo("late");
    }
  }
}
