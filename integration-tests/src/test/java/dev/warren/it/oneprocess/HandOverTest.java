package dev.warren.it.oneprocess;

import static org.assertj.core.api.Assertions.assertThat;

import dev.warren.TaskCall;
import dev.warren.TaskId;
import dev.warren.TaskRef;
import dev.warren.client.stored.Intake;
import dev.warren.engine.accept.IntakeBarrier;
import dev.warren.it.kit.StatementCounter;
import dev.warren.it.kit.TestBroker;
import dev.warren.it.kit.TestPostgres;
import dev.warren.worker.Task;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/** How a permit reaches the next task, and a row of the outbox its engine, on PostgreSQL. */
class HandOverTest {
  @AutoClose private final StatementCounter counter = new StatementCounter();
  @AutoClose private final Instance one = new Instance(TestPostgres.shared().newDatabase());

  public static class Work {
    private final StatementCounter counter;

    Work(StatementCounter counter) {
      this.counter = counter;
    }

    @Task("count")
    public int count() {
      return counter.get();
    }
  }

  @Test
  void aPermitPassesToTheNextTaskInTwentyStatements() throws Exception {
    one.beans.registerBean(StatementCounter.class, () -> counter);
    one.start(Work.class);
    TaskCall<Integer> call = TaskRef.of("count", Integer.class).with().limits("single");

    List<TaskId<Integer>> ids = one.tasks().enqueueAll(Collections.nCopies(60, call));

    int lowest = Integer.MAX_VALUE; // background jobs add to some
    for (int i = ids.size() - 1; i > 0; i--) {
      lowest = Math.min(lowest, one.result(ids.get(i)) - one.result(ids.get(i - 1)));
    }
    assertThat(lowest).isBetween(1, 20);
  }

  @Test
  void aRowThatIsSentAgainRunsOnce() throws Exception {
    one.start().result(one.tasks().enqueue(Chores.PLAIN.with("first")));
    Intake intake = Intake.of(one.tasks());
    Intake.Entry row = intake.write(Chores.HOLD.with("h"));
    TaskId<String> id = TaskId.of(row.id().toString(), Chores.HOLD);

    intake.commit(row).join();
    one.awaitEffects("h", "began", 1);
    intake.commit(row).join();
    Chores.release(one.jdbc, "h");
    assertThat(one.result(id)).isEqualTo("h");
    intake.commit(row).join();

    one.result(one.tasks().enqueue(Chores.PLAIN.with("last")));
    assertThat(one.count("h", "began")).isOne();
    assertThat(one.status(id).attempts()).isOne();
  }

  @Test
  void onRabbitMqNoIdIsCalledUnknownWhileTheEngineStoresARow() throws Exception {
    one.onRabbit(TestBroker.shared().newVirtualHost());
    one.start().result(one.tasks().enqueue(Chores.PLAIN.with("first")));
    Intake intake = Intake.of(one.tasks());
    Intake.Entry row = intake.write(Chores.PLAIN.with("row"));

    one.transaction.executeWithoutResult(open -> {
      one.jdbc.execute("lock table store.task_content in share mode");
      var _ = intake.commit(row);
      assertThat(one.ofEngine(IntakeBarrier.class).passed().join()).isFalse();
    });

    one.awaitEffects("row", "ran", 1);
  }
}
