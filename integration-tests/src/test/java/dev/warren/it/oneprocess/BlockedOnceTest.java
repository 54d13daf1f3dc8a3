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
import dev.warren.worker.Durable;
import dev.warren.worker.Task;
import dev.warren.worker.TaskContext;
import java.sql.Connection;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.springframework.core.env.Environment;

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
