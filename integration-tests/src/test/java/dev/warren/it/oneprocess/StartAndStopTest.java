package dev.warren.it.oneprocess;

import static org.assertj.core.api.Assertions.assertThat;

import dev.warren.TaskId;
import dev.warren.TaskRef;
import dev.warren.engine.db.Database;
import dev.warren.it.kit.Ci;
import dev.warren.it.kit.Deadline;
import dev.warren.worker.Task;
import dev.warren.worker.TaskContext;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.core.env.Environment;

/** What an application declares at its start, and what its stop interrupts. */
@Tag(Ci.IN_PROCESS)
class StartAndStopTest {
  private final String database = Instance.newH2();

  /** Tasks that return early when they are interrupted. */
  static class Obedient {
    final CountDownLatch begun = new CountDownLatch(3);
    private final boolean isEndless;

    Obedient(Environment settings) {
      isEndless = settings.containsProperty("endless");
    }

    @Task("plain")
    public String plain(TaskContext context) {
      begun.countDown();
      while (isEndless && !context.isCancelled()) {
        LockSupport.parkNanos(1_000_000);
      }
      Thread.interrupted();
      return isEndless ? "undone" : "done";
    }

    @Task(value = "once", once = true)
    public String once(TaskContext context) {
      return plain(context);
    }

    @Task(value = "step", durable = true)
    public String step(TaskContext context) {
      return context.step("work", String.class, () -> plain(context));
    }
  }

  @Test
  void workThatReturnsAfterTheInterruptOfAStopRunsAgainAsItsSecondAttempt() throws Exception {
    List<TaskId<String>> ids;
    try (Instance first = new Instance(database).set("endless", true).start(Obedient.class)) {
      ids =
          Stream.of("plain", "once", "step")
              .map(name -> first.tasks().enqueue(TaskRef.of(name, String.class).with()))
              .toList();
      Deadline.await(
          "all run",
          Deadline.TASK,
          () -> first.beans.getBean(Obedient.class).begun.getCount() == 0);
    }

    try (Instance second = new Instance(database).start(Obedient.class)) {
      for (TaskId<String> id : ids) {
        assertThat(second.result(id)).isEqualTo("done");
        assertThat(second.status(id).attempts()).isEqualTo(2);
      }
      assertThat(
              second
                  .ofEngine(Database.class)
                  .sql("select error_type from task_attempt")
                  .query(String.class)
                  .list())
          .filteredOn("WorkerShutdown"::equals)
          .hasSize(3);
    }
  }
}
