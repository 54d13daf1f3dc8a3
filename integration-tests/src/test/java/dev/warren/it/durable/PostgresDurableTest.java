package dev.warren.it.durable;

import static org.assertj.core.api.Assertions.assertThat;

import dev.warren.Group;
import dev.warren.TaskCall;
import dev.warren.TaskId;
import dev.warren.TaskRef;
import dev.warren.WarrenException.TaskFailedException;
import dev.warren.it.kit.CeleryWorker;
import dev.warren.it.kit.Deadline;
import dev.warren.it.kit.ProducerProcess;
import dev.warren.it.kit.TestPostgres;
import dev.warren.it.kit.WorkerProcess;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Durable tasks with PostgreSQL, and with children that Celery runs. */
class PostgresDurableTest extends LongTasksContract {
  @Override
  ProducerProcess.Spec withDatabase(ProducerProcess.Spec spec) {
    return spec.database(
        TestPostgres.shared().newDatabase(), TestPostgres.USER, TestPostgres.PASSWORD);
  }

  @Test
  void aJavaParentGetsTheResultsAndTheFailureOfChildrenOnACeleryWorker() throws Exception {
    TaskRef<Integer> add = TaskRef.of("p.add", Integer.class);
    TaskCall<Object> parent =
        DurableWork.durable(c -> {
          List<Integer> sums =
              c.apply(
                  "sums",
                  Group.of(add.with(1, 2).onQueue("python"), add.with(3, 4).onQueue("python")));
          try {
            return c.apply("fail", TaskRef.of("p.fail", Object.class).with(1).onQueue("python"));
          } catch (TaskFailedException e) {
            return sums + " " + e.remoteType();
          }
        });
    CeleryWorker celery = CeleryWorker.startReady(uri, "python", "tasks", "python@here", 1);
    try (celery) {
      assertThat(tasks.result(tasks.enqueue(parent)).get(Deadline.TASK))
          .isEqualTo("[3, 7] ValueError");
      TaskId<String> tracked =
          tasks.enqueue(
              TaskRef.of("p.sleep", String.class).with("/dev/null", "k", 0).onQueue("python"));
      result(tracked);
      assertThat(get(tracked, "").path("worker").asString("")).isEqualTo("python@here");
      assertThat(get(tracked, "").path("startedAt").isString()).isTrue();
    }
  }

  @Test
  void aStepIsUndoneIfTheCancelKillsItsProcessBeforeUndoWith(@TempDir Path folder) {
    Path file = folder.resolve("journal");
    try (WorkerProcess withChildren =
        WorkerProcess.on(uri)
            .queue("isolated", 100)
            .concurrency(1)
            .running(DurableWorker.class)
            .start()) {
      withChildren.awaitReady();
      TaskId<Object> id = tasks.enqueue(Saga.PAY.with(file.toString()).onQueue("isolated"));
      Deadline.awaitAsserted(
          "the pause", Deadline.APP_START, () -> assertThat(file).hasContent("charge\npause"));

      tasks.cancel(id);

      Deadline.awaitAsserted(
          "the undo",
          Deadline.APP_START,
          () -> assertThat(file).hasContent("charge\npause\nrefund"));
      awaitState(id, "REVOKED");
    }
  }
}
